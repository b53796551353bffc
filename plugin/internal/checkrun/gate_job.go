package checkrun

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

var (
	// ciFile matches the files that define the jobs of GitHub Actions and GitLab CI.
	ciFile = regexp.MustCompile(`(^|/)(\.github/workflows/[^/]+|\.gitlab/[^/]+|\.gitlab-ci)\.ya?ml$`)
	// copiedActionFile matches the files of the GitHub action, if `init` has copied that into the repository.
	copiedActionFile = regexp.MustCompile(`(^|/)\.github/actions/rollout-pin/`)
	// writtenJobFile matches the files into which `init` writes only the gate's job.
	writtenJobFile = regexp.MustCompile(`(^|/)(\.github/workflows/rollouts|\.gitlab/rollout-pin)\.yml$`)
	pluginName     = regexp.MustCompile(`rollout[-_]pin`)
)

// excuseFilesOfGateJob keeps the verdict from warning of the gate's own CI job as an unread file. The pull request
// that adds the gate would otherwise be the first to get that warning.
func excuseFilesOfGateJob(doc *check.Check, change *pipeline.Change) {
	for i, c := range doc.Changes {
		if c.PassesUnread && addsOrBelongsToGateJob(c.Name, change.Files[c.Name]) {
			doc.Changes[i].PassesUnread = false
		}
	}
}

// addsOrBelongsToGateJob is false for a later edit of a pipeline, which may have other jobs besides the gate.
func addsOrBelongsToGateJob(name string, file pipeline.ChangedFile) bool {
	if !ciFile.MatchString(name) {
		return copiedActionFile.MatchString(name)
	}
	before, after := file.Texts()
	return pluginName.Match(after) && (!pluginName.Match(before) || writtenJobFile.MatchString(name))
}
