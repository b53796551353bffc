package checkrun

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live/workload"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Request is one change to judge. Run does not modify it.
type Request struct {
	Policy  Policy
	Source  Source
	Input   Input
	Schemas Schemas

	// Selects is the user's selection by namespace, label or field. Nil selects everything.
	Selects func(*model.Object) bool
	// Selectors are the flags of that selection.
	Selectors []Selector
	// Affected adds the Clusters outside the input whose class or templates change.
	Affected bool
	// Groups limits the groups of rules about manifests. Empty means all.
	Groups []string
	// PoolsOptional is for a function that has other subjects, and was not asked about pools.
	PoolsOptional bool
	// Checks are the groups of --checks, which run beside those. The group explain needs Explain.
	Checks  []string
	Explain Explainer
	// VerdictsOnly is for a command that acts on the change: there is no gate and no report,
	// and input that was not read is an error.
	VerdictsOnly bool

	// Now is the time of the controllers. NowGiven is true if the user chose it.
	Now      time.Time
	NowGiven bool

	Suppressions suppression.Options
	// ApproveArgs returns the arguments with which approve sees the same change. A hook or a
	// function has none, and the report then gives digests.
	ApproveArgs func() []string

	// Cluster is the management cluster, for the sources that read one.
	Cluster *live.Connection
	// Workloads reads workload clusters. If it is nil, none is read and no drain is forecast.
	Workloads *workload.Reader
	// Log takes warnings and progress.
	Log io.Writer
}

// Result is the answer about a change.
type Result struct {
	Change     *pipeline.Change
	Evaluation *evaluate.Result
	// Report and Ledger are nil with VerdictsOnly. The ledger has the approvals that the gate saw.
	Report *report.Check
	Ledger *approval.Ledger
	// Lost are the named inputs that gave no object. It is for VerdictsOnly, since a report has them.
	Lost []model.NotEvaluated

	// Series compares the same input with other revisions.
	Series Series
}

// Run judges a change. An error means that there is no answer, and holds no secret.
func Run(ctx context.Context, req Request) (Result, error) {
	ctx, done := context.WithCancel(ctx) // ends the git processes
	defer done()

	if req.Selects == nil {
		req.Selects = func(*model.Object) bool { return true }
	}
	result, err := req.run(ctx)
	return result, req.MaskError(err)
}

func (req *Request) run(ctx context.Context) (Result, error) {
	// Render both sides, and find what applying one to the other creates, updates and deletes.
	compared, read, err := compare(ctx, req)
	if err != nil {
		return Result{}, err
	}

	// Give each pool its verdict, and hold the verdicts to the limits of the policy.
	evaluation, err := req.evaluate(ctx, compared)
	if err != nil {
		return Result{}, err
	}
	result := Result{Change: compared.change, Evaluation: evaluation, Series: Series{reader: read}}

	// From here on, a requested check that reports nothing counts as not evaluated.
	record := req.openRecord()
	input := newWholeInput(ctx, read, compared)
	if err := req.checkSelectors(input.withCluster(ctx, req.Cluster), evaluation, record.Entry(coverage.Rollouts)); err != nil {
		return Result{}, err
	}
	if req.VerdictsOnly {
		result.Lost = compared.lost
		return result, nil
	}

	doc := req.newReport(compared, evaluation)

	// Drains come after the gate, so that no approval covers them.
	if err := req.forecastDrains(ctx, doc, input, evaluation, record.Entry(coverage.Drains)); err != nil {
		return Result{}, err
	}

	// The groups of --checks join the same report, so that there is one verdict and one exit code.
	others, err := read.checkOthers(ctx, input, evaluation, record)
	if err != nil {
		return Result{}, err
	}
	others.addTo(doc)

	req.coverRollouts(doc, input, evaluation, record.Entry(coverage.Rollouts))
	record.Close(doc, &doc.Result)

	// Suppressions come after every finding, and what is left to approve after them.
	if err := req.suppress(doc, compared.change, evaluation.Gate, others); err != nil {
		return Result{}, err
	}
	req.noteGate(doc, compared.approvals, evaluation.Gate)
	req.Source.finish(req, doc, compared, evaluation)

	result.Report = doc
	result.Ledger = compared.approvals.Ledger
	return result, nil
}

// Mask hides the values of placeholders that come from Secrets.
func (req *Request) Mask(text string) string { return req.Input.Files.Variables.Mask(text) }

// MaskError is Mask for an error, which may name a substituted path or unit.
func (req *Request) MaskError(err error) error {
	if err == nil {
		return nil
	}
	if masked := req.Mask(err.Error()); masked != err.Error() {
		return errors.New(masked)
	}
	return err
}
