package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// One rule decides about the Namespaces in gaps: a change needs an approval if a Namespace leaves a server, and
// its name matches a home of pools on that server (render.NamespacePattern). For pools in "fleet":
//
//	The chart of an ApplicationSet                           Result
//	renders fleet in both revisions                          passes
//	renders it only in the base                              needs an approval, even with --unrelated
//	is edited, and a generator's parameter may select it     is assumed to lose it, which --unrelated excuses
//
// An edit of a NodePool's ConfigMap that rendering shows is treated like the second row.

// gapRisks names the objects of pools that a change may delete or edit. A * is an unknown part of a name.
type gapRisks struct {
	namespaces []string
	// configs are texts such as "the ConfigMap kubelet".
	configs []string
	// digestsOfOtherUnits are those of the units that edit some of the configs. An approval must cover them.
	digestsOfOtherUnits []string
	// refutesUnrelated is true if rendering shows one of the risks, and nothing else judges it.
	refutesUnrelated bool
}

func (r gapRisks) exist() bool { return len(r.namespaces)+len(r.configs) > 0 }

// describe continues the message of a gap.
func (r gapRisks) describe() (text string) {
	switch names := lists.SortedUnique(r.namespaces); {
	case len(names) == 1:
		text = "; the change may delete the Namespace " + names[0] + ", and with it any pools in that Namespace"
	case len(names) > 1:
		text = "; the change may delete the Namespaces " + strings.Join(names, ", ") + ", and with them any pools in those Namespaces"
	}
	if len(r.configs) > 0 {
		text += "; the change may edit " + strings.Join(lists.SortedUnique(r.configs), ", ") + ", on which pools may depend"
	}
	return strings.ReplaceAll(text, "*", "{{...}}")
}

// risksOf gives the verdict, the message and the advice of a gap their common list.
func (f *gapFinder) risksOf(g Gap) gapRisks {
	risks := f.renderedRisks(g.Unit)
	if g.Changed && g.Extent == render.OnlyListed && !g.Excluded {
		risks.namespaces = slices.Concat(risks.namespaces, f.homesAssumedToLeave(g.Unit, g.Listed))
	}
	return risks
}

// EndangersMorePools reports whether only the second of two evaluations shows that pools without a verdict may lose
// their Namespace, or get another ConfigMap.
func EndangersMorePools(first, second []Gap) bool {
	return slices.ContainsFunc(second, func(g Gap) bool {
		endangersPools := g.risks.refutesUnrelated || !g.Unit.DeletionRisk.IsZero() && g.Unit.ShowsPools()
		isSame := func(known Gap) bool { return known.Blocks() && known.approvalDigest == g.approvalDigest }
		return g.Blocks() && endangersPools && !slices.ContainsFunc(first, isSame)
	})
}

// KeepNamespacesAdvice is for a change that may delete the Namespace of pools. No further input would let it pass.
const KeepNamespacesAdvice = "keep each Namespace that has pools, or " + model.ReviewAdvice

// adviceForRisks does not offer --unrelated, which would either fail or hide the risk.
func adviceForRisks(g Gap) render.Advice {
	switch {
	case hasGeneratedApplications(g.Unit):
		return g.Advice
	case !g.risks.refutesUnrelated:
		return render.FinalAdvice(cmp.Or(g.Advice.Remedy, render.ReviewIt))
	case len(g.risks.namespaces) > 0:
		return render.FinalAdvice(KeepNamespacesAdvice)
	}
	return render.FinalAdvice(render.ReviewIt)
}

// homesAssumedToLeave lists the homes among the possible objects of a changed unit, unless rendering shows exactly
// which Namespaces leave. A name from hidden values is left to add_on_names.go.
func (f *gapFinder) homesAssumedToLeave(u *target.Unit, possible []kinds.Link) (homes []string) {
	// Beside a computed name, the list has every word of the values.
	hasGuesses := slices.Contains(possible, kinds.Link{Kind: manifest.Namespace.Kind, Name: render.ComputedName})
	for _, name := range namespacesAmong(possible) {
		homes = append(homes, f.poolNamespaces().matching(name)...)
		if name != anyName && !hasGuesses && f.poolNamespaces().loses(render.NamespacePattern{Name: name, IsAssumed: true}) && f.onlyParameterSelects(u, name) {
			homes = append(homes, name)
		}
	}
	if len(homes) == 0 || f.compareSet(u).IsExact {
		return nil
	}
	return homes
}

