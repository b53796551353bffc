package approve

import (
	"context"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// adviceIfBehind says what to do if the branch lacks commits of the target of a range such as main...HEAD, or
// returns "". CI checks the merge of both, where an edited ClusterClass also rolls a colleague's new pool.
func adviceIfBehind(ctx context.Context, run *gateRun, baseRef string) string {
	target, _, isRange := strings.Cut(baseRef, "...")
	comparesChange := run.report != nil
	if !isRange || !comparesChange || !source.Ahead(ctx, run.Policy.Repository(), target) {
		return ""
	}
	return display.Clean("Your branch is behind " + target + ", so CI may see pools that this branch lacks. If CI asks for an approval, merge " +
		target + " into your branch or rebase onto it, and run this command again.")
}
