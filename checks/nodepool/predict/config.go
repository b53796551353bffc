package predict

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// configEffects compares the ConfigMaps that a pool refers to. The operator hashes their
// sorted manifests, so neither names nor order count.
func (p *pool) configEffects() []effect {
	out := p.listEffects(machineConfigs, p.configVerdict, "the configuration that the operator hashes stays the same")
	if p.cluster.tunesNodes() {
		out = append(out, p.listEffects(tuningConfigs, p.tuningVerdict, "no kernel argument or PerformanceProfile changes")...)
	}
	return out
}

// listEffects gives every edit of a list of ConfigMaps the verdict about the whole list.
func (p *pool) listEffects(list configList, verdict func() nodepool.Answer, harmless string) []effect {
	field := "spec." + list.field
	before := slices.Sorted(slices.Values(names(p.old.Follow(field))))
	now := slices.Sorted(slices.Values(names(p.object.Follow(field))))
	var edited, unseen []string
	if !slices.Equal(before, now) {
		edited = append(edited, fmt.Sprintf("%s: %s becomes %s", field, orNothing(before), orNothing(now)))
	}

	unreadable := false // a ConfigMap comes or goes whose content is not at hand
	for _, name := range lists.Set(slices.Concat(before, now)) {
		was, inBase := p.previous().content(list, name)
		is, found := p.desired().content(list, name)
		switch {
		case !slices.Contains(before, name):
			unreadable = unreadable || !found
		case !slices.Contains(now, name):
			unreadable = unreadable || !inBase
		case found && !inBase:
			unseen = append(unseen, fmt.Sprintf("%s: ConfigMap %s is not in the base, so whether its content changes is unknown", field, name))
		case was == is:
		case poolspec.Encrypted(was) || poolspec.Encrypted(is):
			unseen = append(unseen, fmt.Sprintf("%s: ConfigMap %s is encrypted, so its content cannot be compared", field, name))
		default:
			edited = append(edited, fmt.Sprintf("%s: the content of ConfigMap %s changes", field, name))
		}
	}

	var out []effect
	if len(edited) > 0 {
		rolls := verdict()
		note := ""
		switch {
		case unreadable && list.field == machineConfigs.field:
			rolls = nodepool.Yes // every manifest is hashed
		case unreadable:
			rolls = nodepool.Unknown
			note = "; add the ConfigMaps to the input to see whether kernel arguments change"
		case rolls == nodepool.Unknown:
			note = ", which may change kernel arguments"
		case rolls == nodepool.No:
			note = ", but " + harmless
		}
		out = lists.Map(edited, func(what string) effect { return effect{rolls: rolls, field: field, reason: what + note} })
	} else if !same(p.old.Follow(field), p.object.Follow(field)) {
		out = append(out, effect{rolls: nodepool.No, reason: field + " is only reordered"})
	}
	return append(out, lists.Map(unseen, func(why string) effect { return effect{rolls: nodepool.Unknown, field: field, reason: why} })...)
}

func (p *pool) configVerdict() nodepool.Answer {
	hashed := func(s state) []string {
		docs, _ := s.documents(machineConfigs)
		return slices.Sorted(slices.Values(lists.Map(docs, document.hashed)))
	}
	if slices.Equal(hashed(p.previous()), hashed(p.desired())) {
		return nodepool.No
	}
	return nodepool.Yes
}

// noteConfig lists ConfigMaps that the pool names anew and neither side holds: a misspelt
// one is a rollout that is told and never comes.
func (p *pool) noteConfig() {
	if base := p.sides.base; base != nil && base.Complete(nodepool.ConfigMapKind, p.object.Namespace) {
		return // a missing one is an error
	}

	for _, ref := range references {
		var before []string
		if p.old != nil {
			before = names(p.old.Get("spec", ref.field))
		}

		for _, name := range names(p.object.Get("spec", ref.field)) {
			now, old := p.sides.object(nodepool.ConfigMapKind, p.object.Namespace, name)
			if now != nil || old != nil {
				continue
			}
			if slices.Contains(before, name) || model.HoldsPlaceholder(name) {
				continue
			}

			p.missing = append(p.missing, model.NotEvaluated{
				ID: "reference", Object: p.object.Ref(),
				Because: fmt.Sprintf("ConfigMap %s of spec.%s is in neither the input nor the base; if it does not exist, the operator stops reconciling the pool", name, ref.field),
				How:     "correct the name, add its file with --filename, or use --base live",
			})
		}
	}
}

func orNothing(list []string) string { return cmp.Or(strings.Join(list, ", "), "nothing") }
