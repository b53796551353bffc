package checkrun

import (
	"context"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// firstRead returns the comparison for the rollout check, and the reader that made it.
func firstRead(ctx context.Context, req *Request) (*comparison, reader, error) {
	r, err := newReader(req).withStdinCopy()
	if err != nil {
		return nil, r, err
	}
	return r.read(ctx)
}

// read compares the two sides, asks what is missing, and repeats until nothing is. It also returns the
// reader of the last round, so that a later read starts with the kinds that this one needed.
func (r reader) read(ctx context.Context) (*comparison, reader, error) {
	for {
		c, err := r.sourceToRead().compare(ctx, r.withUntracedAddOns())
		if err != nil {
			return nil, r, err
		}

		// The plan of a preflight has no graph in which single units could be rendered again.
		if _, isPreflight := r.Source.(*Sync); isPreflight && len(r.addOnsToTrace(c.change)) > 0 {
			c, err = r.Source.compare(ctx, r)
		} else {
			c, err = r.traceUsedAddOns(c)
		}
		if err != nil {
			return nil, r, err
		}

		missing := r.missingKinds(c)
		if len(missing) == 0 {
			return c, r, nil
		}
		if c.rereading == piped {
			c.missingInput = slices.Insert(c.missingInput, 0, unreadKindsProblem(missing))
			return c, r.withKinds(missing), nil
		}
		r = r.withKinds(missing)
	}
}

// readChange is read for a caller that needs only the objects.
func (r reader) readChange(ctx context.Context) (*pipeline.Change, error) {
	c, _, err := r.read(ctx)
	if err != nil {
		return nil, err
	}
	return c.change, nil
}

// isWidened is true for a read that serves --checks or a search of the whole input. No verdict comes from it.
func (r reader) isWidened() bool { return r.readsEveryKind || r.rendersEveryUnit }

// sourceToRead leaves a live base out of a widened read, which needs only the proposed manifests.
func (r reader) sourceToRead() Source {
	if _, isLive := r.Source.(Cluster); isLive && r.isWidened() {
		return Files{chartCluster: r.Cluster}
	}
	return r.Source
}

// missingKinds lists the kinds that this read has dropped, although a verdict may depend on them.
func (r reader) missingKinds(c *comparison) []kinds.Link {
	if r.isWidened() || !c.change.HasBase() || c.rereading == readOnce {
		return nil
	}
	isNew := func(kind kinds.Link) bool { return !slices.Contains(r.referencedKinds, kind) }
	return lists.Filter(evaluate.UnreadKinds(c.change, r.readsKind), isNew)
}

func (r reader) withKinds(more []kinds.Link) reader {
	r.referencedKinds = slices.Concat(r.referencedKinds, more)
	return r
}

func unreadKindsProblem(unread []kinds.Link) model.Problem {
	names := lists.Map(unread, func(l kinds.Link) string { return strings.TrimPrefix(l.Kind+"."+l.Group, ".") })
	return model.Problem{
		Evidence: "input",
		Message:  "a pool, a Cluster, or an unrendered Flux or Argo CD object depends on objects of " + lists.JoinAtMost(names, maxNamesInMessage) + ", which were not read from the pipe",
		How:      "name these kinds in the setting machineKinds, or pass files instead of a pipe",
	}
}
