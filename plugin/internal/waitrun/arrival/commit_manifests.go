package arrival

import (
	"context"
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// manifestsAt renders a commit, and caches the result. The renderer works on changes, so it is given the change
// from that commit (the base) to the work tree (the head), and only the base is kept. A commit that fails to
// render here is no error, since Flux or Argo CD may still have applied it.
func (f *Follower) manifestsAt(ctx context.Context, commit Commit) (commitObjects, error) {
	if objects, known := f.manifestsByCommit[commit.ID]; known {
		return objects, nil
	}
	change, err := f.history.Compare(ctx, commit.ID)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if errors.Is(err, ErrOutOfTime) {
		return nil, err
	}

	objects := commitObjects{}
	if err == nil {
		for _, ref := range f.plan.references() {
			inBase := f.manifestsInBase(change, ref)
			if len(inBase.objects) == 0 && failedToRenderInBase(change, ref) {
				continue // it is unknown whether the commit has the object
			}
			objects[ref] = inBase
		}
	}
	f.manifestsByCommit[commit.ID] = objects
	return objects, nil
}

// commitObjects has the objects that wait follows, as another commit defines them:
//
//	The commit                     Entry
//	has the object                 its manifests, or the zero value if it is as in the work tree
//	lacks the object               absent is true
//	cannot be rendered far enough  none
type commitObjects map[model.Reference]manifestsAtCommit

// haveNewValuesOf reports whether the commit gives every field of an edit its new value, in each management cluster.
func (c commitObjects) haveNewValuesOf(e *edit) bool {
	manifests, readable := c[e.ref]
	lacksNewValues := func(o *model.Object) bool { return !e.hasNewValuesIn(o) }
	return readable && !manifests.absent && !slices.ContainsFunc(manifests.objects, lacksNewValues)
}

type manifestsAtCommit struct {
	// objects are normalized. There is one for each management cluster.
	objects []*model.Object
	absent  bool
}

// manifestsInBase collects an object's old manifests from all management clusters. Several clusters may see
// the same manifest, such as a shared template. Reports picks the one for which it counts.
func (f *Follower) manifestsInBase(change *pipeline.Change, ref model.Reference) manifestsAtCommit {
	var inBase manifestsAtCommit
	for _, cluster := range change.Scopes {
		outcome := cluster.Outcome(ref)
		if outcome == nil {
			continue
		}
		if len(outcome.Old) == 0 {
			if slices.ContainsFunc(outcome.Desired, cluster.Reports) { // It was added later.
				inBase.absent = true
			}
			continue
		}
		if !cluster.Reports(outcome.Old[0]) {
			continue
		}
		if o := normalized(outcome.Old[0], f.schemas); o != nil {
			inBase.objects = append(inBase.objects, o)
		}
	}
	return inBase
}

// failedToRenderInBase reports whether the chart or Kustomization that now produces an object could not be fully
// rendered at the base. That the base lacks the object then proves nothing.
func failedToRenderInBase(change *pipeline.Change, ref model.Reference) bool {
	for _, cluster := range change.Scopes {
		outcome := cluster.Outcome(ref)
		if outcome != nil && slices.ContainsFunc(outcome.RenderedInHead, isBaseOutputIncomplete) {
			return true
		}
	}
	return false
}

func isBaseOutputIncomplete(inHead target.DeliveredObject) bool {
	producerInBase := inHead.Unit.OtherSide
	return producerInBase != nil && target.MayHidePools(producerInBase.Unit)
}
