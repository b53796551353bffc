package gaps

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// LacksDownload reports whether a gap is a remote chart or source, which somebody else may be able to get.
func (g Gap) LacksDownload() bool {
	_, lacksLocalFile := errors.AsType[*render.MissingFileError](g.Err)
	return g.Cause == render.Unavailable && g.Err != nil && !lacksLocalFile && g.Kind != render.LimitReached
}

// digestWithoutDownloads returns the digest that a run without a release's new chart asks for. That run knows even
// less, so its approval counts. The result is "" unless the old chart is missing, as when its host is gone.
func (f *finder) digestWithoutDownloads(inBase Gap) string {
	head := inBase.Unit.HeadVersion()
	if head == nil || !head.IsControllerManaged() || !inBase.LacksDownload() {
		return ""
	}
	digest := head.ApprovalDigest
	if !head.DeletionRisk.IsZero() {
		digest = manifest.Hash(digest, head.DeletionRisk.Key())
	}
	return digestWithClassEdits(digest, f.classEditsReaching(head))
}
