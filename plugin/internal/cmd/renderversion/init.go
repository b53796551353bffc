package renderversion

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// renderInitOptions are the flags of `render-version init`. A case is one set of inputs, and a render
// is the output for it. Fields that differ between two renders of a case are random, and are not
// pinned.
type renderInitOptions struct {
	renderCheckOptions
	chart                  render.PinChart
	renders, cases, values []string
	versionFrom            string
}

func newRenderInitCommand(sh *cli.Shared) *cobra.Command {
	o := &renderInitOptions{}
	o.OutputOptions = cli.OutputOptions{Shared: sh, Command: "render-version init"}
	cmd := &cobra.Command{
		Use:   "init (--chart DIR | RENDER...)",
		Short: "Create a pin file for a chart or for rendered files",
		Long: `Create a pin file, which records the current version and digests of the rendered output.
"render-version check" later compares the output with this file. An existing pin file is never
overwritten.

For a Helm chart, pass --chart. The version is read from Chart.yaml. Each --values flag defines one
case, which is a set of values that the chart is rendered with. By default, each ci/*-values.yaml
file of the chart is a case, and a chart without such files is rendered with its default values. The
command renders each case twice, and ignores the fields that differ, such as generated passwords and
certificates.

If a program other than Helm generates your node configuration, run that program twice. Change only
the secrets, such as tokens and passwords, between the two runs. Pass the two resulting files or
folders as arguments. The command treats the fields that differ as secrets and ignores them, so that
a new token does not count as changed output. In a script, it ignores only the words that differ.
Generate the files again before each "render-version check", which does not run your program.`,
		Example: `  # create the pin file for a Helm chart
  kubectl rollout-pin render-version init --chart charts/node-pool

  # create the pin file for the output of a Go program, whose version is a constant
  kubectl rollout-pin render-version init worker-a.yaml worker-b.yaml --version-from version.go:Version`,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.renders = args
			return cli.ValidateAndRun(o)(cmd, args)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.chart.Path, "chart", "", "folder of the Helm chart whose output to record")
	flags.StringArrayVarP(&o.values, "values", "f", nil, "values file to render the chart with, as one case\n"+
		"To combine several files in one case, separate them with commas.")
	flags.StringVar(&o.chart.KubeVersion, "kube-version", "", "Kubernetes version to render the chart for (default: Helm's default version)")
	flags.StringSliceVar(&o.chart.APIVersions, "api-versions", nil, "additional API versions that the chart sees in .Capabilities")
	flags.StringArrayVar(&o.cases, "case", nil, "a named set of inputs, as NAME=FILE,FILE...\n"+
		"With --chart, the files are values files. Otherwise they are the rendered output.")
	flags.StringVar(&o.versionFrom, "version-from", "", "where to read the version: FILE.go:CONSTANT or FILE.yaml:FIELD\n"+
		"The default is Chart.yaml. Without a chart, it is a number in the pin file that starts at 1.")
	o.addPinFlags(cmd)
	return cmd
}

// Validate checks the flags.
func (o *renderInitOptions) Validate() error {
	if _, err := os.Lstat(o.pinFile); err == nil {
		return fmt.Errorf("%s already exists: update it with `render-version pin`, or name another file with -c", o.pinFile)
	}
	o.inferChart()
	switch hasChart := o.chart.Path != ""; {
	case hasChart && len(o.renders) > 0:
		return fmt.Errorf("--chart takes no arguments: for a values file, use %s", shell.Command("--values %s", o.renders[0]))
	case !hasChart && (len(o.values)+len(o.chart.APIVersions) > 0 || o.chart.KubeVersion != ""):
		return errors.New("--values, --kube-version and --api-versions need --chart DIR")
	case !hasChart && len(o.renders)+len(o.cases) == 0:
		return errors.New("nothing to pin: give --chart DIR, or two files rendered with different secrets")
	}
	return o.renderCheckOptions.Validate()
}

// inferChart reads `init DIR`, and `init` inside a chart, as `init --chart DIR`.
func (o *renderInitOptions) inferChart() {
	if o.chart.Path != "" || len(o.renders) > 1 || len(o.cases) > 0 {
		return
	}
	dir := "."
	if len(o.renders) == 1 && o.renders[0] != "" {
		dir = o.renders[0]
	}
	if _, err := os.Stat(filepath.Join(dir, "Chart.yaml")); err == nil {
		o.chart.Path = dir
		o.renders = nil
	}
}

// Run renders the output and writes the pin file, which stores its version and digests.
func (o *renderInitOptions) Run(ctx context.Context) error {
	text, err := o.pinText()
	if err != nil {
		return err
	}
	pin, err := render.ParsePin(o.pinFile, text)
	if err != nil {
		return err
	}
	reader := rendercheck.Reader{UnusedTemplates: func(names []string) {
		fmt.Fprintf(o.ErrOut, "note: no case renders %s, so changes to these templates would go unnoticed. A case is one set of Helm values. "+
			"To cover the templates, delete %s and run this command again with one --values FILE for each case, including a file that enables them.\n",
			display.Clean(lists.JoinAtMost(names, 3)), o.pinFile)
	}}
	head, err := reader.PinnedSide(ctx, o.pinFile, pin)
	if errors.Is(err, helm.ErrMissingValues) {
		return fmt.Errorf("%w; give the values that the chart needs with --values FILE[,FILE...]", err)
	}
	if err != nil {
		return err
	}
	c := rendercheck.AgainstPin(o.pinFile, pin, head)
	if head.VersionErr != nil {
		return fmt.Errorf("cannot read the version: %w", head.VersionErr)
	}
	if unequal := c.Unequal(); len(unequal) > 0 {
		return fmt.Errorf("only some renders have %s: the renders of a case must come from the same inputs; use --case for each set of inputs", lists.JoinAtMost(unequal, 3))
	}
	doc, err := o.savePin(text, c, head.Pinned())
	if err != nil {
		return err
	}
	doc.Result = withUnequalFieldsAsWarning(doc.Result, c.Where)
	return o.SuppressAndWrite(doc, suppression.RunInputs{Clock: time.Now().UTC()})
}

// withUnequalFieldsAsWarning turns the note about fields that only some renders have into a warning. The
// user has probably mixed the renders of two roles, which is easiest to correct while the pin is new.
func withUnequalFieldsAsWarning(result model.Result, pinFile model.Position) model.Result {
	i := slices.IndexFunc(result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "unequal-fields" })
	if i < 0 {
		return result
	}

	advice := "if the renders come from different inputs, such as a control plane and a worker, delete " + pinFile.File +
		", and run this command again with one --case NAME=FILE,FILE for each set of inputs"
	result.Findings = append(result.Findings, model.Finding{
		Rule: "render/unequal-bundles", Severity: model.Warning, Position: pinFile,
		Message: result.NotEvaluated[i].Because, Fix: &model.Fix{Description: advice},
	})
	result.NotEvaluated = slices.Delete(result.NotEvaluated, i, i+1)
	return result
}
