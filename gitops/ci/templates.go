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
//go:embed action.yml approve-in-browser.sh comment.sh install.sh gitlab.yml
var Files embed.FS

var (
	//go:embed rollouts.yml
	workflow string
	//go:embed gitlab.yml
	gitlab string
)

// GitHubWorkflow returns a workflow that checks the given folder. The owner and version of
// its action are placeholders.
func GitHubWorkflow(manifests string) string {
	return strings.Replace(embedded.Text(workflow), "MANIFESTS: clusters", "MANIFESTS: "+strconv.Quote(manifests), 1)
}

// GitLabJob returns a file to include, with a job that checks the given folder. The job
// needs the variable ROLLOUT_PIN_REPOSITORY.
func GitLabJob(manifests string) string {
	_, template, _ := strings.Cut(embedded.Text(gitlab), "\n.rollout-pin:\n")
	return `# Fails a merge request that replaces or deletes machines without an approval.
rollout-pin:
  extends: .rollout-pin
  variables:
    ROLLOUT_PIN_MANIFESTS: ` + strconv.Quote(strings.ReplaceAll(manifests, "$", "$$")) + `
    ROLLOUT_PIN_ARGS: --require-approval --fetch

.rollout-pin:
` + template
}
