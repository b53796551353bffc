package checkrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// Controller asks Flux or Argo CD what it is about to apply.
type Controller interface {
	Next(ctx context.Context, read hooks.Reader, parse manifest.Parser) (*NextSync, error)
}

// NextSync is the revision that a controller is about to apply.
type NextSync struct {
	// Plan renders the revision. Before it fetches from a source in the cluster, it calls trust with
	// the source's URL, which allows that download.
	Plan      func(options pipeline.Options, trust func(url string)) (*hooks.Plan, error)
	Approvals Approvals
	// Files are the repository's files, or nil if the controller does not provide them.
	Files *revision.Tree
	// Settings are those of the revision, or nil if the controller does not provide them. They can only tighten the gate.
	Settings *config.Loaded
	// NotEvaluated names what the revision's settings have, and the Job lacks.
	NotEvaluated []model.NotEvaluated
}

// Sync is the Source for a preflight hook, a Job that runs before Flux or Argo CD syncs. It compares what is
// about to be applied with the live cluster.
type Sync struct {
	Controller Controller

	// compare sets these, for the later steps of the run.
	next *NextSync
	plan *hooks.Plan
	// recordSecret adds a value to those that the output masks.
	recordSecret func(name, value string)
}

// Plan returns what the controller will apply, or nil if the run failed before that.
func (s *Sync) Plan() *hooks.Plan { return s.plan }

func (s *Sync) compare(ctx context.Context, r reader) (*comparison, error) {
	cluster, err := r.Cluster.Open()
	if err != nil {
		return nil, err
	}
	rendering, err := r.newRenderer(ctx, r.Cluster)
	if err != nil {
		return nil, err
	}
	if s.next, err = s.Controller.Next(ctx, hooks.NewReader(cluster), rendering.options.Parse); err != nil {
		return nil, err
	}
	plan, err := s.next.Plan(rendering.options, r.trustURL)
	if err != nil {
		return nil, err
	}
	s.plan = plan
	s.recordSecret = rendering.options.Conceal

	var ofCluster []model.NotEvaluated
	var unreadWrappers []model.Reference
	change, unexamined, err := plan.Compare(ctx, cluster, func(ctx context.Context, desired *model.Snapshot) (*model.Snapshot, error) {
		state, err := r.Cluster.Base(ctx, desired, r.machineKinds())
		ofCluster, unreadWrappers = state.NotEvaluated, state.UnreadWrappers
		return state.Snapshot, err
	}, r.pruningSettings())
	if err != nil {
		return nil, err
	}

	approvals := s.next.Approvals
	approvals.inPreflight = true
	skipsUnchangedReleases := plan.IdleReleases > 0
	c := &comparison{
		change:         change,
		approvals:      approvals,
		syncSettings:   s.next.Settings,
		downloads:      rendering.downloads,
		notEvaluated:   slices.Concat(ofCluster, plan.NotEvaluated, s.next.NotEvaluated),
		unexamined:     unexamined,
		unreadWrappers: unreadWrappers,
		rereading:      readOnce, // the hook's RBAC role permits no second read with more kinds
		// In these cases, a sync without pools is no sign that the hook is in the wrong place.
		poolsElsewhere: skipsUnchangedReleases || slices.ContainsFunc(change.Scopes, r.hasPoolDependencies),
	}
	return c, nil
}

// hasPoolDependencies reports whether a sync applies objects that pools depend on, such as
// ClusterClasses. Another sync may apply the pools.
func (r reader) hasPoolDependencies(s *pipeline.Scope) bool {
	hasNodePools := s.Base != nil && len(s.Base.List(model.NodePoolKind, "")) > 0
	return slices.ContainsFunc(s.Desired.All(), func(o *model.Object) bool {
		if hasNodePools && o.GroupKind() == manifest.ConfigMap {
			return s.Used(o) // whether a pool may refer to it, as a NodePool does in spec.config
		}
		return r.machineKinds().ShapesMachines(o)
	})
}

// finish completes the report, and masks the secret values that the sync replaces. The report would
// otherwise print them as old values.
func (s *Sync) finish(_ *Request, doc *check.Check, c *comparison, _ *evaluate.Result) {
	doc.AddNotes(s.plan.Notes)
	doc.Seal() // counts the findings, and decides the verdict
	s.plan.ConcealReplaced(c.change, s.recordSecret)
}
