package predict

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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

// configListEffects returns an effect (what an edit does to the nodes) for each edit of spec.config or
// spec.tuningConfig. The operator hashes the list as a whole, so listRolls decides for all of its
// edits.
func (p *pool) configListEffects(list configList, listRolls func() nodepool.Answer, whyNoRollout string) []effect {
	field := "spec." + list.field
	before := slices.Sorted(slices.Values(referenceNames(p.old.Follow(field))))
	now := slices.Sorted(slices.Values(referenceNames(p.object.Follow(field))))
	var edited, incomparable []effect
	if !slices.Equal(before, now) {
		edited = append(edited, effect{field: field, edits: listedNames(p.object, field, before, now)})
	}

	unreadable := false // whether the input lacks the content of an added or removed ConfigMap
	for _, name := range lists.SortedUnique(slices.Concat(before, now)) {
		oldContent, inBase := p.stateBefore().content(list, name)
		newContent, found := p.stateAfter().content(list, name)
		contentEffect := func(phrase wording.Phrase) effect {
			return effect{rolls: nodepool.Unknown, field: field, edits: p.sides.editOfData(nodepool.ConfigMapKind, p.object.Namespace, name, list.key), reason: phrase.With(field, name)}
		}
		switch {
		case !slices.Contains(before, name):
			unreadable = unreadable || !found
		case !slices.Contains(now, name):
			unreadable = unreadable || !inBase
		case found && !inBase:
			incomparable = append(incomparable, contentEffect(configMapNotInBase))
		case oldContent == newContent: // not edited
		case poolspec.Encrypted(oldContent) || poolspec.Encrypted(newContent):
			incomparable = append(incomparable, contentEffect(configMapEncrypted))
		default:
			edited = append(edited, contentEffect(configMapEdited))
		}
	}

	var out []effect
	if len(edited) > 0 {
		rolls := listRolls()
		var note wording.Reason
		switch {
		case unreadable && list.field == machineConfigs.field:
			rolls = nodepool.Yes // every manifest is hashed
		case unreadable:
			rolls = nodepool.Unknown
			note = tuningUnreadable
		case rolls == nodepool.Unknown:
			note = mayChangeKernelArguments
		case rolls == nodepool.No:
			note = wording.Unstored(", but " + whyNoRollout)
		}
		out = lists.Map(edited, func(e effect) effect { return e.revised(rolls, note) })
	} else if !equalValues(p.old.Follow(field), p.object.Follow(field)) {
		out = append(out, effect{rolls: nodepool.No, reason: wording.Unstored(field + " is only reordered")})
	}
	return append(out, incomparable...)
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

// noteMissingConfigMaps adds a note for each newly referenced ConfigMap that neither side has. If its
// name is misspelled, the predicted rollout never happens.
func (p *pool) noteMissingConfigMaps() {
	if base := p.sides.base; base != nil && base.Complete(nodepool.ConfigMapKind, p.object.Namespace) {
		return // a missing ConfigMap is then reported as an error
	}

	for _, ref := range configLists {
		var before []string
		if p.old != nil {
			before = referenceNames(p.old.Get("spec", ref.field))
		}

		for _, name := range referenceNames(p.object.Get("spec", ref.field)) {
			now, old := p.sides.object(nodepool.ConfigMapKind, p.object.Namespace, name)
			if now != nil || old != nil {
				continue
			}
			if slices.Contains(before, name) || model.ContainsVariable(name) {
				continue
			}

			p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
				ID: "reference", Object: p.object.Ref(),
				Because: fmt.Sprintf("ConfigMap %s of spec.%s is in neither the input nor the base; if the ConfigMap does not exist, the HyperShift operator stops reconciling the pool", name, ref.field),
				How:     "correct the name, add the ConfigMap's file with --filename, or use --base live",
			})
		}
	}
}
