package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Cause is the outcome of reading what the state of a pool may depend on.
type Cause struct {
	Objects []*model.Object
	// Refusal says why the user may not read them. Err is any other failure.
	Refusal string
	Err     error
}

// MayList reports whether to ask for a list of a kind. The roles of explain grant only get on some kinds.
func MayList(gk model.GroupKind) bool {
	return !slices.ContainsFunc(source.ExplainResources(), func(r source.Resource) bool { return r.GroupKind() == gk && !r.List })
}

// Causes reads each reference: one object or, without a name, a kind in a namespace.
// A failure does not end the other reads.
func Causes(ctx context.Context, c *source.Cluster, refs []model.Reference) []Cause {
	causes := make([]Cause, len(refs))
	parallel.Each(parallelReads, refs, func(i int, ref model.Reference) { causes[i] = readCause(ctx, c, ref) })
	return causes
}

func readCause(ctx context.Context, c *source.Cluster, ref model.Reference) Cause {
	var r *source.Reading
	var err error
	if ref.Name == "" {
		r, err = ListKind(ctx, c, ref.GroupKind, ref.Namespace)
	} else {
		r, err = c.FollowAll(ctx, []model.Reference{ref}, "")
	}
	if err != nil {
		return Cause{Err: err}
	}

	cause := Cause{Objects: r.Objects(ref.GroupKind)}
	for _, p := range r.Snapshot().Problems() {
		cause.Refusal = p.Message
	}
	return cause
}
