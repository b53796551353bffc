package fn

import (
	"bytes"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// manifestGroups are the groups that judge the items as manifests. Check evaluates all but
// render, for which it still reports how the items are written, such as repeated keys.
var manifestGroups = []string{"topology", "machinepool", "nodepool", "render"}

const giveBase = "give spec.base.files or spec.base.objects in the functionConfig"

// newCheck sets up `check -f -` with the functionConfig as its settings, so that the
// function and the command cannot come to differ.
func (o *fnOptions) newCheck(call *fnCall) (*check.Options, error) {
	checker, cmd := check.NewOptions(o.Shared), &cobra.Command{}
	checker.AddFlags(cmd.Flags())
	// A function never reads a cluster. compare takes the base from the functionConfig.
	if err := cmd.ParseFlags([]string{"--filename=-", "--base=none", "--now=" + o.now}); err != nil {
		return nil, err
	}
	if err := errors.Join(checker.Complete(cmd), checker.OutputOptions.Validate()); err != nil {
		return nil, err
	}
	checker.Command, checker.Blind = "fn", !call.hasBase()
	checker.Selects = func(*checks.Object) bool { return true }
	// The hint to approve cannot repeat this command line, so it gives digests.
	checker.BaseOptions.Flags, checker.Approvals.DeliveredFrom = nil, "."
	checker.Repository.Prune = cli.Enabled(call.settings.Prune)
	if checker.Repository.Prune && checker.Blind {
		return nil, errors.New("functionConfig: prune needs a base: " + giveBase)
	}
	return checker, nil
}

// judgeChange evaluates the items as a change of the base.
func (o *fnOptions) judgeChange(ctx context.Context, checker *check.Options, call *fnCall) (*report.Check, error) {
	if err := checker.PrepareGate(ctx); err != nil {
		return nil, err
	}
	// A gate needs the verdict of every pool, whichever groups are listed.
	if !checker.Limits.Active() {
		checker.Only = lists.Filter(manifestGroups, call.settings.Evaluates)
		if len(checker.Only) == 0 {
			return report.NewCheck(checker.Profile, nil, checks.Result{}), nil
		}
	}
	if err := checker.FindMachineKinds(ctx); err != nil {
		return nil, err
	}
	change, empty, err := call.compare(ctx, checker)
	if err != nil {
		return nil, err
	}
	// Unlike a pipe, the items can be read again for the kinds that an unrendered unit needs.
	if len(checker.LinkKinds(change)) > 0 {
		if change, empty, err = call.compare(ctx, checker); err != nil {
			return nil, err
		}
	}
	doc, err := checker.Evaluate(ctx, change, empty)
	if err != nil {
		return nil, err
	}
	if checker.Blind {
		doc.Merge(checks.Result{NotEvaluated: []checks.NotEvaluated{{
			ID: "persisted-is-live", Because: "the function has no base, so rules that compare with the previous state are not evaluated",
			How: giveBase + ", or run check with --base on the built stream",
		}}})
	}
	return doc, nil
}

// compare applies the items to the base that the functionConfig gives. If there are no
// items, it also returns that as missing evidence.
func (c *fnCall) compare(ctx context.Context, checker *check.Options) (*pipeline.Change, []checks.Problem, error) {
	options, err := checker.PipelineOptions(ctx)
	if err != nil {
		return nil, nil, err
	}
	base, err := c.loadBase(ctx, checker, options)
	if err != nil {
		return nil, nil, err
	}
	files := checker.CheckFiles()
	files.Stdin = bytes.NewReader(c.manifests)
	probe := cli.WatchInput(&files)
	head, err := loadSide(ctx, checker, options, files)
	if err != nil {
		return nil, nil, err
	}
	checker.Approvals.Desired = head.Approvals()
	change, err := pipeline.Compare(head, base, pipeline.Mode{Prune: checker.Repository.Prune, Named: checker.Names})
	if err != nil {
		return nil, nil, err
	}
	return change, probe.Empty(change.Scopes[0].Desired, false), nil
}

// loadBase reads the base as the items are read. It returns nil without one.
func (c *fnCall) loadBase(ctx context.Context, checker *check.Options, options pipeline.Options) (*pipeline.Side, error) {
	names, stdin, err := c.baseInput()
	if err != nil || len(names) == 0 {
		return nil, err
	}
	files := checker.CheckFiles()
	files.Filenames, files.Stdin, files.Follow = names, bytes.NewReader(stdin), false
	base, err := loadSide(ctx, checker, options, files)
	if err != nil {
		return nil, err
	}
	if s := base.Snapshot(); checker.Limits.Active() && s.Objects() == 0 && len(s.Problems()) == 0 {
		return nil, errors.New("functionConfig: the base holds nothing that the gate can compare with: give the current state")
	}
	return base, nil
}

func loadSide(ctx context.Context, checker *check.Options, options pipeline.Options, files source.Options) (*pipeline.Side, error) {
	input, _, err := checker.Inputs(ctx, files)
	if err != nil {
		return nil, err
	}
	return pipeline.Load(ctx, options, input)
}
