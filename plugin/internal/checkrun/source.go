package checkrun

import (
	"context"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Source says where both sides of a change come from. It is one of Revisions, Files, Cluster,
// Items, Sync and Commit.
type Source interface {
	// compare renders both sides, and applies one to the other.
	compare(context.Context, reader) (*comparison, error)
	// finish adds to a complete report what only this source knows.
	finish(*Request, *report.Check, *comparison, *evaluate.Result)
}

// comparison is what a source gives.
type comparison struct {
	change    *pipeline.Change
	approvals Approvals
	// missing is evidence without which a gate must not pass.
	missing []model.Problem
	// lost are the named inputs of either side that gave no object, and do not fail a gate.
	lost []model.NotEvaluated
	// baseUnknown is true if nobody said what exists, not even that nothing does.
	baseUnknown bool
	// poolsElsewhere is true if the input serves pools that the comparison leaves out as unchanged.
	poolsElsewhere bool
	rereading      rereading
	// downloads has fetched the remote sources.
	downloads *fetch.Client
}

// rereading says whether a source can be compared a second time, with more kinds.
type rereading int

const (
	rereadable rereading = iota
	// piped input is gone once it is read.
	piped
	// readOnce is for a hook, whose role permits only the kinds of the first reading.
	readOnce
)

// compare returns the comparison with the reader that made it. The first reading drops the kinds that
// no rule reads. If a pool, a Cluster or an unrendered unit refers to one, a second reading keeps it.
func compare(ctx context.Context, req *Request) (*comparison, reader, error) {
	r, err := newReader(req).keepingStdin()
	if err != nil {
		return nil, r, err
	}
	first, err := req.Source.compare(ctx, r)
	if err != nil {
		return nil, r, err
	}
	if !first.change.HasBase() || first.rereading == readOnce {
		return first, r, nil
	}

	r.linked = evaluate.UnreadKinds(first.change, r.reads)
	if len(r.linked) == 0 {
		return first, r, nil
	}
	if first.rereading == piped {
		first.missing = slices.Insert(first.missing, 0, lostInPipe(r.linked))
		return first, r, nil
	}

	second, err := req.Source.compare(ctx, r)
	return second, r, err
}

func lostInPipe(unread []kinds.Link) model.Problem {
	names := lists.Map(unread, func(l kinds.Link) string { return strings.TrimPrefix(l.Kind+"."+l.Group, ".") })
	return model.Problem{
		Evidence: "input",
		Message:  "a pool, a Cluster or a unit that is not rendered depends on objects of " + lists.Few(names, fewNames) + ", which were not read from the pipe",
		How:      "name these kinds in the setting machineKinds, or pass files",
	}
}
