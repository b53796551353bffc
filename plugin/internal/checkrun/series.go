package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// Series repeats the comparison of a finished Run with other git revisions as the base. It returns only the
// changed objects, without deciding whether pools roll. It keeps the run's policy, such as the allowed hosts.
type Series struct {
	reader reader
}

// Open returns a function that renders what differs between the input and a revision. Its calls
// share their work until ctx ends.
func (s Series) Open(ctx context.Context) (func(revision string) (*pipeline.Change, error), error) {
	r := s.reader
	rendering, err := r.newRenderer(ctx, nil)
	if err != nil {
		return nil, err
	}

	// The cache remembers what add-on HelmReleases contain, so that they need not be rendered again.
	rendering.options.Summaries = r.summaryCache(rendering.downloads)

	shared := pipeline.NewSeries(rendering.options)
	return func(revision string) (*pipeline.Change, error) { return s.compare(ctx, shared, revision) }, nil
}

func (s Series) compare(ctx context.Context, shared *pipeline.Series, revision string) (*pipeline.Change, error) {
	// Use this revision's settings, for the lookup files that they name.
	req := *s.reader.Request
	var err error
	if req.Policy.base, err = req.Policy.revisions.At(ctx, revision); err != nil {
		return nil, err
	}

	r := s.reader
	r.Request = &req

	head, err := r.inputAt(ctx, r.sourceOptions(), workTreeRef)
	if err != nil {
		return nil, err
	}
	base, err := r.revisionInput(ctx, revision)
	if err != nil {
		return nil, err
	}
	revisions, err := shared.Load(ctx, head, base, revision)
	if err != nil {
		return nil, err
	}

	mode := r.compareOptions()
	mode.ChangedOnly = true
	return revisions.Compare(mode)
}
