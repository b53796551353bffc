package waiting

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// route is a way by which an approved edit reaches the cluster.
type route struct {
	// sync is the Kustomization or Application of the head whose preflight would refuse the edit. It is nil if the
	// input does not show one.
	sync *target.Unit
	// bypass, if set, says why no preflight would.
	bypass string
}

const (
	notJudged   = "a preflight may pass this kind of change"
	notReadable = "a preflight may not see the edit, as with an encrypted value or a Secret"
)

// routesOf returns the routes of all edits that set off an approved change. If it edits a ClusterClass, for example,
// that is the sync of the class, and not that of its Clusters.
func (p changeJobs) routesOf(s approval.Subject, subjects *subjectIndex) []route {
	if !s.IsJudgedByPreflights() {
		return []route{{bypass: notJudged}}
	}
	inputs := p.outcomesOf(s.Target, s.Inputs()...)
	if len(inputs) == 0 { // Plain manifests have no outcomes.
		id, _ := subjects.syncOf(approval.Entry{Subject: s.ID, Target: s.Target, Action: s.Action})
		return []route{{sync: id.unit}}
	}
	switch edits := editsAmong(inputs, p.outcomesOf(s.Target, s.Cluster())); {
	case len(edits) > 0:
		return lists.Distinct(lists.FlatMap(edits, p.routesOfEdit))
	case s.Action == approval.Accept: // The Job finds the error in whatever it renders.
		return p.routesOfEdit(inputs[0])
	}
	return []route{{bypass: notJudged}} // The pool may roll in a state between the revisions, for example.
}

// outcomesOf returns what the change does to some objects of a management cluster.
func (p changeJobs) outcomesOf(managementCluster string, objects ...model.Reference) []*apply.Outcome {
	scope, found := lists.Find(p.change.Scopes, func(scope *pipeline.Scope) bool { return scope.Folder == managementCluster })
	if !found {
		return nil
	}
	return lists.FilterMap(objects, func(ref model.Reference) (*apply.Outcome, bool) {
		o := scope.Outcome(ref)
		return o, o != nil
	})
}

// editsAmong returns the changes that may reach a pool's machines, with the Namespaces whose deletion deletes them.
// A new template, a removed Secret or an update of the Cluster usually only accompanies the cause, so these count
// only if nothing else changes.
func editsAmong(inputs, cluster []*apply.Outcome) []*apply.Outcome {
	changes := func(o *apply.Outcome) bool { return o.Changes() || hasHiddenEdit(o) }
	mayAccompany := func(o *apply.Outcome) bool { return len(o.Old) == 0 || isSecret(o) && len(o.RenderedInHead) == 0 }

	edits := slices.Concat(lists.Filter(inputs, func(o *apply.Outcome) bool { return changes(o) && !mayAccompany(o) }), lists.Filter(cluster, (*apply.Outcome).MayBeDeleted))
	if len(edits) == 0 {
		edits = lists.Filter(slices.Concat(inputs, cluster), changes)
	}
	return slices.Concat(edits, lists.FilterMap(edits, func(o *apply.Outcome) (*apply.Outcome, bool) { return o.Container, o.Container != nil }))
}

// hasHiddenEdit reports whether an object may change in a way that its manifests do not show. The Job takes such
// values from the cluster, where they are still the old ones.
func hasHiddenEdit(o *apply.Outcome) bool {
	return !o.WhyMayChange.IsZero() || len(o.HiddenReplicaFields) > 0
}

func isSecret(o *apply.Outcome) bool {
	return o.GroupKind == manifest.Secret || kinds.MakesSecret(o.GroupKind)
}

func (p changeJobs) routesOfEdit(o *apply.Outcome) []route {
	if hasHiddenEdit(o) || isSecret(o) {
		return []route{{bypass: notReadable}}
	}
	routes := lists.Map(deliverers(o.RenderedInHead), p.routeThrough)
	if len(o.RenderedInHead) == 0 || o.MayBeDeleted() {
		routes = append(routes, lists.Map(deliverers(o.RenderedInBase), func(u *target.Unit) route { return p.routeOfRemoval(u, o.Reference) })...)
	}
	if len(routes) == 0 {
		return []route{{}}
	}
	return routes
}

// deliverers returns the unit of an object's first definition, and each further one that a controller applies.
func deliverers(definitions []target.DeliveredObject) []*target.Unit {
	var units []*target.Unit
	for i, o := range definitions {
		if i == 0 || o.Unit.IsControllerManaged() && o.Unit.CopyOf == nil {
			units = append(units, o.Unit)
		}
	}
	return units
}

// routeOfRemoval returns the route by which a unit of the base loses an object. If the unit is removed too, its
// parent deletes it. Until then, it goes on syncing with its old definition.
func (p changeJobs) routeOfRemoval(u *target.Unit, object model.Reference) route {
	for ; u.IsRemoved() && u.ParentUnit != nil; u = u.ParentUnit {
		switch {
		case u.Kind == manifest.Application.Kind, isDefinedBy(u.ParentUnit, manifest.Application):
			return route{bypass: "a preflight does not check the removal of " + u.String()}
		case u.DroppedByOldDefinition[object] && !p.base.waitsForCheckOf(u, u):
			return route{bypass: u.String() + " can prune before it is removed, without waiting for a preflight"}
		}
	}
	if u.IsRemoved() {
		return route{}
	}
	return p.routeThrough(u.HeadVersion())
}

