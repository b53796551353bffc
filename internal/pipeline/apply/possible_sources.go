package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// SetChange is what rendering shows of a change to the Applications that an ApplicationSet may generate.
type SetChange struct {
	// Leaving are the Namespaces that are pruned, deleted with their Application, or deleted and created again.
	Leaving []render.NamespacePattern
	// Edited are the ConfigMaps and Secrets that are added, edited or removed.
	Edited []render.SourceObject
	// IsExact is true if no other Namespace can leave.
	IsExact bool
}

// CompareSet renders the changed sources of an ApplicationSet. Either revision may be nil.
func CompareSet(base, head *target.Unit) SetChange {
	before, after := sourcesOfSet(base), sourcesOfSet(head)
	change := SetChange{IsExact: before.isComplete && after.isComplete}
	if head != nil && len(TransitionGaps(head)) > 0 {
		change.IsExact = false // For example, the new targetRevision cannot be read.
	}
	for _, source := range append(before.changedIn(after), before.defaultsOverriddenIn(after)...) {
		successors := after.counterpartsOf(source)
		change.IsExact = change.IsExact && source.Render().IsExact && (len(successors) == 0 || successors[0].Selection == source.Selection)
		if !after.shows(source, before) {
			continue // The objects may only look removed.
		}
		for _, o := range objectsMissingFrom(successors, source) {
			switch {
			case !manifest.IsNamespace(o.GroupKind()):
				change.Edited = append(change.Edited, o)
			case len(successors) == 0, setMayPrune(base, source, o), setMayPrune(head, successors[0], o):
				change.Leaving = append(change.Leaving, leavingNamespace(source, o))
			}
		}
	}

	for _, source := range after.changedIn(before) {
		change.IsExact = change.IsExact && source.Render().IsExact
		for _, o := range source.Render().Objects {
			if manifest.IsNamespace(o.GroupKind()) && !whyArgoCDRecreates(target.DeliveredObject{Object: o.Object, Unit: asApplication(head, source)}, true).IsZero() {
				change.Leaving = append(change.Leaving, leavingNamespace(source, o))
			}
		}
		if before.shows(source, after) && !after.copiesOnly(before) {
			added := objectsMissingFrom(before.counterpartsOf(source), source)
			change.Edited = append(change.Edited, lists.Filter(added, func(o render.SourceObject) bool { return !manifest.IsNamespace(o.GroupKind()) })...)
		}
	}
	return change
}

// setSources are the sources of an ApplicationSet in one revision.
type setSources struct {
	gaps  []render.Gap
	byKey map[string][]render.PossibleSource
	// isComplete is false if the sources of some gap cannot be listed.
	isComplete bool
}

func sourcesOfSet(set *target.Unit) setSources {
	found := setSources{byKey: map[string][]render.PossibleSource{}, isComplete: true}
	if set != nil {
		found.gaps = set.Gaps
	}
	for _, gap := range found.gaps {
		found.isComplete = found.isComplete && len(render.PossibleSources(gap)) > 0
		for _, source := range render.PossibleSources(gap) {
			found.byKey[source.Key] = append(found.byKey[source.Key], source)
		}
	}
	return found
}

func (s setSources) changedIn(other setSources) []render.PossibleSource {
	return lists.Filter(lists.FlatMap(s.gaps, render.PossibleSources), func(source render.PossibleSource) bool { return !other.has(source) })
}

// defaultsOverriddenIn lists what a cluster got before it gained a values file, under the key of that file.
func (s setSources) defaultsOverriddenIn(head setSources) (defaults []render.PossibleSource) {
	for _, added := range head.changedIn(s) {
		if len(s.byKey[added.Key]) > 0 {
			continue
		}
		for _, source := range s.counterpartsOf(added) {
			source.Key = added.Key
			defaults = append(defaults, source)
		}
	}
	return defaults
}

// forClustersOf lists what the same clusters get. Without their values file, that is the default.
func (s setSources) forClustersOf(source render.PossibleSource) []render.PossibleSource {
	if found := s.byKey[source.Key]; len(found) > 0 {
		return found
	}
	return s.byKey[source.DefaultKey]
}

func (s setSources) has(source render.PossibleSource) bool {
	return slices.ContainsFunc(s.byKey[source.Key], func(own render.PossibleSource) bool { return own.Digest == source.Digest })
}

// counterpartsOf lists the sources of the same Applications. Two generators can give the same key, so it
// prefers those with the same selection.
func (s setSources) counterpartsOf(source render.PossibleSource) []render.PossibleSource {
	alike := lists.Filter(s.forClustersOf(source), func(own render.PossibleSource) bool { return own.Selection == source.Selection })
	if len(alike) > 0 {
		return alike
	}
	return s.forClustersOf(source)
}

// shows is false if an object of the other revision may have moved into a source that was not rendered.
func (s setSources) shows(source render.PossibleSource, other setSources) bool {
	countUnbuilt := func(side setSources) int {
		return len(lists.Filter(side.forClustersOf(source), func(own render.PossibleSource) bool { return !own.Render().IsBuilt }))
	}
	return s.isComplete && countUnbuilt(s) <= countUnbuilt(other)
}

// copiesOnly reports whether all gaps are as they were, as when a folder is copied for a new cluster.
func (s setSources) copiesOnly(base setSources) bool {
	return !slices.ContainsFunc(s.gaps, func(gap render.Gap) bool { return !slices.ContainsFunc(base.gaps, gap.Equal) })
}

// objectsMissingFrom lists the Namespaces of a source that the others lack, and its ConfigMaps and Secrets that
// they lack or have with other content.
func objectsMissingFrom(others []render.PossibleSource, source render.PossibleSource) []render.SourceObject {
	identity := func(o render.SourceObject) string {
		switch {
		case manifest.IsNamespace(o.GroupKind()):
			return manifest.Hash(o.Kind, o.Name)
		case manifest.ContentOf(o.GroupKind()) == manifest.ConfigMapsAndSecrets:
			return manifest.Hash(o.NamespaceGlob, o.Name, manifest.Canonical(o.Value, "metadata"))
		}
		return ""
	}
	present := map[string]bool{"": true}
	for _, other := range others {
		for _, o := range other.Render().Objects {
			present[identity(o)] = true
		}
	}
	return lists.Filter(source.Render().Objects, func(o render.SourceObject) bool { return !present[identity(o)] })
}

func setMayPrune(set *target.Unit, source render.PossibleSource, o render.SourceObject) bool {
	spec := set.Definition.Find("spec")
	mayDifferFromTemplate := spec.Find("templatePatch").Exists() || spec.Find("ignoreApplicationDifferences").Exists() || spec.Find("syncPolicy", "applicationsSync").Exists()
	app, stored := asApplication(set, source), o.Object.Object
	if settingThatSkipsUpdates(target.DeliveredObject{Object: o.Object, Unit: app}) != "" {
		stored = objectWithoutOverrides() // Argo CD may never have applied its Prune=false.
	}
	return mayDifferFromTemplate || pruneByApplication(app, stored).action.mayDelete()
}

// asApplication lets the functions for an Application decide about one that a set may generate.
func asApplication(set *target.Unit, source render.PossibleSource) *target.Unit {
	unit, rendered := *set, *set.Unit
	rendered.Definition = source.Application
	unit.Unit = &rendered
	return &unit
}

func leavingNamespace(source render.PossibleSource, o render.SourceObject) render.NamespacePattern {
	return render.NamespacePattern{Name: o.NameGlob, Server: appset.NameGlob(render.DestinationOf(source.Application.Object))}
}
