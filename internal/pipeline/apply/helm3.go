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

// Helm 3 and Helm 4 may give a chart different objects. That matters only if the change edits
// other fields of pools under one than under the other.

// NeedHelm3 lists both sides of the units that are known to be delivered with Helm 3, where that
// gives the change another effect.
func NeedHelm3(head []*target.Unit) []*render.Unit {
	candidates := lists.Filter(target.Awake(head), dependsOnHelm)
	parallel.Each(parallel.Processors, candidates, func(_ int, u *target.Unit) {
		render.ObjectsOfHelm3(u.Unit) // the units keep the results
		render.ObjectsOfHelm3(u.Peer.Unit)
	})

	var units []*render.Unit
	for _, u := range candidates {
		if helm3, helm4 := editsByHelm(u); !maps.Equal(helm3, helm4) && helmOf(u) == render.Helm3 {
			units = append(units, u.Unit, u.Peer.Unit)
		}
	}
	return units
}

// HelmGaps has a gap if only Helm 3 edits a pool of a unit, unless Helm 4 is known to deliver it.
func HelmGaps(u *target.Unit) []render.Gap {
	helm3, helm4 := editsByHelm(u)
	var unseen []string
	for e := range helm3 {
		if !helm4[e] {
			unseen = append(unseen, e.String())
		}
	}
	if len(unseen) == 0 || helmOf(u) == render.Helm4 {
		return nil
	}

	unseen = lists.Set(unseen)
	return []render.Gap{{
		Position: u.Position(), Cause: render.Latent, Extent: render.OnlyFields, Digest: manifest.Hash(unseen...),
		Reason: "Helm 3 would change " + lists.Few(unseen, 2) + ", and Helm 4 would not",
		How:    stepForHelm(u) + ", or " + render.ReviewIt, Excluded: target.IsExcludedWhole(u),
	}}
}

// markHelm4Only marks the changes of a unit whose pools Helm 3 would leave alone, unless Helm 4 is
// known to deliver it. They need no gap, since the rules see all that either version would do.
func markHelm4Only(outcomes []*Outcome, head []*target.Unit) {
	conditions := map[*target.Unit]*Condition{}
	for _, u := range target.Awake(head) {
		helm3, helm4 := editsByHelm(u)
		if len(helm3) > 0 || len(helm4) == 0 || helmOf(u) == render.Helm4 {
			continue
		}

		edits := lists.Set(lists.Map(slices.Collect(maps.Keys(helm4)), edit.String))
		conditions[u] = &Condition{Reason: "Helm 4 would change " + lists.Few(edits, 2) + ", and Helm 3 would not", Remedy: stepForHelm(u)}
	}

	for _, o := range outcomes {
		if len(o.Head) == 1 {
			o.Condition = conditions[o.Head[0].Unit]
		}
	}
}

func stepForHelm(u *target.Unit) string {
	switch {
	case definedBy(u, manifest.Application):
		return "commit the manifests of Argo CD to show its version (before 3.5 it has Helm 3)"
	case definedBy(u, manifest.HelmRelease):
		return "commit the manifests of Flux to show its version (before 2.8 it has Helm 3)"
	}
	return "take null values and second documents out of the values files"
}

// helmOf asks both sides: if the change upgrades the tool, either version may deliver it.
func helmOf(u *target.Unit) render.Helm {
	if helm := render.HelmOf(u.Unit); helm == render.HelmOf(u.Peer.Unit) {
		return helm
	}
	return render.UnknownHelm
}

func dependsOnHelm(u *target.Unit) bool {
	switch {
	case u.Peer == nil, u.Peer.Observed, !u.Changed():
		return false
	case u.Pending, u.Peer.Pending:
		return false
	case !render.MayDifferInHelm3(u.Unit) && !render.MayDifferInHelm3(u.Peer.Unit):
		return false
	}

	// Helm 4 may give nothing where Helm 3 gives a pool.
	mayHoldPools := (u.Content | u.Peer.Content).Has(manifest.Clusters|manifest.Machines) && !u.Remote()
	holdsNodeConfig := target.HoldsPools(u.Unit, kinds.IsNodeConfig)
	return mayHoldPools || holdsNodeConfig || render.LeadsToPools(u.Unit)
}

// edit is a field that differs between the sides, or an object that only one has.
type edit struct {
	// object has no name for a template, since that often holds a hash of its content.
	object model.Reference
	field  string
}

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

// editsByHelm returns nothing for a unit that only one of them can render.
func editsByHelm(u *target.Unit) (helm3, helm4 map[edit]bool) {
	if !dependsOnHelm(u) {
		return nil, nil
	}

	before, rendersBefore := render.ObjectsOfHelm3(u.Peer.Unit)
	after, rendersAfter := render.ObjectsOfHelm3(u.Unit)
	if !rendersBefore || !rendersAfter {
		return nil, nil
	}
	return editsOfPools(u, before, after), editsOfPools(u, u.Peer.Objects, u.Objects)
}

func editsOfPools(u *target.Unit, before, after []*render.Object) map[edit]bool {
	old := fieldsOfPools(u, before)
	now := fieldsOfPools(u, after)

	edits := map[edit]bool{}
	for _, ref := range slices.AppendSeq(slices.Collect(maps.Keys(old)), maps.Keys(now)) {
		isTemplate := kinds.IsTemplate(ref.GroupKind)
		if old[ref] == nil || now[ref] == nil {
			if !isTemplate { // its users show that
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

// fieldsOfPools has the values that can replace machines, for each object that leads to some.
func fieldsOfPools(u *target.Unit, objects []*render.Object) map[model.Reference]map[string]string {
	all := map[model.Reference]map[string]string{}
	for _, o := range objects {
		definesPools := definesChildWithPools(u, o)
		if !definesPools && !kinds.ShapesMachines(o.Object, nil) && !kinds.IsNodeConfig(o.Object) {
			continue
		}

		fields := map[string]string{}
		manifest.Leaves(o.Value, func(v model.Value) {
			// The API server drops a null, unless it is among the values of another chart.
			isStored := v.Exists() || definesPools
			if isStored && render.AffectsMachines(manifest.Keys(v.Path())) {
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
	return slices.ContainsFunc(u.Children, func(child *target.Unit) bool { return child.ID == id && render.LeadsToPools(child.Unit) })
}
