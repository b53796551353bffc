package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// configEffects returns what changes to the pool's ConfigMaps do to its nodes. The operator hashes
// their sorted manifests, so neither names nor order count.
func (p *pool) configEffects() []effect {
	out := p.configListEffects(machineConfigs, p.machineConfigsRoll, "the resulting node configuration stays the same")
	if p.cluster.supportsTuningConfig() {
		out = append(out, p.configListEffects(tuningConfigs, p.tuningConfigsRoll, "no kernel argument or PerformanceProfile changes")...)
	}
	return out
}

// configListEffects returns an effect for each edit of spec.config or spec.tuningConfig. The operator
// hashes the list as a whole, so listRolls decides for all of its edits: moving a MachineConfig from one
// ConfigMap to another is two edits, and neither rolls the nodes.
func (p *pool) configListEffects(list configList, listRolls func() nodepool.Answer, whyNoRollout string) []effect {
	edits := p.findConfigEdits(list)
	if len(edits.edited) == 0 {
		if field := "spec." + list.field; !equalValues(p.before.Follow(field), p.after.Follow(field)) {
			return append([]effect{noRollout(field + " is only reordered")}, edits.possiblyEdited...)
		}
		return edits.possiblyEdited
	}

	rolls, note := edits.verdict(list, listRolls(), whyNoRollout)
	decided := lists.Map(edits.edited, func(e effect) effect { return e.withAnswer(rolls, note) })
	return append(decided, edits.possiblyEdited...)
}

// configEdits is how a list of ConfigMaps changes.
type configEdits struct {
	// edited describes the new names and the new contents. Whether they roll nodes is not decided yet.
	edited []effect
	// possiblyEdited describes the ConfigMaps that are encrypted, or whose old content is missing.
	possiblyEdited []effect
	// addsOrRemovesUnseen is true if the input lacks the content of an added or removed ConfigMap.
	addsOrRemovesUnseen bool
}

// verdict returns whether the edits roll nodes, and a clause to append to their sentences. fromContents is
// the answer from comparing the ConfigMaps that the input has.
func (edits configEdits) verdict(list configList, fromContents nodepool.Answer, whyNoRollout string) (nodepool.Answer, wording.Reason) {
	var noClause wording.Reason
	switch {
	case edits.addsOrRemovesUnseen && list.field == machineConfigs.field:
		return nodepool.Yes, noClause // every manifest is hashed, whatever it contains
	case edits.addsOrRemovesUnseen: // most of spec.tuningConfig is applied to running nodes
		return nodepool.Unknown, tuningUnreadable
	case fromContents == nodepool.Unknown: // only spec.tuningConfig has this answer
		return nodepool.Unknown, mayChangeKernelArguments
	case fromContents == nodepool.No:
		return nodepool.No, wording.Unstored(", but " + whyNoRollout)
	}
	return fromContents, noClause
}

func (p *pool) findConfigEdits(list configList) configEdits {
	field := "spec." + list.field
	before := slices.Sorted(slices.Values(referenceNames(p.before.Follow(field))))
	now := slices.Sorted(slices.Values(referenceNames(p.after.Follow(field))))
	var edits configEdits
	if !slices.Equal(before, now) {
		edits.edited = []effect{{field: field, edits: editOfNameList(p.after, field, before, now)}}
	}

	for _, name := range lists.SortedUnique(slices.Concat(before, now)) {
		oldContent, hasOldContent := p.stateBefore().content(list, name)
		newContent, hasNewContent := p.stateAfter().content(list, name)
		contentEffect := func(phrase wording.Phrase) effect {
			return effect{rolls: nodepool.Unknown, field: field, edits: p.snapshots.editOfData(nodepool.ConfigMapKind, p.after.Namespace, name, list.key), reason: phrase.With(field, name)}
		}
		switch {
		case !slices.Contains(before, name): // added
			edits.addsOrRemovesUnseen = edits.addsOrRemovesUnseen || !hasNewContent
		case !slices.Contains(now, name): // removed
			edits.addsOrRemovesUnseen = edits.addsOrRemovesUnseen || !hasOldContent
		case hasNewContent && !hasOldContent:
			edits.possiblyEdited = append(edits.possiblyEdited, contentEffect(configMapNotInBase))
		case oldContent == newContent: // not edited
		case mask.IsEncrypted(oldContent) || mask.IsEncrypted(newContent):
			edits.possiblyEdited = append(edits.possiblyEdited, contentEffect(configMapEncrypted))
		default:
			edits.edited = append(edits.edited, contentEffect(configMapEdited))
		}
	}
	return edits
}

func (p *pool) machineConfigsRoll() nodepool.Answer {
	hashed := func(s poolState) []string {
		docs, _ := s.documents(machineConfigs)
		return slices.Sorted(slices.Values(lists.Map(docs, document.hashedText)))
	}
	if slices.Equal(hashed(p.stateBefore()), hashed(p.stateAfter())) {
		return nodepool.No
	}
	return nodepool.Yes
}
