package onboard

import (
	"cmp"
	"os"
	"path"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// approveWorkflow is not named approve.yml, because many repositories have such a workflow for their bots.
const approveWorkflow = ".github/workflows/rollouts-approve.yml"

const (
	approveInCommentOffer = "To let reviewers approve by ticking a box, run init --write --approve-in-comment."

	approveWorkflowWarning = "The workflow " + approveWorkflow + " can commit to branches, and works once it is on the default branch. " +
		"Its bot becomes the last pusher, so a rule that requires another person's approval of the last push no longer excludes the previous pusher. " +
		"If you rely on that rule, delete the workflow and the input approve. See "
)

// approveInput matches the line of a job that turns on the box.
var approveInput = regexp.MustCompile(`(?m)^ +approve: ["']?true\b`)

// approveInCommentNotes says what the second workflow may do, and what an existing job lacks for it.
func (s Setup) approveInCommentNotes(root *os.Root) []string {
	if !s.ApproveInComment {
		if exists(s.Root, approveWorkflow) {
			return nil
		}
		return []string{approveInCommentOffer}
	}

	notes := []string{approveWorkflowWarning + project.FileURL("docs/guides/approve-in-browser.md")}
	if job, err := root.ReadFile(githubWorkflow); err != nil || !approveInput.Match(job) {
		notes = append(notes, `In `+githubWorkflow+`, give the action the input approve: "true". Take the action and its input version from `+
			cmp.Or(s.Plugin.Version, "this plugin's version")+".")
	}
	if exists(s.Root, copiedAction) && !exists(s.Root, path.Join(copiedAction, "offer.sh")) {
		notes = append(notes, "The copy of the action in "+copiedAction+" is too old to show the box. Replace its files with those in the folder gitops/ci of the plugin's repository.")
	}
	return notes
}
