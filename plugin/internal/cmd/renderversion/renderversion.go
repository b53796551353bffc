package renderversion

import (
	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// NewCommand builds `render-version`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "render-version",
		Short: "Detect rendered output that changed without a version bump",
		Long: `Detect rendered output that changed without a version bump.

Some Helm charts and configuration operators replace machines only when you raise a version number.
If their rendered output changes while the version stays the same, the new configuration does not
reach the running machines.

Start with "render-version init", which records the current version and digests of the output in a
pin file, renderpin.yaml. From then on, run "render-version check" in CI. The pin file has nothing
to do with worker version pins.

Unless the output is that of a Helm chart, generate the rendered files again before each check. A
renderer that is written in Go can instead call render.Verify, from the package checks/render, in a
unit test.`,
		Example: `  # create the pin file for a chart
  kubectl rollout-pin render-version init --chart charts/node-pool

  # did the output change without a new version?
  kubectl rollout-pin render-version check -c renderpin.yaml

  # what differs between two folders of rendered output?
  kubectl rollout-pin render-version diff old/ new/ --base-version 7 --head-version 8`,
	})
	cmd.AddCommand(newRenderInitCommand(sh), newRenderCheckCommand(sh), newRenderPinCommand(sh), newRenderDiffCommand(sh))
	return cmd
}
