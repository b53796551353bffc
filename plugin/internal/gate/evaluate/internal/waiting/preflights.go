package waiting

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
)

// Preflight is a Job in the repository that can block a sync.
type Preflight struct {
	// File has the Job, and is named as in reports.
	File string
	// Checks is the Kustomization or Application that the Job names.
	Checks model.Reference
	// IsShared is true for the Job of a chart, which checks each Application that has the chart as a source.
	IsShared bool
	// Runner is the Flux Kustomization that applies the Job.
	Runner string
	// IsNew is true if the base revision has no Job for that Kustomization or Application.
	IsNew bool
}

// WithoutPreflight reports each sync that would apply an approved change before its window opens. findPreflights
// reads the whole repository, so it is called only if something waits.
func WithoutPreflight(change *pipeline.Change, waits []approval.Wait, findPreflights func() []Preflight) ([]model.Finding, error) {
	if len(waits) == 0 {
		return nil, nil
	}
	subjects, err := newSubjectIndex(change, nil, func(syncID) bool { return false })
	if err != nil {
		return nil, err
	}
	installed := installedPreflights{jobs: findPreflights(), units: lists.Filter(change.Units.Head, (*target.Unit).IsControllerManaged)}
	foreign := lists.Filter(installed.jobs, installed.isForeign)

	var syncs []*target.Unit
	waitsOf := map[*target.Unit][]approval.Wait{}
	for _, w := range waits {
		for _, sync := range subjects.syncsApplying(w.Subject) {
			if sync != nil || !mayBeHeldByForeign(foreign, w) {
				syncs, waitsOf[sync] = append(syncs, sync), append(waitsOf[sync], w)
			}
		}
	}
	return lists.FilterMap(lists.Distinct(syncs), func(sync *target.Unit) (model.Finding, bool) {
		return installed.findingFor(sync, waitsOf[sync])
	}), nil
}

// installedPreflights relates the repository's Jobs to the Flux and Argo CD objects of the input.
type installedPreflights struct {
	jobs  []Preflight
	units []*target.Unit
}

// findingFor returns the finding for a sync that no preflight holds back. sync is nil if it is unknown.
func (p installedPreflights) findingFor(sync *target.Unit, waits []approval.Wait) (_ model.Finding, found bool) {
	if sync == nil {
		return delivery.WindowWithoutPreflight(waits, nil), true
	}
	if slices.ContainsFunc(p.jobs, func(job Preflight) bool { return job.holds(sync) && !job.isAwaitedTooLate(sync) }) {
		return model.Finding{}, false
	}

	f := delivery.WindowWithoutPreflight(waits, sync.Definition.Object)
	// Several management clusters often have a Kustomization of one name, and the Job may be that of another.
	job, isNamed := lists.Find(p.jobs, func(job Preflight) bool { return job.Runner != "" && job.names(sync) })
	if isNamed && len(lists.Filter(p.units, job.names)) == 1 {
		f = delivery.WindowWithoutDependency(waits, sync.Definition.Object, job.Runner)
		if job.IsNew { // The installation begins with the Job alone, and adds dependsOn in a later commit.
			f.Severity = model.Warning
		}
	}
	if slices.ContainsFunc(p.jobs, func(job Preflight) bool { return job.holds(sync) }) {
		f = delivery.WindowWithNewDependency(waits, sync.Definition.Object)
	}
	f.ManagementCluster = pipeline.ClusterOfDefinition(sync).Name()
	return f, true
}

// isForeign reports whether a Job is for a sync that the input lacks, usually because another repository has that.
func (p installedPreflights) isForeign(job Preflight) bool {
	return !slices.ContainsFunc(p.units, func(u *target.Unit) bool { return job.names(u) || job.holds(u) })
}

// mayBeHeldByForeign takes a foreign Job for that of an unknown sync if it is the only one, or if its folder delivers
// the approval. The approve command makes the same assumption when it chooses that folder.
func mayBeHeldByForeign(foreign []Preflight, w approval.Wait) bool {
	return len(foreign) == 1 || slices.ContainsFunc(foreign, func(job Preflight) bool { return revision.Within(w.StoredAt.File, path.Dir(job.File)) })
}

func (p Preflight) names(u *target.Unit) bool {
	return u.Kind == p.Checks.Kind && u.Name == p.Checks.Name && (u.Namespace == p.Checks.Namespace || u.Kind == manifest.Application.Kind)
}

// holds reports whether a sync waits for the Job. An Application must render the Job, and a Kustomization must
// depend on its runner.
func (p Preflight) holds(u *target.Unit) bool {
	if u.Kind == manifest.Application.Kind {
		return (p.IsShared || p.names(u)) && slices.Contains(u.InputFiles, p.File)
	}
	return p.names(u) && slices.ContainsFunc(u.Definition.Get("spec", "dependsOn").Items(), func(dependency model.Value) bool {
		return dependency.Get("name").Text() == p.Runner
	})
}

// isAwaitedTooLate reports whether the change itself makes a Kustomization depend on a Job that the base already has.
// Flux may apply the new commit with the old definition of that Kustomization, before its parent has updated it.
func (p Preflight) isAwaitedTooLate(u *target.Unit) bool {
	old := u.OtherSide
	return p.Runner != "" && !p.IsNew && old != nil && old.Definition != nil && p.names(old) && !p.holds(old)
}

// syncsApplying returns the Kustomizations and Applications whose sync sets off an approved change, with nil for an
// unknown one. If the change edits a ClusterClass, that is the sync of the class, and not that of its Clusters.
func (x *subjectIndex) syncsApplying(s approval.Subject) []*target.Unit {
	if edited := x.syncsEditing(s); len(edited) > 0 {
		return edited
	}

	id := s.ID
	if _, wrapper, isWrapped := strings.Cut(id, "/in/"); isWrapped && s.Action == approval.Apply {
		id = wrapper
	}
	if sync, found := x.syncOf(approval.Entry{Subject: id, Target: s.Target, Action: s.Action}); found {
		return []*target.Unit{sync.unit}
	}

	file := strings.TrimPrefix(id, "File//") // A wrapper may be a file too.
	readers := lists.FilterMap(x.change.Units.Head, func(u *target.Unit) (*target.Unit, bool) {
		return syncOfHeadUnit(u).unit, slices.Contains(u.InputFiles, file)
	})
	if len(readers) == 0 {
		return []*target.Unit{nil}
	}
	return lists.Distinct(readers)
}

// syncsEditing returns the syncs that edit or delete an input of a pool. A new template affects no machine by itself.
func (x *subjectIndex) syncsEditing(s approval.Subject) []*target.Unit {
	scope, found := lists.Find(x.change.Scopes, func(scope *pipeline.Scope) bool { return scope.Folder == s.Target })
	if !found {
		return nil
	}
	var syncs []*target.Unit
	for _, input := range s.Inputs() {
		o := scope.Outcome(input)
		if o == nil || !o.Changes() || len(o.Old) == 0 {
			continue
		}
		syncs = append(syncs, syncOfOutcome(o).unit)
	}
	return lists.Distinct(syncs)
}
