package synced

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// argoResources are the objects that an Application manages, whatever its tracking method.
func argoResources(o *model.Object) []model.Reference {
	return lists.Map(o.Get("status", "resources").Items(), manifest.ArgoResource)
}

func argoAppliers(s *model.Snapshot) []*applier {
	return lists.Map(s.List(manifest.Application, ""), readApplication)
}

// oneOrMany reads a field such as source, or its plural list if the Application has several sources.
func oneOrMany(v model.Value, field string) []model.Value {
	if many := v.Get(field + "s").Items(); len(many) > 0 {
		return many
	}
	return []model.Value{v.Get(field)}
}

// readApplication reads from an Application's status which revisions it has applied, and what it has yet to do.
func readApplication(o *model.Object) *applier {
	status := syncStatusOf(o)
	specs := oneOrMany(o.Get("spec"), "source")
	a := &applier{Object: o, whyPending: status.whyPending(specs)}
	for i, spec := range specs {
		url, target := spec.Get("repoURL").Text(), spec.Get("targetRevision").Text()
		a.sources = append(a.sources, source{
			repository:    repositoryOf(url),
			ref:           refOf(target),
			pinned:        fixedRef.MatchString(target),
			lacksCommitID: spec.Get("chart").Exists() || strings.HasPrefix(url, "oci://"),
			applied:       status.appliedRevisions(i),
		})
	}
	for _, owner := range o.Get("metadata", "ownerReferences").Items() {
		if owner.Get("kind").Text() == manifest.ApplicationSet.Kind {
			set := model.Reference{GroupKind: manifest.ApplicationSet, Namespace: o.Namespace, Name: owner.Get("name").Text()}
			a.upstreamObjects = append(a.upstreamObjects, set)
			a.whyUnverifiable = "comes from ApplicationSet " + set.Name + ", which records no commit"
		}
	}

	if status.phase == "Failed" || status.phase == "Error" {
		a.failed = true
		a.problem = mask.Message(o.Get("status", "operationState", "message").Text())
	}
	automated := o.Get("spec", "syncPolicy", "automated").Exists()
	a.neverApplied = automated && !status.synced && len(status.history) == 0
	a.awaitsFirstAttempt = a.neverApplied && !a.failed
	return a
}

// syncStatus is what an Application's status says about its syncs.
type syncStatus struct {
	// comparison is status.sync. Its revision was compared with the cluster, and counts as applied only if synced.
	comparison model.Value
	synced     bool
	// phase is that of the latest sync operation.
	phase string
	// history has the complete syncs, the latest first. Argo CD does not record a sync of selected resources.
	history []model.Value
}

func syncStatusOf(application *model.Object) syncStatus {
	status := application.Get("status")
	history := status.Get("history").Items()
	slices.Reverse(history)
	return syncStatus{
		comparison: status.Get("sync"),
		synced:     status.Get("sync", "status").Text() == "Synced",
		phase:      status.Get("operationState", "phase").Text(),
		history:    history,
	}
}

// appliedRevisions lists what was applied from one of the Application's sources, the latest first.
func (s syncStatus) appliedRevisions(sourceIndex int) []string {
	syncs := s.history
	if s.synced {
		syncs = slices.Concat([]model.Value{s.comparison}, s.history)
	}
	var applied []string
	for _, sync := range syncs {
		if revisions := oneOrMany(sync, "revision"); sourceIndex < len(revisions) {
			applied = append(applied, nonEmpty(revisions[sourceIndex].Text())...)
		}
	}
	return applied
}

// whyPending says why the sources in the Application's spec are not applied yet, or returns "".
func (s syncStatus) whyPending(specs []model.Value) string {
	switch {
	case !sameSources(specs, oneOrMany(s.comparison.Get("comparedTo"), "source")):
		return "has not been refreshed since its spec changed"
	case s.synced:
		return ""
	case len(s.history) == 0 || !sameSources(specs, oneOrMany(s.history[0], "source")):
		return "has not synced its latest spec"
	case s.phase == "Running":
		return "is syncing"
	}
	return ""
}

// sameSources ignores empty fields, which Argo CD drops when it copies a source.
func sameSources(a, b []model.Value) bool {
	return slices.EqualFunc(a, b, func(a, b model.Value) bool { return contains(a, b) && contains(b, a) })
}

// contains reports whether a has every value that b sets.
func contains(a, b model.Value) bool {
	for key, field := range b.Fields() {
		if !contains(a.Get(key), field) {
			return false
		}
	}
	if b.IsList() {
		return slices.EqualFunc(a.Items(), b.Items(), contains)
	}
	text := b.Text()
	return text == "" || text == "false" || text == a.Text()
}
