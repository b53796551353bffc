package apply

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// editsByHelmVersion returns what the change does to the pools of a release under Helm 3 and under Helm 4,
// such as "spec.template.spec.version of MachineDeployment workers". u is the release in the head, and
// u.OtherSide that in the base. Both results are nil if the version cannot matter, or Helm 3 fails.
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

// mayDependOnHelmVersion reports whether a changed unit is rendered on both sides, and may affect
// pools.
func mayDependOnHelmVersion(u *target.Unit) bool {
	switch {
	case u.OtherSide == nil, u.OtherSide.FromCluster:
		return false // The base has no chart to render again.
	case !u.Changed():
		return false
	case u.Pending, u.OtherSide.Pending:
		return false // One side was not rendered.
	case !u.MayDifferInHelm3() && !u.OtherSide.MayDifferInHelm3():
		return false
	}

	// Helm 4 may render nothing where Helm 3 renders a pool. So for a chart that needs no download, it is
	// enough that its text mentions pools.
	mentionsPools := (u.Content | u.OtherSide.Content).Has(manifest.Clusters | manifest.Machines)
	mayHoldPools := mentionsPools && !u.Remote()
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

func editsOfPools(u *target.Unit, before, after []*render.Object) map[edit]bool {
	old := fieldsOfPools(u, before)
	now := fieldsOfPools(u, after)

	edits := map[edit]bool{}
	for _, ref := range keysOfBoth(old, now) {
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
		for _, field := range keysOfBoth(old[ref], now[ref]) {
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
		if !definesPools && !u.Kinds().ShapesMachines(o.Object) && !kinds.IsNodeConfig(o.Object) {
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

// definesChildWithPools reports whether o is, for example, a HelmRelease whose own chart has pools. Its
// values can then replace machines just as the fields of a pool can.
func definesChildWithPools(u *target.Unit, o *render.Object) bool {
	if !manifest.DefinesUnit(o.GroupKind()) {
		return false
	}

	id := render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
	return slices.ContainsFunc(u.Children, func(child *target.Unit) bool { return child.ID == id && child.LeadsToPools() })
}

// keysOfBoth lists a common key twice.
func keysOfBoth[K comparable, V any](a, b map[K]V) []K {
	return slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
}
