package renderversion

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	renderreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/renderversion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

type renderPinOptions struct {
	renderCheckOptions
	allowUnbumped string
}

func newRenderPinCommand(sh *cli.Shared) *cobra.Command {
	o := &renderPinOptions{renderCheckOptions: renderCheckOptions{
		OutputOptions: cli.OutputOptions{Shared: sh, Command: "render-version pin"},
	}}
	cmd := &cobra.Command{
		Use:   "pin [-c renderpin.yaml]",
		Short: "Update the pin file after you have raised the version",
		Long: `Record the current version and the digests of the rendered output in the pin file. Run this command
after you have changed the output and raised the version. The comments and layout of the file are
preserved. The flags --ignore-path, --secret-path and --open-embedded are stored in the file.

If the output changed but the version did not, the command writes nothing and exits with 1. To
record such a change anyway, give a reason with --allow-unbumped.`,
		Args: cli.NoArgs("pin-file"),
		RunE: cli.ValidateAndRun(o),
	}
	o.addPinFlags(cmd)
	cmd.Flags().StringVar(&o.allowUnbumped, "allow-unbumped", "", "reason for updating the pin file without a version bump\n"+
		"The reason is stored in the file.")
	return cmd
}

// Run stores the current version and digests in the pin file, or reports why it must not.
func (o *renderPinOptions) Run(ctx context.Context) error {
	ctx = revision.WithCommittedLineEnds(ctx)
	pin, c, err := o.compareWithPin(ctx)
	if err != nil {
		return err
	}
	o.paths.reader(workTree).AcceptLineEndsOnDisk(ctx, o.pinFile, pin, c)
	switch c.Verdict() {
	case render.VersionUnreadable, render.UnequalBundles, render.VersionLowered:
		// No reason excuses a bad version, or renders of the same inputs that have different documents.
		return o.refuse(c)
	case render.MissingBump:
		if o.allowUnbumped == "" {
			return o.refuse(c)
		}
		fmt.Fprintln(o.ErrOut, "note: the output changed without a new version, so Helm releases or machines that already have this version may keep the old output")
	}

	newState := c.Head.Pinned() // the version and digests of the current output
	newState.Unbumped = o.unbumpedReason(c)
	text, err := workdir.ReadText(o.pinFile)
	if err != nil {
		return err
	}
	// Store flags such as --ignore-path, so that a later run without them hashes the output in the same way.
	if text, err = o.paths.reader(workTree).StoreFlags(text, pin); err != nil {
		return fmt.Errorf("%s: %w", o.pinFile, err)
	}
	doc, err := o.savePin(text, c, newState)
	if err != nil {
		return err
	}
	return o.SuppressAndWrite(doc, suppression.RunInputs{Clock: time.Now().UTC()})
}

// unbumpedReason returns the reason that the pin file gives for a change without a version bump:
//
//   - If the output is as stored, a stored reason stays.
//   - If the version was raised, no reason is needed.
//   - Otherwise it is that of --allow-unbumped, even if the pin file shows no missing bump. A new file or
//     a new values file has no digests yet, but `check --base-ref` can still find its output changed.
func (o *renderPinOptions) unbumpedReason(c *render.Comparison) string {
	stored := c.Pinned
	switch c.Verdict() {
	case render.OK: // The output is as stored.
		return cmp.Or(stored.Unbumped, o.allowUnbumped)
	case render.StalePin, render.NeedlessBump: // The pin file is out of date, but no bump is missing.
		if c.Head.Version.Text() != stored.Side().Version.Text() {
			return "" // The version was raised.
		}
	}
	return o.allowUnbumped
}

// savePin puts the version and digests of pinned into text, and writes that as the pin file. It returns
// the report that `render-version check` would now give.
func (o *renderCheckOptions) savePin(text []byte, c *render.Comparison, pinned render.Pinned) (*renderreport.Render, error) {
	for _, output := range c.Head.Outputs {
		if len(output.Documents) == 0 {
			return nil, fmt.Errorf("%s: case %s has no documents to pin: check its renders or values", o.pinFile, output.Case)
		}
	}
	updated, err := render.SetPinned(text, pinned)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.pinFile, err)
	}
	if current, err := workdir.ReadText(o.pinFile); err != nil || string(current) != string(updated) {
		if err := workdir.WriteFile(o.pinFile, updated); err != nil {
			return nil, err
		}
	}
	c.Pinned = &pinned
	doc := renderDocument(o.Command, c)
	doc.Pinned = o.pinFile
	return doc, nil
}

// refuse reports the verdict. It exits with 1 despite --fail-on, so that scripts notice.
func (o *renderPinOptions) refuse(c *render.Comparison) error {
	fmt.Fprintf(o.ErrOut, "%s was not changed, for the reason that the report gives\n", o.pinFile)
	if err := o.reportComparison(c, ""); err != nil {
		return err
	}
	return cli.ExitError{Code: cli.ExitFindings}
}
