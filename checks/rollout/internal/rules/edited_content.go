package rules

import (
	"iter"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// staleContent is an edited Secret or ConfigMap, with a pool whose machines keep the old content.
type staleContent struct {
	content *model.Object
	pool    compare.Pool
}

// reportEditedContent reports each edited Secret or ConfigMap that machines read only at boot. For example, a
// new address in the Secret behind files[].contentFrom replaces no machine, and reaches only new ones.
func reportEditedContent(change *compare.Change, out *model.Sink) {
	before, after := secretsAndConfigMapsIn(change.Before), secretsAndConfigMapsIn(change.After)
	editedKeys := map[model.Reference][]string{}
	hasEdits := map[string]bool{}
	for name, old := range before {
		if keys := kinds.EditedKeys(old.object, after[name].object); len(keys) > 0 {
			editedKeys[name], hasEdits[name.Namespace] = keys, true
		}
	}
	if len(editedKeys) == 0 {
		return
	}

	var stale []staleContent
	referencesOf := oncePerSpec(contentReferences)
	untouchedPools := change.OtherPools(func(namespace string) bool { return hasEdits[namespace] })
	for _, pools := range []iter.Seq[compare.Pool]{change.AffectedPools(), untouchedPools} {
		for p := range pools {
			if p.Rolls == compare.Yes || p.IsCreated() || change.FollowsBootstrapConfig(p.Object) {
				continue
			}
			for _, ref := range referencesOf(p.After()) {
				read := contentOf(p, p.After(), ref)
				content := after[read.Reference].object
				readsEdit := slices.ContainsFunc(editedKeys[read.Reference], func(key string) bool { return read.key == "" || read.key == key })
				if readsEdit && (change.Selects(content) || change.Selects(p.Object)) {
					stale = append(stale, staleContent{content, p})
				}
			}
		}
	}

	for _, readers := range lists.GroupBy(stale, func(s staleContent) *model.Object { return s.content }) {
		o := readers[0].content
		names := lists.SortedUnique(lists.Map(readers, func(s staleContent) string { return shortPoolName(s.pool) }))
		out.Report(model.Finding{
			Message: "the existing machines of " + abbreviateList(names) + " would not get the new content of " + o.Kind + " " + o.Name + ", because a machine reads it only when it is created",
			Object:  o.Ref(), Position: o.At(o.Get("metadata", "name")),
			Fix: &model.Fix{Description: "if the existing machines need the new content, combine this edit with another edit that replaces them"},
		})
	}
}
