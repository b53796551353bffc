// Package ci gives the plugin the job templates of this folder. It is here because a
// package can embed only files beside it.
package ci

import (
	"embed"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Files are the GitHub action and the GitLab job template.
//
//go:embed action.yml comment.sh install.sh offer.sh gitlab.yml
var Files embed.FS

//go:embed rollouts.yml
var workflow string

//go:embed approve.yml
var approveWorkflow string

// ApproveWorkflow returns the GitHub workflow that commits an approval when a reviewer ticks its box.
func ApproveWorkflow() string { return embedded.Text(approveWorkflow) }

// GitHubWorkflow returns a workflow that checks the given folder. The owner and version of
// its action are placeholders.
func GitHubWorkflow(manifests string) string {
	return strings.Replace(embedded.Text(workflow), "MANIFESTS: clusters", "MANIFESTS: "+strconv.Quote(manifests), 1)
}