func namespacesAmong(links []kinds.Link) []string {
	return lists.FilterMap(links, func(link kinds.Link) (string, bool) {
		isNamespace := link.HasKind(manifest.Namespace) || link.HasKind(manifest.Project) && link.Name != anyName
		return link.Name, isNamespace && link.Name != render.ComputedName
	})
}

// onlyParameterSelects reports whether an ApplicationSet of the base does not render a Namespace that it may have.
func (f *gapFinder) onlyParameterSelects(u *target.Unit, namespace string) bool {
	isIt := func(o render.SourceObject) bool { return manifest.IsNamespace(o.GroupKind()) && o.Name == namespace }
	base, _ := f.revisionsOfSet(u)
	return u == base && !slices.ContainsFunc(lists.FlatMap(u.Gaps, render.PossibleObjects), isIt)
}

// revisionsOfSet returns nil twice unless u is an ApplicationSet, and the base is rendered too.
func (f *gapFinder) revisionsOfSet(u *target.Unit) (base, head *target.Unit) {
	switch {
	case u.Kind != manifest.ApplicationSet.Kind, !f.change.HasBase(), f.change.BaseIsPlain():
		return nil, nil
	case slices.Contains(f.change.Units.Base, u):
		return u, headVersionOf(u)
	}
	return baseVersionOf(u), u
}

func (f *gapFinder) compareSet(u *target.Unit) apply.SetChange {
	base, head := f.revisionsOfSet(u)
	isUnchanged := !u.Changed() && slices.EqualFunc(u.Gaps, u.OtherSide.Gaps, render.Gap.Equal)
	if isUnchanged || base == nil && head == nil {
		return apply.SetChange{}
	}
	return f.setChanges.Get(cmp.Or(head, base), func() apply.SetChange { return apply.CompareSet(base, head) })
}

// renderedRisks is empty unless u is an ApplicationSet, of either revision.
func (f *gapFinder) renderedRisks(u *target.Unit) gapRisks {
	return f.setRisks.Get(u, func() gapRisks { return f.findRenderedRisks(u) })
}

func (f *gapFinder) findRenderedRisks(u *target.Unit) (risks gapRisks) {
	change := f.compareSet(u)
	for _, leaving := range lists.Distinct(change.Leaving) {
		if f.poolNamespaces().loses(leaving) || f.supportingNamespaces().loses(leaving) {
			risks.namespaces = append(risks.namespaces, leaving.Name)
			risks.refutesUnrelated = true
		}
	}
	for _, o := range change.Edited {
		for _, use := range lists.Filter(f.configUses(), func(use configUse) bool { return use.mayName(o) }) {
			risks.configs = append(risks.configs, describeLink(kinds.Link{Kind: use.Kind, Name: o.NameGlob}))
			risks.refutesUnrelated = risks.refutesUnrelated || !use.isCompared(o)
		}
	}
	for _, o := range f.configsEditedByOtherUnits(u) {
		risks.configs = append(risks.configs, describeLink(o.Link()))
		risks.digestsOfOtherUnits = append(risks.digestsOfOtherUnits, o.Unit.ApprovalDigest)
		risks.refutesUnrelated = true
	}
	risks.refutesUnrelated = risks.refutesUnrelated && !hasGeneratedApplications(u)
	return risks
}

// hasGeneratedApplications is true for an ApplicationSet whose clusters have Secrets in the input. Its Applications
// are judged by themselves, and --unrelated only says that there are no more.
func hasGeneratedApplications(u *target.Unit) bool {
	return u.Kind == manifest.ApplicationSet.Kind && len(u.Objects) > 0
}

// findSupportingNamespaces lists where templates, hosts and the releases of pools are. For a Namespace that a
// rendered unit loses, package apply follows the deletion of those objects.
func (f *gapFinder) findSupportingNamespaces() poolNamespaceList {
	users := f.findObjectUsers()
	return lists.Distinct(lists.FilterMap(slices.Concat(users.machines, users.definitions), func(o *model.Object) (render.NamespacePattern, bool) {
		return render.NamespacePattern{Name: o.Namespace}, o.Namespace != "" && manifest.CanDeleteNamespace(o.Namespace)
	}))
}
