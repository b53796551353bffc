package gaps

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Deleting a Namespace deletes the pools in it, even if the Namespace comes from a gap. Suppose that pools are in
// the Namespace fleet, which this ApplicationSet installs in clusters that only Argo CD knows:
//
//	generators: [{clusters: {}}]
//	template: {spec: {source: {path: charts/base}}}
//
//	charts/base/templates/namespaces.yaml   has a Namespace for each entry of .Values.namespaces
//	charts/base/values.yaml                 the change edits namespaces: [fleet, tools] to [tools]
//
// apply.CompareAppSet renders the chart in both revisions, with placeholders for the generator's parameters. The
// change needs an approval if a deleted Namespace matches one with pools:
//
//	The chart                                                Result
//	renders fleet in both revisions                          passes
//	renders it only in the base, as above                    needs an approval, even with --unrelated
//	is edited, and a generator's parameter may select it     is assumed to delete it, which --unrelated excuses
//
// An edit of a NodePool's ConfigMap that rendering shows is treated like the second row; see configs.go.

// gapRisks names the objects of pools that a change may delete or edit. A * is an unknown part of a name.
type gapRisks struct {
	namespaces []string
	// configs are texts such as "the ConfigMap kubelet".
	configs []string
	// digestsOfOtherUnits are those of the units that edit some of the configs. An approval must cover them.
	digestsOfOtherUnits []string
	// blocksDespiteUnrelated is true if rendering shows one of the risks, and nothing else judges it.
	blocksDespiteUnrelated bool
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

// risksOf lists the risks of a gap, from which its verdict, its message and its advice all follow.
func (f *finder) risksOf(g Gap) gapRisks {
	risks := f.renderedRisks(g.Unit)
	if g.Changed && g.Extent == render.OnlyListed && !g.Excluded {
		risks.namespaces = slices.Concat(risks.namespaces, f.poolNamespacesAssumedDeleted(g.Unit, g.Listed))
	}
	return risks
}

// EndangersMorePools reports whether only the second of two evaluations shows that pools without a verdict may lose
// their Namespace, or get another ConfigMap.
func EndangersMorePools(first, second []Gap) bool {
	return slices.ContainsFunc(second, func(g Gap) bool {
		endangersPools := g.risks.blocksDespiteUnrelated || !g.Unit.DeletionRisk.IsZero() && g.Unit.ShowsPools()
		isSame := func(known Gap) bool { return known.Blocks() && known.ApprovalDigest == g.ApprovalDigest }
		return g.Blocks() && endangersPools && !slices.ContainsFunc(first, isSame)
	})
}

// MayDeletePoolNamespace reports whether the change may delete the Namespace of pools, and no further input
// would let it pass.
func (g Gap) MayDeletePoolNamespace() bool {
	return g.risks.blocksDespiteUnrelated && len(g.risks.namespaces) > 0 && !hasGeneratedApplications(g.Unit)
}

// adviceForRisks returns the advice for a gap that endangers the pools of other units. It does not offer
// --unrelated, which would either fail or hide the risk.
func adviceForRisks(g Gap) render.Advice {
	switch {
	case hasGeneratedApplications(g.Unit):
		return g.Advice
	case !g.risks.blocksDespiteUnrelated:
		return render.FinalAdvice(cmp.Or(g.Advice.Remedy, model.AdviseReview()))
	case g.MayDeletePoolNamespace():
		return render.FinalAdvice(model.AdviseOrReview("keep each Namespace that has pools"))
	}
	return render.FinalAdvice(model.AdviseReview())
}

// poolNamespacesAssumedDeleted lists the Namespaces with pools that a changed unit may contain, unless rendering
// shows exactly which ones it deletes. A name from hidden values is left to add_on_names.go.
func (f *finder) poolNamespacesAssumedDeleted(u *target.Unit, possible []kinds.Link) (names []string) {
	// Beside a computed name, the list has every word of the values.
	hasGuesses := slices.Contains(possible, kinds.Link{Kind: manifest.Namespace.Kind, Name: render.ComputedName})
	for _, name := range namespacesAmong(possible) {
		names = append(names, f.poolNamespaces().Matching(name)...)
		if name != kinds.AnyName && !hasGuesses && f.poolNamespaces().MayInclude(name) && (f.onlyParameterSelects(u, name) || f.editsNamespaceCondition(u)) {
			names = append(names, name)
		}
	}
	if (hasGuesses || slices.Contains(namespacesAmong(possible), kinds.AnyName)) && f.editsNamespaceCondition(u) {
		names = append(names, lists.Filter(renderedNamespaces(u), f.poolNamespaces().MayInclude)...)
	}
	if len(names) == 0 || f.compareAppSet(u).IsExact {
		return nil
	}
	return names
}

func namespacesAmong(links []kinds.Link) []string {
	return lists.FilterMap(links, func(link kinds.Link) (string, bool) {
		isNamespace := link.HasKind(manifest.Namespace) || link.HasKind(manifest.Project) && link.Name != kinds.AnyName
		return link.Name, isNamespace && link.Name != render.ComputedName
	})
}

// onlyParameterSelects reports whether an ApplicationSet of the base does not render a Namespace that it may have.
func (f *finder) onlyParameterSelects(u *target.Unit, namespace string) bool {
	base, _ := f.revisionsOfAppSet(u)
	return u == base && !slices.Contains(renderedNamespaces(u), namespace)
}

// renderedNamespaces lists the Namespaces in the possible sources of an ApplicationSet.
func renderedNamespaces(appSet *target.Unit) []string {
	return lists.FilterMap(lists.FlatMap(appSet.Gaps, render.PossibleObjects), func(o render.SourceObject) (string, bool) {
		return o.NameGlob, manifest.IsNamespace(o.GroupKind())
	})
}

// revisionsOfAppSet returns both revisions of an ApplicationSet, with nil for one that lacks it. Both are nil if u is
// another kind of unit, or the base is not rendered.
func (f *finder) revisionsOfAppSet(u *target.Unit) (base, head *target.Unit) {
	switch {
	case u.Kind != manifest.ApplicationSet.Kind, !f.change.HasBase(), f.change.BaseIsPlain():
		return nil, nil
	case slices.Contains(f.change.Units.Base, u):
		return u, u.HeadVersion()
	}
	return u.BaseVersion(), u
}

// compareAppSet returns what the change does to the objects of an ApplicationSet's possible sources. The result is
// empty, and not exact, unless u is an ApplicationSet that changes.
func (f *finder) compareAppSet(u *target.Unit) apply.AppSetChange {
	base, head := f.revisionsOfAppSet(u)
	isUnchanged := !u.Changed() && slices.EqualFunc(u.Gaps, u.OtherSide.Gaps, render.Gap.Equal)
	if isUnchanged || base == nil && head == nil {
		return apply.AppSetChange{}
	}
	return f.appSetChanges.Get(cmp.Or(head, base), func() apply.AppSetChange { return apply.CompareAppSet(base, head) })
}

// renderedRisks returns the risks to the Namespaces and configuration of pools that rendering the possible sources
// shows. The result is empty unless u is an ApplicationSet, of either revision.
func (f *finder) renderedRisks(u *target.Unit) gapRisks {
	return f.appSetRisks.Get(u, func() gapRisks { return f.findRenderedRisks(u) })
}

func (f *finder) findRenderedRisks(u *target.Unit) (risks gapRisks) {
	change := f.compareAppSet(u)
	for _, namespace := range lists.Distinct(change.DeletedNamespaces) {
		if f.poolNamespaces().MayInclude(namespace) || f.supportingNamespaces().MayInclude(namespace) {
			risks.namespaces = append(risks.namespaces, namespace)
			risks.blocksDespiteUnrelated = true
		}
	}
	for _, o := range change.EditedConfigs {
		for _, use := range lists.Filter(f.configUses(), func(use configUse) bool { return use.mayName(o) }) {
			risks.configs = append(risks.configs, describeLink(kinds.Link{Kind: use.Kind, Name: o.NameGlob}))
			risks.blocksDespiteUnrelated = risks.blocksDespiteUnrelated || !use.isShownByVerdict(o)
		}
	}
	for _, o := range f.configsEditedByOtherUnits(u) {
		risks.configs = append(risks.configs, describeLink(o.Link()))
		risks.digestsOfOtherUnits = append(risks.digestsOfOtherUnits, o.Unit.ApprovalDigest)
		risks.blocksDespiteUnrelated = true
	}
	risks.blocksDespiteUnrelated = risks.blocksDespiteUnrelated && !hasGeneratedApplications(u)
	return risks
}

// hasGeneratedApplications is true for an ApplicationSet whose clusters have Secrets in the input. Its Applications
// are judged by themselves, and --unrelated only says that there are no more.
func hasGeneratedApplications(u *target.Unit) bool {
	return u.Kind == manifest.ApplicationSet.Kind && len(u.Objects) > 0
}

// findSupportingNamespaces lists where templates, hosts and the releases of pools are. For a Namespace that a
// rendered unit loses, package apply follows the deletion of those objects.
func (f *finder) findSupportingNamespaces() pipeline.PoolNamespaces {
	users := f.findObjectUsers()
	return lists.Distinct(lists.FilterMap(slices.Concat(users.machines, users.definitions), func(o *model.Object) (render.NamespacePattern, bool) {
		return render.NamespacePattern{Name: o.Namespace}, o.Namespace != "" && manifest.CanDeleteNamespace(o.Namespace)
	}))
}
