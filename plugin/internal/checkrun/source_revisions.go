package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// Revisions is the Source for `check -f clusters --base-ref main`. It compares the named paths in the work
// tree with the same paths in a git revision.
type Revisions struct{ pathSource }

func (Revisions) compare(ctx context.Context, r reader) (*comparison, error) {
	w, err := r.openWorkTree(ctx, r.sourceOptions(), nil)
	if err != nil {
		return nil, err
	}
	if w.fileContents, err = probeFiles(ctx, r.Input.Files.Filenames); err != nil {
		return nil, err
	}
	base, err := r.revisionInput(ctx, r.Policy.baseRef)
	if err != nil {
		return nil, err
	}

	mode := r.compareOptions()
	if mode.ChangedOnly && !r.readsEveryKind { // cached summaries cover only the kinds that affect machines
		w.renderer.options.Summaries = r.summaryCache(w.renderer.downloads)
	}
	revisions, err := pipeline.LoadRevisions(ctx, w.renderer.options, w.input, base, r.Policy.baseRef)
	if err != nil {
		return nil, err
	}
	if err := r.Policy.checkApprovalFiles(revisions.Head); err != nil {
		return nil, err
	}

	w.approvals.inHeadManifests = revisions.Head.Approvals()
	w.approvals.inBaseManifests = revisions.Base.Approvals()

	change, err := revisions.Compare(mode)
	if err != nil {
		return nil, err
	}
	return r.newComparison(w, change), nil
}
