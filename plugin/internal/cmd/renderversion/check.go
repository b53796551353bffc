package renderversion

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
)

const defaultPinFile = "renderpin.yaml"

// renderCheckOptions are the flags of `render-version check`, which `pin` and `init` share. A pin file
// stores the version and the digests of rendered output.
type renderCheckOptions struct {
	cli.OutputOptions
	pinFile string
	bases   []string
	baseRef string
	paths   renderPathOptions
}

// renderPathOptions are the flags that decide which fields are compared and shown.
type renderPathOptions struct {
	ignorePaths, secretPaths []string
	openEmbedded             bool
}

func (o *renderPathOptions) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.StringArrayVar(&o.ignorePaths, "ignore-path", nil, "do not compare the JSON pointers that match this glob, such as /data/host*")
	fs.StringArrayVar(&o.secretPaths, "secret-path", nil, "never print the values at the JSON pointers that match this glob")
	fs.BoolVar(&o.openEmbedded, "open-embedded", false, "compare documents inside strings field by field\n"+
		"This includes base64, gzip and data: URLs.")
}

func (o *renderPathOptions) validate() error {
	return errors.Join(render.Globs(o.ignorePaths).Validate(), render.Globs(o.secretPaths).Validate())
}

// reader returns a reader for a git revision or for workTree.
func (o *renderPathOptions) reader(revision string) rendercheck.Reader {
	return rendercheck.Reader{
		Revision: revision, Ignore: o.ignorePaths, Secret: o.secretPaths, OpenEmbedded: o.openEmbedded,
	}
}

func newRenderCheckCommand(sh *cli.Shared) *cobra.Command {
	o := &renderCheckOptions{OutputOptions: cli.OutputOptions{Shared: sh, Command: "render-version check"}}
	cmd := &cobra.Command{
		Use:   "check [-c renderpin.yaml]",
		Short: "Check that the rendered output has not changed without a version bump",
		Long: `Check that the rendered output has not changed without a version bump. The command compares the
current version and output with the version and digests in the pin file, which "render-version init"
creates.

The command renders a Helm chart itself, but it does not run any other renderer. If the pin file
names rendered files, generate them again before each check.

Digests cannot show which fields changed. To see the changed fields, also compare with an earlier
state of the repository, using --base-ref or --base.`,
		Example: `  # does the output still match the pin file?
  kubectl rollout-pin render-version check -c renderpin.yaml

  # which fields differ from the main branch?
  kubectl rollout-pin render-version check -c renderpin.yaml --base-ref origin/main`,
		Args: cli.NoArgs("pin-file"),
		RunE: cli.ValidateAndRun(o),
	}
	o.addPinFlags(cmd)
	cmd.Flags().StringArrayVar(&o.bases, "base", nil, "also compare with the output of another checkout\n"+
		"Give the path of its pin file, or of the folder with that file.")
	cmd.Flags().StringVar(&o.baseRef, "base-ref", "", "also compare with the output at this git revision\n"+
		"If that output is not committed and cannot be rendered, the pin file of that revision is used.")
	return cmd
}

func (o *renderCheckOptions) addPinFlags(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&o.pinFile, "pin-file", "c", defaultPinFile, "path of the file that records the version and the digests")
	o.paths.addFlags(cmd)
	o.OutputOptions.AddFlags(cmd.Flags())
}

// Validate checks the flags.
func (o *renderCheckOptions) Validate() error {
	if err := o.OutputOptions.Validate(); err != nil {
		return err
	}
	if len(o.bases) > 1 || (len(o.bases) == 1 && o.baseRef != "") {
		return errors.New("give one base: --base PATH or --base-ref REF")
	}
	return o.paths.validate()
}

// Run compares and reports.
func (o *renderCheckOptions) Run(ctx context.Context) error {
	ctx = revision.WithCommittedLineEnds(ctx)
	pin, c, err := o.compareWithPin(ctx)
	if err != nil {
		return err
	}
	previous, err := o.readBase(ctx, pin)
	if err != nil {
		return err
	}
	c.Base = previous.side
	o.paths.reader(workTree).AcceptLineEndsOnDisk(ctx, o.pinFile, pin, c)
	return o.reportComparison(c, previous.whyIncomplete)
}

// compareWithPin reads the pin file and the current output (the head), and compares the two.
func (o *renderCheckOptions) compareWithPin(ctx context.Context) (*render.Pin, *render.Comparison, error) {
	if _, err := os.Stat(o.pinFile); errors.Is(err, os.ErrNotExist) {
		return nil, nil, fmt.Errorf("%s: no such file; create it with `kubectl rollout-pin render-version init`", o.pinFile)
	}
	reader := o.paths.reader(workTree)
	pin, err := reader.Pin(ctx, o.pinFile)
	if err != nil {
		return nil, nil, err
	}
	if err := cmp.Or(o.checkBaseExists(ctx), o.Suppressions().CheckFiles(), o.CheckReportFolders()); err != nil {
		return nil, nil, err
	}
	head, err := reader.PinnedSide(ctx, o.pinFile, pin)
	if err != nil {
		return nil, nil, err
	}

	c := rendercheck.AgainstPin(o.pinFile, pin, head)
	if o.paths.openEmbedded || len(o.paths.ignorePaths) > 0 {
		// These flags change the digests, and the stored ones were computed without them.
		c.HeadWithoutFlags, err = reader.WithoutFlags().PinnedSide(ctx, o.pinFile, pin)
	}
	return pin, c, err
}
