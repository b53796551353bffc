// Package renderversion is the `render-version` command.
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

Machines pick up new output of a chart or a configuration operator only when its
version changes. These commands compare the version and the output with a pin file,
a git revision or another render. Start with init.`,
		Example: `  # set up a chart
  kubectl rollout-pin render-version init --chart charts/node-pool

  # did the output change without a new version?
  kubectl rollout-pin render-version check -c renderpin.yaml

  # what differs between two renders?
  kubectl rollout-pin render-version diff old/ new/ --base-version 7 --head-version 8`,
	})
	cmd.AddCommand(newRenderInitCommand(sh), newRenderCheckCommand(sh), newRenderPinCommand(sh), newRenderDiffCommand(sh))
	return cmd
}
