package checkrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// Cluster is the Source for `check -f clusters --base live`. It compares the proposed manifests, the head,
// with the objects in the management cluster.
type Cluster struct {
	pathSource
	// Hint adds advice to the error about a cluster that cannot be read.
	Hint func(error) error
}

func (s Cluster) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.sourceOptions(), r.Cluster)
	if err != nil {
		return nil, err
	}
	head, err := w.loadChecked(ctx, func(found *pipeline.Side) error {
		// What Flux or Argo CD has applied is always read. Other input may turn out to need no cluster.
		if err := r.Cluster.Validate(); err != nil && slices.ContainsFunc(found.Selected(), inventory.TracksItsObjects) {
			return s.Hint(err)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	// A HelmRelease that was exported with `kubectl get` is rendered only if it differs from the live one.
	stored, err := r.Cluster.Counterparts(ctx, pipeline.ExportsWithInputs(head))
	if err != nil {
		return nil, s.Hint(err)
	}
	if head, _, err = pipeline.RenderEditedExports(head, &pipeline.Side{Plain: stored}); err != nil {
		return nil, err
	}
	return s.compareHead(ctx, r, w, head)
}

// compareHead reads the live counterparts of a rendered head, and compares the two.
func (s Cluster) compareHead(ctx context.Context, r reader, w *workTree, head *pipeline.Side) (*comparison, error) {
	state, err := r.Cluster.State(ctx, head.Snapshot(), head.UnitsForCluster, r.pruningSettings())
	if err != nil {
		return nil, s.Hint(err)
	}
	if err := r.requireAPIs(state.NotEvaluated); err != nil {
		return nil, err
	}

	mode := r.compareOptions()
	mode.Live, mode.UneditedInputs = true, state.UneditedInputs
	change, err := pipeline.Compare(head, &pipeline.Side{Plain: state.Snapshot}, mode)
	if err != nil {
		return nil, err
	}

	c := r.newComparison(w, change)
	// A chart that is downloaded later may render further objects, whose live state is needed too.
	c.compareWithCluster = func(other *pipeline.Side) (*comparison, error) { return s.compareHead(ctx, r, w, other) }
	c.notEvaluated, c.unexamined, c.unreadWrappers = state.NotEvaluated, state.Unexamined, state.UnreadWrappers
	c.missingInput = slices.Concat(state.Missing, c.missingInput, r.poolsInWrongNamespace(ctx, head.Snapshot(), state.Snapshot))
	return c, nil
}

// requireAPIs keeps a gate from passing against a cluster that lacks Cluster API or HyperShift, as with the wrong
// kubeconfig context. Every pool looks new there, so nothing would roll. A check without a gate reports the note.
func (r reader) requireAPIs(notes []model.NotEvaluated) error {
	i := slices.IndexFunc(notes, func(note model.NotEvaluated) bool { return note.ID == evidence.APINotInstalled })
	if i < 0 || !r.Policy.IsGated() {
		return nil
	}
	return fmt.Errorf("%s, and the gate cannot tell what rolls: choose the management cluster with --context, and name only its manifests; "+
		"if none of the objects exists yet, pass --base none", notes[i].Because)
}
