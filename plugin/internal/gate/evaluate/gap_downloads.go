package evaluate

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// ReportsUnknownEffect is true for the finding with which the gate blocks what it could not evaluate.
func ReportsUnknownEffect(f model.Finding) bool { return f.Rule == notKnownRule }

// LacksDownload reports whether a gap is a remote chart or source, which somebody else may be able to get.
func LacksDownload(g Gap) bool {
	_, lacksLocalFile := errors.AsType[*render.MissingFileError](g.Err)
	return g.Cause == render.Unavailable && g.Err != nil && !lacksLocalFile && g.Kind != render.LimitReached
}

// digestWithoutDownloads handles a release whose old chart is missing, as when its host is gone. It returns the
// digest that a run without the new chart asks for, or "". That run knows even less, so its approval counts.
func (f *gapFinder) digestWithoutDownloads(inBase Gap) string {
	head := inBase.Unit.HeadVersion()
	if head == nil || !head.IsControllerManaged() || !LacksDownload(inBase) {
		return ""
	}
	digest := head.ApprovalDigest
	if !head.DeletionRisk.IsZero() {
		digest = manifest.Hash(digest, head.DeletionRisk.Key())
	}
	return digestWithClassEdits(digest, f.classEditsReaching(head))
}
