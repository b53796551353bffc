package apply

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Helm 3 and Helm 4 may render a chart differently. Charts are rendered with Helm 4 first. The
// difference matters only if a change edits other fields of pools under Helm 3.

// UnitsNeedingHelm3 lists the units that are known to be delivered with Helm 3, and in which the change
// then edits pools differently. Each is followed by the same unit in the base.
func UnitsNeedingHelm3(head []*target.Unit) []*render.Unit {
	candidates := lists.Filter(target.DeliveredUnits(head), mayDependOnHelmVersion)
	parallel.Each(parallel.Processors, candidates, func(_ int, u *target.Unit) {
		u.ObjectsOfHelm3() // fills the unit's cache
		u.OtherSide.ObjectsOfHelm3()
	})

	var units []*render.Unit
	for _, u := range candidates {
		if helm3, helm4 := editsByHelmVersion(u); !maps.Equal(helm3, helm4) && deliveringHelm(u) == render.Helm3 {
			units = append(units, u.Unit, u.OtherSide.Unit)
		}
	}
	return units
}

// HelmGaps returns a gap (a part whose effect is unknown) if only Helm 3 would edit a pool of the unit,
// unless Helm 4 is known to deliver it. The gap is Latent: the rendered output is usable, but may hide
// that edit.
func HelmGaps(u *target.Unit) []render.Gap {
	helm3, helm4 := editsByHelmVersion(u)
	var onlyHelm3 []string
	for e := range helm3 {
		if !helm4[e] {
			onlyHelm3 = append(onlyHelm3, e.String())
		}
	}
	if len(onlyHelm3) == 0 || deliveringHelm(u) == render.Helm4 {
		return nil
	}

	onlyHelm3 = lists.SortedUnique(onlyHelm3)
	return []render.Gap{{
		Position: u.Position(),
		Cause:    render.MattersIfChanged,
		Bounds:   render.Bounds{Extent: render.OnlyFields},
		Digests:  render.GapDigests{Inputs: manifest.Hash(onlyHelm3...)},
		Reason:   "Helm 3 would change " + lists.JoinAtMost(onlyHelm3, 2) + ", and Helm 4 would not",
		Advice:   render.FinalAdvice(helmVersionAdvice(u) + ", or " + render.ReviewIt),
		Excluded: target.IsFullyExcluded(u),
	}}
}

// markHelm4Only marks the changes of a unit as "may not happen" (a Condition) if only Helm 4 would edit
// its pools, unless Helm 4 is known to deliver it. No gap is needed, since the rules see all that
// either version would do.
func markHelm4Only(outcomes []*Outcome, head []*target.Unit) {
	conditions := map[*target.Unit]*Condition{}
	for _, u := range target.DeliveredUnits(head) {
		helm3, helm4 := editsByHelmVersion(u)
		if len(helm3) > 0 || len(helm4) == 0 || deliveringHelm(u) == render.Helm4 {
			continue
		}

		edits := lists.SortedUnique(lists.Map(slices.Collect(maps.Keys(helm4)), edit.String))
		conditions[u] = &Condition{Reason: onlyHelm4Changes.With(lists.JoinAtMost(edits, 2)), Remedy: helmVersionAdvice(u)}
	}

	for _, o := range outcomes {
		if len(o.RenderedInHead) == 1 {
			o.Condition = conditions[o.RenderedInHead[0].Unit]
		}
	}
}

func helmVersionAdvice(u *target.Unit) string {
	switch {
	case definedBy(u, manifest.Application):
		return "commit the manifests that install Argo CD, so that its version is known (Argo CD before 3.5 uses Helm 3)"
	case definedBy(u, manifest.HelmRelease):
		return "commit the manifests that install Flux, so that its version is known (Flux before 2.8 uses Helm 3)"
	}
	return "remove null values from the values files, and keep one YAML document in each file"
}

// deliveringHelm returns the version of Helm that installs the unit. It is unknown if base and head
// differ in it.
func deliveringHelm(u *target.Unit) render.Helm {
	if helm := u.Helm(); helm == u.OtherSide.Helm() {
		return helm
	}
	return render.UnknownHelm
}

