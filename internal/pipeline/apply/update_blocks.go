package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// updateBlock is a setting with which an ApplicationSet leaves existing Applications as they are when its
// template is edited. Removing it applies all those earlier edits at once. The text is part of the digests
// that users' approvals store, so it must not change.
type updateBlock string

// noUpdates blocks every field. The other blocks are single paths of ignoreApplicationDifferences.
const noUpdates updateBlock = "applicationsSync without updates"

// setting names the block in a report.
func (b updateBlock) setting() string {
	if b == noUpdates {
		return "applicationsSync"
	}
	return string(b)
}

// removedUpdateBlock returns a block that applied to an Application in the base, and no longer does. If an
// ApplicationSet could not generate its Applications, the set itself is checked.
func removedUpdateBlock(head *target.Unit) (block updateBlock, removed bool) {
	base := head.OtherSide
	var inBase, inHead []updateBlock
	isApplicationSet := head.Kind == manifest.ApplicationSet.Kind
	switch {
	case isApplicationSet && len(head.Gaps) > 0:
		inBase, inHead = blocksOfSet(base), blocksOfSet(head)
	case !isApplicationSet && mayDeliverMachinesOrUnits(head):
		inBase, inHead = blocksOfApplication(base), blocksOfApplication(head)
	}
	if slices.Contains(inHead, noUpdates) {
		return "", false
	}

	return lists.Find(inBase, func(block updateBlock) bool { return !slices.Contains(inHead, block) })
}

// blocksOfSet lists the blocks for all Applications of a set.
func blocksOfSet(set *target.Unit) []updateBlock {
	if !definedBy(set, manifest.ApplicationSet) {
		return nil
	}
	blocks := blocksOfSyncPolicy(set)
	for _, rule := range set.Definition.Find("spec", "ignoreApplicationDifferences").Items() {
		ofApplication := ""
		if name := rule.Find("name").Text(); name != "" {
			ofApplication = " of " + name
		}
		blocks = append(blocks, blocksOfIgnoreRule(rule, ofApplication)...)
	}
	return blocks
}

// blocksOfApplication lists the blocks for one Application, if a set generates it.
func blocksOfApplication(application *target.Unit) []updateBlock {
	set := application.ParentUnit
	if !definedBy(set, manifest.ApplicationSet) {
		return nil
	}
	blocks := blocksOfSyncPolicy(set)
	for _, rule := range set.Definition.Find("spec", "ignoreApplicationDifferences").Items() {
		if name := rule.Find("name").Text(); name == "" || name == application.Name {
			blocks = append(blocks, blocksOfIgnoreRule(rule, "")...)
		}
	}
	return blocks
}

func blocksOfSyncPolicy(set *target.Unit) []updateBlock {
	if policy := set.Definition.Find("spec", "syncPolicy", "applicationsSync").Text(); policy == "create-only" || policy == "create-delete" {
		return []updateBlock{noUpdates}
	}
	return nil
}

func blocksOfIgnoreRule(rule model.Value, suffix string) []updateBlock {
	var blocks []updateBlock
	for _, path := range append(manifest.StringItems(rule.Find("jsonPointers")), manifest.StringItems(rule.Find("jqPathExpressions"))...) {
		if field := path + suffix; affectsSources(field) {
			blocks = append(blocks, updateBlock("ignoreApplicationDifferences for "+field))
		}
	}
	return blocks
}

// affectsSources reports whether a JSON pointer or jq path may change what an Application renders.
func affectsSources(field string) bool {
	if strings.Contains(field, ",") { // It lists several paths.
		return true
	}
	field = strings.ReplaceAll(field, "/", ".")
	harmless := []string{".metadata", ".spec.syncPolicy", ".spec.info", ".spec.revisionHistoryLimit"}
	return !slices.ContainsFunc(harmless, func(prefix string) bool { return strings.HasPrefix(field, prefix) })
}
