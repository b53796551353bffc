package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// Source says where the two sides of a change come from: the base, and the state that replaces it. It
// is one of Revisions, Files, Cluster, Items, Sync and Commit.
type Source interface {
	// compare renders both sides, and computes the change between them. Only reader.read calls it.
	compare(context.Context, reader) (*comparison, error)
	// finish adds to a complete report what only this source knows.
	finish(*Request, *check.Check, *comparison, *evaluate.Result)
}

// comparison is the result of Source.compare.
type comparison struct {
	change    *pipeline.Change
	approvals Approvals
	// syncSettings is NextSync.Settings.
	syncSettings *config.Loaded
	// missingInput fails the check.
	missingInput []model.Problem
	// emptyInputNotes are about named inputs that had no object. They do not fail the check.
	emptyInputNotes []model.NotEvaluated
	// notEvaluated says what a comparison with a cluster could not see, such as the value of a Secret, or
	// that the cluster has no Cluster API. These notes do not fail the check.
	notEvaluated []model.NotEvaluated
	// unexamined are the removed objects of a live cluster whose content is needed and unknown.
	unexamined []model.Reference
	// unreadWrappers is live.State.UnreadWrappers.
	unreadWrappers []model.Reference
	// baseUnknown is true if no base was given. That differs from an empty base.
	baseUnknown bool
	// poolsElsewhere is true if the input affects pools that the comparison leaves out as unchanged.
	poolsElsewhere bool
	rereading      rereading
	// downloads has fetched the remote sources.
	downloads *fetch.Client
	// compareWithCluster is set for a live base. It reads the objects that another head needs, and compares.
	compareWithCluster func(head *pipeline.Side) (*comparison, error)
}

// rereading says whether a source can be compared a second time, with more kinds.
type rereading int

const (
	rereadable rereading = iota
	// piped input cannot be read again.
	piped
	// readOnce is for a Flux or Argo CD hook, whose role permits only the kinds of the first read.
	readOnce
)
