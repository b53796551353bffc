package plugin

import (
	"bytes"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// manifestGroups are the groups that judge the items as manifests. Check evaluates all but
// render, for which it still reports how the items are written, such as repeated keys.
var manifestGroups = []string{"topology", "machinepool", "nodepool", "render"}

const giveBase = "give spec.base.files or spec.base.objects in the functionConfig"

// newCheck sets up `check -f -` with the functionConfig as its settings, so that the
// function and the command cannot come to differ.
func (o *fnOptions) newCheck(call *fnCall) (*checkOptions, error) {
	check, cmd := newCheckOptions(o.shared), &cobra.Command{}
	check.addFlags(cmd.Flags())
	// A function never reads a cluster. compare takes the base from the functionConfig.
	if err := cmd.ParseFlags([]string{"--filename=-", "--base=none", "--now=" + o.now}); err != nil {
		return nil, err
	}
	if err := errors.Join(check.Complete(cmd), check.outputOptions.validate()); err != nil {
		return nil, err
	}
	check.command, check.blind = "fn", !call.hasBase()
	check.selects = func(*checks.Object) bool { return true }
	// The hint to approve cannot repeat this command line, so it gives digests.
	check.baseOptions.flags, check.approvals.deliveredFrom = nil, "."
	check.repository.prune = enabled(call.settings.Prune)
	if check.repository.prune && check.blind {
		return nil, errors.New("functionConfig: prune needs a base: " + giveBase)
	}
	return check, nil
}

// judgeChange evaluates the items as a change of the base.
func (o *fnOptions) judgeChange(ctx context.Context, check *checkOptions, call *fnCall) (*report.Check, error) {
	if err := check.prepareGate(ctx); err != nil {
		return nil, err
	}
	// A gate needs the verdict of every pool, whichever groups are listed.
	if !check.limits.Active() {
		check.only = lists.Filter(manifestGroups, call.settings.Evaluates)
		if len(check.only) == 0 {
			return report.NewCheck(check.profile, nil, checks.Result{}), nil
		}
	}
	if err := check.findMachineKinds(ctx); err != nil {
		return nil, err
	}
	change, empty, err := call.compare(ctx, check)
	if err != nil {
		return nil, err
	}
	// Unlike a pipe, the items can be read again for the kinds that an unrendered unit needs.
	if change.HasBase() {
		check.linkedKinds = evaluate.UnreadKinds(change, check.reads)
	}
	if len(check.linkedKinds) > 0 {
		if change, empty, err = call.compare(ctx, check); err != nil {
			return nil, err
		}
	}
	doc, err := check.evaluate(ctx, change, empty)
	if err != nil {
		return nil, err
	}
	if check.blind {
		doc.Merge(checks.Result{NotEvaluated: []checks.NotEvaluated{{
			ID: "persisted-is-live", Because: "the function has no base, so rules that compare with the previous state are not evaluated",
			How: giveBase + ", or run check with --base on the built stream",
		}}})
	}
	return doc, nil
}

// compare applies the items to the base that the functionConfig gives. If there are no
// items, it also returns that as missing evidence.
func (c *fnCall) compare(ctx context.Context, check *checkOptions) (*pipeline.Change, []checks.Problem, error) {
	options, err := check.pipelineOptions(ctx)
	if err != nil {
		return nil, nil, err
	}
	base, err := c.loadBase(ctx, check, options)
	if err != nil {
		return nil, nil, err
	}
	files := check.checkFiles()
	files.Stdin = bytes.NewReader(c.manifests)
	probe := watchInput(&files)
	head, err := loadSide(ctx, check, options, files)
	if err != nil {
		return nil, nil, err
	}
	check.approvals.desired = head.Approvals()
	change, err := pipeline.Compare(head, base, pipeline.Mode{Prune: check.repository.prune, Named: check.names})
	if err != nil {
		return nil, nil, err
	}
	return change, probe.empty(change.Scopes[0].Desired, false), nil
}

// loadBase reads the base as the items are read. It returns nil without one.
func (c *fnCall) loadBase(ctx context.Context, check *checkOptions, options pipeline.Options) (*pipeline.Side, error) {
	names, stdin, err := c.baseInput()
	if err != nil || len(names) == 0 {
		return nil, err
	}
	files := check.checkFiles()
	files.Filenames, files.Stdin, files.Follow = names, bytes.NewReader(stdin), false
	base, err := loadSide(ctx, check, options, files)
	if err != nil {
		return nil, err
	}
	if s := base.Snapshot(); check.limits.Active() && s.Objects() == 0 && len(s.Problems()) == 0 {
		return nil, errors.New("functionConfig: the base holds nothing that the gate can compare with: give the current state")
	}
	return base, nil
}

func loadSide(ctx context.Context, check *checkOptions, options pipeline.Options, files source.Options) (*pipeline.Side, error) {
	input, _, err := check.inputs(ctx, files)
	if err != nil {
		return nil, err
	}
	return pipeline.Load(ctx, options, input)
}