// routeThrough returns the route of an object that a unit of the head renders.
func (p changeJobs) routeThrough(renderer *target.Unit) route {
	sync := syncOfHeadUnit(renderer)
	for u := renderer; u != nil; u = u.ParentUnit {
		if why := p.bypassOf(u, sync); why != "" {
			return route{bypass: why}
		}
		if u.Kind != manifest.HelmRelease.Kind {
			break
		}
	}
	return route{sync: sync.unit}
}

// bypassOf says how an edited input reaches a unit although its sync is blocked, or returns "".
func (p changeJobs) bypassOf(u *target.Unit, sync syncID) string {
	switch {
	case isDefinedBy(u, manifest.HelmRelease):
		return p.bypassOfRelease(u, sync)
	case isDefinedBy(u, manifest.Kustomization):
		return p.bypassOfKustomization(u)
	}
	return "" // Argo CD runs the hook whatever has caused the sync.
}

// bypassOfRelease is for helm-controller, which waits for no Kustomization. It upgrades a release as soon as
// its chart, its source or its values change.
func (p changeJobs) bypassOfRelease(release *target.Unit, sync syncID) string {
	if isDefinedBy(sync.unit, manifest.Application) {
		return "the preflight of an Application does not render " + release.String()
	}
	if sync.unit != nil && release.Destination != sync.unit.Destination {
		return "a preflight cannot read the cluster in which " + release.String() + " is installed"
	}
	if p.mayEditChart(release) {
		return "Flux gives " + release.String() + " an edit of its chart's files without waiting for a preflight"
	}
	for _, in := range p.editedInputs(release) {
		if in.sync != sync && !p.isHeldWith(in.sync.unit, release) {
			return release.String() + " reads " + in.name() + ", which is applied without waiting for the release's preflight"
		}
	}
	return ""
}

// bypassOfKustomization looks for an edit that creates no new revision of the Kustomization's source. The runner is
// still Ready for the old revision, so Flux does not wait.
func (p changeJobs) bypassOfKustomization(u *target.Unit) string {
	comesApart := func(provider *target.Unit) bool {
		withRevision := provider == nil || isDefinedBy(provider, manifest.Kustomization) && haveSameSource(provider, u)
		return !withRevision && !p.isHeldWith(provider, u)
	}
	const createsNoRevision = " creates no revision of its source, for which a preflight would run"

	if old := u.BaseVersion(); isDefinedBy(old, manifest.Kustomization) && !old.FromCluster && !hasEqualSpec(old.Definition.Object, u.Definition.Object) {
		if !haveSameSource(old, u) || u.ParentUnit != nil && comesApart(syncOfHeadUnit(u.ParentUnit).unit) {
			return "the edit of " + u.String() + createsNoRevision
		}
	}
	for _, in := range p.editedInputs(u) {
		if isVariables := in.object.Group == ""; isVariables && comesApart(in.sync.unit) {
			return "the edit of " + in.name() + ", which " + u.String() + " reads," + createsNoRevision
		}
	}
	return ""
}

// isHeldWith reports whether a sync, which may be nil, waits in both revisions for a Job that also renders reader.
func (p changeJobs) isHeldWith(sync, reader *target.Unit) bool {
	return sync != nil && p.head.waitsForCheckOf(sync, reader) && p.holdBefore(sync).waits()
}

// mayEditChart reports whether a release's chart is in the repository, and may differ from the installed one.
func (p changeJobs) mayEditChart(release *target.Unit) bool {
	if !p.change.ComparesRevisions() {
		return release.IsReleaseOfGitChart()
	}
	files := release.InputFiles
	if old := release.BaseVersion(); old != nil {
		files = slices.Concat(files, old.InputFiles)
	}
	return slices.ContainsFunc(files, func(name string) bool {
		file, changed := p.change.Files[name]
		return changed && !file.IsDocumentation()
	})
}

// editedInput is a ConfigMap, Secret or Flux source that a unit reads, with the sync that applies it.
type editedInput struct {
	object model.Reference
	sync   syncID
}

func (in editedInput) name() string { return in.object.Kind + " " + in.object.Name }

func (p changeJobs) editedInputs(u *target.Unit) []editedInput {
	old := u.BaseVersion()
	if old == nil || !render.CanRenderStates(old.Unit) || !render.CanRenderStates(u.Unit) {
		return p.inputsWithChangedOutcome(u)
	}
	var inputs []editedInput
	for _, edited := range render.EditedInputs(old.Unit, u.Unit) {
		isProvider := func(provider *render.Unit) bool { return provider.ID == edited.Provider && p.unitOf[provider] != nil }
		in := editedInput{object: edited.Reference}
		if provider, found := lists.Find(u.Providers, isProvider); found {
			in.sync = syncOfHeadUnit(p.unitOf[provider])
		} else if provider, found := lists.Find(old.Providers, isProvider); found {
			in.sync = syncOfBaseUnit(p.unitOf[provider])
		}
		inputs = append(inputs, in)
	}
	return inputs
}

// inputsWithChangedOutcome is editedInputs for a base that is not rendered, such as a cluster.
func (p changeJobs) inputsWithChangedOutcome(u *target.Unit) []editedInput {
	var inputs []editedInput
	for _, scope := range p.change.Scopes {
		for _, ref := range u.LookedUpObjects {
			if o := scope.Outcome(ref); o != nil && o.Changes() {
				inputs = append(inputs, editedInput{object: ref, sync: syncOfOutcome(o)})
			}
		}
	}
	return inputs
}
