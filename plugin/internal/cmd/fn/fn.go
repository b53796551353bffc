// Package fn is the `fn` command. It is the KRM function, and calls the other commands.
package fn

import (
	"bytes"
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// What a function may do with its items.
const (
	emitItems = "items"
	emitNone  = "none"
)

// fnOptions are the flags of `fn`. A function is configured by its
// functionConfig; flags only help where there is none, and describe a dump in the base.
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
		Short: "Run the checks as a KRM function (ResourceList on stdin and stdout)",
		Long: `Run the checks as a KRM function: read a ResourceList from standard input and write one
to standard output. Findings are returned as results. Standard error has the verdict,
the findings and their fixes, because kustomize hides results.
Exits with 1 if a finding is an error.

By default the function evaluates what check and render-version do, and lints the folders
under modules in the functionConfig. List explain or lint under checks to add the state of
pools, or Terraform modules in ConfigMaps.

In kustomize, list the function under validators with "emit: none". A validator that
returns its items always fails, and a transformer is silently skipped without
--enable-exec.`,
		Args: cli.TakesNone(""),
		RunE: cli.Validated(o),
	}
	cmd.Flags().StringVar(&o.emit, "emit", "", "what to return: items or none (default: emit of the functionConfig, else items)")
	cmd.Flags().BoolVar(&o.force, "force", false, "allow --emit none for items with file paths, although kpt then deletes those files")
	cmd.Flags().StringVar(&o.now, "now", "", "time used for ages and expiry, RFC 3339 (default: the current time)")
	cmd.Flags().StringArrayVar(&o.explain.Assume, "assume", nil, "for the explain group: supply a value that no object records, as [POOL:]KEY=VALUE; repeatable")
	cmd.Flags().StringVar(&o.explain.Generation, "operator-generation", "auto", "for the explain group: HyperShift operator design: auto, A, B or C")
	cli.Offer(cmd.Flags(), "emit", "items", "none")
	cli.Offer(cmd.Flags(), "operator-generation", explainflags.Generations()...)
	cmd.Flags().BoolVar(&o.explain.Payloads, "payloads", false, "for the explain group: compare the ignition payloads in NodePool Secrets; secret values are never shown")
	return cmd
}

// Validate checks the flags.
func (o *fnOptions) Validate() error {
	if o.emit != "" && o.emit != emitItems && o.emit != emitNone {
		return fmt.Errorf("--emit %q: use %s or %s", o.emit, emitItems, emitNone)
	}
	return nil
}

// Run reads, judges and writes. Nothing is written when something could not be
// done: half a ResourceList would be taken for a whole one.
func (o *fnOptions) Run(ctx context.Context) error {
	call, err := o.read()
	if err != nil {
		return err
	}
	doc, code, err := o.judge(ctx, call)
	if err != nil {
		return err
	}
	doc.Mask(o.Variables.Mask)
	lines := o.Variables.Mask(call.lines(doc))
	if code != cli.ExitFailed {
		if err := call.write(o.Out, o.Variables.Mask, doc, code == cli.ExitOK); err != nil {
			return err
		}
	}
	if _, err := io.WriteString(o.ErrOut, lines); err != nil {
		return err
	}
	if code != cli.ExitOK {
		return cli.ExitError{Code: code}
	}
	return nil
}

// judge runs the selected groups of checks over the items.
func (o *fnOptions) judge(ctx context.Context, call *fnCall) (*report.Check, int, error) {
	req, err := o.newRequest(ctx, call)
	if err != nil {
		return nil, 0, err
	}
	doc, err := judgeChange(ctx, *req, call)
	if err != nil {
		return nil, 0, err
	}
	// Each group applies suppressions as its command does.
	for _, group := range []struct {
		name  string
		judge func(context.Context, *checkrun.Request, *fnCall) (model.Result, error)
	}{{"render", o.judgeRender}, {"explain", o.judgePools}, {"lint", o.judgeModules}} {
		if !call.settings.Evaluates(group.name) {
			continue
		}
		result, err := group.judge(ctx, req, call)
		if err != nil {
			return nil, 0, req.MaskError(err)
		}
		doc.Merge(result)
	}
	call.record.Close(doc, &doc.Result)
	doc.Seal()
	return doc, o.output.ExitCode(doc), nil
}

// write encodes the ResourceList: the items as they came or none, and results, whose
// text is masked.
func (c *fnCall) write(w io.Writer, conceal func(string) string, doc *report.Check, passed bool) error {
	nodes := c.nodes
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
		sanitizeStrings(c.rw.Results.YNode(), conceal)
	}
	var buf bytes.Buffer
	c.rw.Writer = &buf
	if err := c.rw.Write(nodes); err != nil {
		return fmt.Errorf("encode the ResourceList: %w", err)
	}
	_, err := w.Write(buf.Bytes())
	return err
}

// StampKey marks objects that the function has seen, so that a later step can
// tell that the gate ran: kustomize skips a function in silence when its flags
// are missing. The value is fixed, so a second run changes nothing.
const StampKey = "rollout-pin.dev/checked"

func (c *fnCall) stamp() error {
	for i, n := range c.nodes {
		if i >= len(c.items) || !checkrun.Reads(model.NewObject(c.items[i].Node(), model.Origin{}).GroupKind()) {
			continue
		}
		if err := n.PipeE(kyaml.SetAnnotation(StampKey, "passed")); err != nil {
			return fmt.Errorf("stamp %s: %w", n.GetName(), err)
		}
	}
	return nil
}
