package fn

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// The values of --emit.
const (
	emitItems = "items"
	emitNone  = "none"
)

// onlyForExplain begins the description of each flag that only the explain group reads.
const onlyForExplain = "for the check explain: "

// fnOptions are the flags of `fn`. Most configuration comes from the functionConfig instead.
type fnOptions struct {
	*cli.Shared
	emit  string
	force bool
	now   string
	// output has the settings that decide the exit code.
	output cli.OutputOptions
	// explain has the flags of the explain group.
	explain explainflags.Options
}

// NewCommand builds `fn`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &fnOptions{Shared: sh, output: cli.OutputOptions{Shared: sh, FailOn: "error"}}
	cmd := &cobra.Command{
		Use:   "fn",
		Short: "Run the checks inside kustomize or kpt, as a KRM function",
		Long: `Run the checks inside kustomize or kpt, as a KRM function. The function reads a ResourceList from
standard input, and writes a ResourceList with the findings as its results to standard output. It
exits with 1 if a finding is an error.

kustomize does not show those results, so the function also prints the findings and their fixes to
standard error. If the checks fail, this text begins with a verdict.

By default, the function runs the same checks as the commands check and render-version. It also
lints the Terraform modules in the folders that spec.modules lists in the functionConfig. To report
the health of pools too, add explain to spec.checks. To lint Terraform modules that are stored in
ConfigMaps, add lint to spec.checks.

To check a change, set spec.base in the functionConfig to the previous state of your objects.
Without spec.base, the function sees only the new objects, so it does not notice a downgrade of a
Cluster or a lowered worker version pin.

The function does not search for .rollout-pin.yaml. To apply a settings file, name it with --config.
A key that is written in the functionConfig replaces the same key of that file.

In kustomize, list the function under validators, and set "emit: none" in its spec. Without that
setting, the function returns its input objects, and kustomize fails the build. Avoid listing the
function under transformers, because kustomize silently skips a transformer if you omit
--enable-exec.`,
		Args: cli.NoArgs(""),
		RunE: cli.ValidateAndRun(o),
	}
	cmd.Flags().StringVar(&o.emit, "emit", "", "whether to return the input objects: items or none\n"+
		"The default is spec.emit of the functionConfig, or else items.")
	cmd.Flags().BoolVar(&o.force, "force", false, "allow --emit none even if the input objects have file paths; kpt then deletes those files")
	cmd.Flags().StringVar(&o.now, "now", "", cli.NowUsage)
	cmd.Flags().StringArrayVar(&o.explain.Assume, "assume", nil, onlyForExplain+cli.AssumeUsage)
	cmd.Flags().StringVar(&o.explain.Generation, "operator-generation", "auto", onlyForExplain+cli.GenerationUsage)
	cli.SetCompletions(cmd.Flags(), "emit", "items", "none")
	cli.SetCompletions(cmd.Flags(), "operator-generation", explainflags.Generations()...)
	cmd.Flags().BoolVar(&o.explain.Payloads, "payloads", false, onlyForExplain+cli.PayloadsUsage)
	return cmd
}

// Validate checks the flags.
func (o *fnOptions) Validate() error {
	if o.emit != "" && o.emit != emitItems && o.emit != emitNone {
		return fmt.Errorf("--emit %q: use %s or %s", o.emit, emitItems, emitNone)
	}
	return nil
}

// Run evaluates the ResourceList on standard input. After a failure it writes no ResourceList, because
// a partial one could be mistaken for a complete one.
func (o *fnOptions) Run(ctx context.Context) error {
	call, err := o.readInvocation()
	if err != nil {
		return err
	}
	doc, code, err := o.runChecks(ctx, call)
	if err != nil {
		return err
	}
	doc.Mask(o.Variables.Mask)
	lines := o.Variables.Mask(call.textReport(doc, o.output.Outcome(doc)))
	if code != cli.ExitFailed {
		if err := call.write(o.Out, o.Variables.Mask, doc, code == cli.ExitOK); err != nil {
			return err
		}
	}
	if lines != "" {
		lines = feed.WrapLines(o.ErrOut, strings.TrimSuffix(lines, "\n"))
	}
	if _, err := io.WriteString(o.ErrOut, lines); err != nil {
		return err
	}
	if code != cli.ExitOK {
		return cli.ExitError{Code: code}
	}
	return nil
}

// groupResult is what one group of checks found, and what it examined.
type groupResult struct {
	found    model.Result
	coverage coverage.Entry
}

// runChecks runs the selected groups of checks, and returns the report and the exit code.
func (o *fnOptions) runChecks(ctx context.Context, call *invocation) (*check.Check, int, error) {
	req, err := o.newRequest(ctx, call)
	if err != nil {
		return nil, 0, err
	}
	doc, err := checkChange(ctx, *req, call)
	if err != nil {
		return nil, 0, err
	}
	// Run the groups that stand for other commands. Each applies suppressions as its command does.
	var record coverage.Record
	for _, group := range []struct {
		name string
		run  func(context.Context, *checkrun.Request, *invocation) (groupResult, error)
	}{{"render", o.checkRenderVersions}, {"explain", o.explainPools}, {"lint", o.lintModules}} {
		if !call.settings.Evaluates(group.name) {
			continue
		}
		result, err := group.run(ctx, req, call)
		if err != nil {
			return nil, 0, req.MaskError(err)
		}
		doc.Merge(result.found)
		record = append(record, result.coverage)
	}
	doc.AddCoverage(record) // Add a note for each thing that a group could not check.
	doc.Seal()
	return doc, o.output.ExitCode(doc), nil
}

// write prints the ResourceList, with the masked results and, unless emit is none, the items.
func (c *invocation) write(w io.Writer, mask func(string) string, doc *check.Check, passed bool) error {
	nodes := c.outputNodes
	switch {
	case c.emit == emitNone:
		nodes = nil
	case passed && c.settings.Stamp != nil && *c.settings.Stamp:
		if err := c.stamp(); err != nil {
			return err
		}
	}
	c.rw.Results = nil
	if results := c.results(doc); len(results) > 0 {
		text, err := kyaml.Marshal(results)
		if err != nil {
			return fmt.Errorf("encode results: %w", err)
		}
		if c.rw.Results, err = kyaml.Parse(string(text)); err != nil {
			return fmt.Errorf("encode results: %w", err)
		}
		sanitizeStrings(c.rw.Results.YNode(), mask)
	}
	var buf bytes.Buffer
	c.rw.Writer = &buf
	if err := c.rw.Write(nodes); err != nil {
		return fmt.Errorf("encode the ResourceList: %w", err)
	}
	_, err := w.Write(buf.Bytes())
	return err
}

// StampKey is the annotation that proves that the function ran, because kustomize silently skips it
// without the right flags. The value is fixed, so a second run changes nothing.
const StampKey = "rollout-pin.dev/checked"

func (c *invocation) stamp() error {
	for i, n := range c.outputNodes {
		if i >= len(c.inputItems) || !checkrun.ReadsKind(model.NewObject(c.inputItems[i].Node(), model.Origin{}).GroupKind()) {
			continue
		}
		if err := n.PipeE(kyaml.SetAnnotation(StampKey, "passed")); err != nil {
			return fmt.Errorf("stamp %s: %w", n.GetName(), err)
		}
	}
	return nil
}
