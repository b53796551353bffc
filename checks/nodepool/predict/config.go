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

// configListEffects returns an effect for each edit of spec.config or spec.tuningConfig. The operator
// hashes the list as a whole, so listRolls decides for all of its edits: moving a MachineConfig from one
// ConfigMap to another is two edits, and neither rolls the nodes.
func (p *pool) configListEffects(list configList, listRolls func() nodepool.Answer, whyNoRollout string) []effect {
	edits := p.findConfigEdits(list)
	if len(edits.edited) == 0 {
		if field := "spec." + list.field; !equalValues(p.old.Follow(field), p.object.Follow(field)) {
			return append([]effect{noRollout(field + " is only reordered")}, edits.incomparable...)
		}
		return edits.incomparable
	}

	rolls := listRolls()
	var note wording.Reason
	switch {
	case edits.unreadable && list.field == machineConfigs.field:
		rolls = nodepool.Yes // every manifest is hashed, whatever it contains
	case edits.unreadable:
		rolls = nodepool.Unknown
		note = tuningUnreadable
	case rolls == nodepool.Unknown:
		note = mayChangeKernelArguments
	case rolls == nodepool.No:
		note = wording.Unstored(", but " + whyNoRollout)
	}
	decided := lists.Map(edits.edited, func(e effect) effect { return e.revised(rolls, note) })
	return append(decided, edits.incomparable...)
}

// configEdits is how a list of ConfigMaps changes.
type configEdits struct {
	// edited describes the new names and the new contents. Whether they roll nodes is not decided yet.
	edited []effect
	// incomparable describes the ConfigMaps that are encrypted, or whose old content is missing.
	incomparable []effect
	// unreadable is true if the input lacks the content of an added or removed ConfigMap.
	unreadable bool
}

func (p *pool) findConfigEdits(list configList) configEdits {
	field := "spec." + list.field
	before := slices.Sorted(slices.Values(referenceNames(p.old.Follow(field))))
	now := slices.Sorted(slices.Values(referenceNames(p.object.Follow(field))))
	var edits configEdits
	if !slices.Equal(before, now) {
		edits.edited = []effect{{field: field, edits: listedNames(p.object, field, before, now)}}
	}

	for _, name := range lists.SortedUnique(slices.Concat(before, now)) {
		oldContent, inBase := p.stateBefore().content(list, name)
		newContent, found := p.stateAfter().content(list, name)
		contentEffect := func(phrase wording.Phrase) effect {
			return effect{rolls: nodepool.Unknown, field: field, edits: p.sides.editOfData(nodepool.ConfigMapKind, p.object.Namespace, name, list.key), reason: phrase.With(field, name)}
		}
		switch {
		case !slices.Contains(before, name): // added
			edits.unreadable = edits.unreadable || !found
		case !slices.Contains(now, name): // removed
			edits.unreadable = edits.unreadable || !inBase
		case found && !inBase:
			edits.incomparable = append(edits.incomparable, contentEffect(configMapNotInBase))
		case oldContent == newContent: // not edited
		case poolspec.Encrypted(oldContent) || poolspec.Encrypted(newContent):
			edits.incomparable = append(edits.incomparable, contentEffect(configMapEncrypted))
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