// mayDependOnHelmVersion reports whether a changed unit is rendered on both sides, and may affect
// pools.
func mayDependOnHelmVersion(u *target.Unit) bool {
	switch {
	case u.OtherSide == nil, u.OtherSide.FromCluster, !u.Changed():
		return false
	case u.Pending, u.OtherSide.Pending:
		return false
	case !u.MayDifferInHelm3() && !u.OtherSide.MayDifferInHelm3():
		return false
	}

	// Helm 4 may render nothing where Helm 3 renders a pool.
	mayHoldPools := (u.Content | u.OtherSide.Content).Has(manifest.Clusters|manifest.Machines) && !u.Remote()
	holdsNodeConfig := target.HoldsPools(u.Unit, kinds.IsNodeConfig)
	return mayHoldPools || holdsNodeConfig || u.LeadsToPools()
}

// edit is a field that differs between the sides, or an object that only one has.
type edit struct {
	// object has no name for a template, since that often holds a hash of its content.
	object model.Reference
	field  string
}

// String is hashed into the digests of approvals, so its wording must not change.
func (e edit) String() string {
	object := e.object.Kind + " " + e.object.Name
	if e.object.Name == "" {
		object = "a " + e.object.Kind
	}
	if e.field == "" {
		return "whether " + object + " exists"
	}
	return e.field + " of " + object
}

// editsByHelmVersion returns the edits of pools under each version, or nil if one cannot render the unit.
func editsByHelmVersion(u *target.Unit) (helm3, helm4 map[edit]bool) {
	if !mayDependOnHelmVersion(u) {
		return nil, nil
	}

	before, rendersBefore := u.OtherSide.ObjectsOfHelm3()
	after, rendersAfter := u.ObjectsOfHelm3()
	if !rendersBefore || !rendersAfter {
		return nil, nil
	}
	return editsOfPools(u, before, after), editsOfPools(u, u.OtherSide.Objects, u.Objects)
}

func editsOfPools(u *target.Unit, before, after []*render.Object) map[edit]bool {
	old := fieldsOfPools(u, before)
	now := fieldsOfPools(u, after)

	edits := map[edit]bool{}
	for _, ref := range slices.AppendSeq(slices.Collect(maps.Keys(old)), maps.Keys(now)) {
		isTemplate := kinds.IsTemplate(ref.GroupKind)
		if old[ref] == nil || now[ref] == nil {
			if !isTemplate { // a template shows up as an edit of its users
				edits[edit{object: ref}] = true
			}
			continue
		}

		object := ref
		if isTemplate {
			object.Name = ""
		}
		for _, field := range slices.AppendSeq(slices.Collect(maps.Keys(old[ref])), maps.Keys(now[ref])) {
			if old[ref][field] != now[ref][field] {
				edits[edit{object: object, field: field}] = true
			}
		}
	}
	return edits
}

// fieldsOfPools returns, by object and path, the values whose change can replace machines.
func fieldsOfPools(u *target.Unit, objects []*render.Object) map[model.Reference]map[string]string {
	all := map[model.Reference]map[string]string{}
	for _, o := range objects {
		definesPools := definesChildWithPools(u, o)
		if !definesPools && !kinds.ShapesMachines(o.Object, nil) && !kinds.IsNodeConfig(o.Object) {
			continue
		}

		fields := map[string]string{}
		manifest.VisitScalars(o.Value, func(v model.Value) {
			// The API server drops a null, unless it is among the values of another chart.
			isStored := v.Exists() || definesPools
			if isStored && render.AffectsMachines(manifest.SplitPath(v.Path())) {
				fields[v.Path()] = manifest.Canonical(v)
			}
		})
		all[o.Reference()] = fields
	}
	return all
}

func definesChildWithPools(u *target.Unit, o *render.Object) bool {
	if !manifest.DefinesUnit(o.GroupKind()) {
		return false
	}

	id := render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
	return slices.ContainsFunc(u.Children, func(child *target.Unit) bool { return child.ID == id && child.LeadsToPools() })
}
