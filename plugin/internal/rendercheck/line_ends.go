package rendercheck

import (
	"cmp"
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// AcceptLineEndsOnDisk updates the stored digests in c if they describe the same chart with the line endings
// on disk. With `*.ps1 text eol=crlf`, releases up to v0.15.0 pinned such digests even on Linux. Demanding a new
// version for them would replace machines.
//
// The head of c must have been read with ctx, which comes from revision.WithCommittedLineEnds.
func (r Reader) AcceptLineEndsOnDisk(ctx context.Context, name string, pin *render.Pin, c *render.Comparison) {
	if pin.Spec.Chart == nil || !revision.LineEndsOf(ctx).WereConverted() || c.Verdict() != render.MissingBump {
		return
	}
	onDisk, err := r.WithoutFlags().PinnedSide(revision.WithLineEnds(ctx, &revision.LineEnds{AsOnDisk: true}), name, pin)
	committed := cmp.Or(c.HeadWithoutFlags, c.Head)
	if err != nil || onDisk.Digests.Fingerprint == committed.Digests.Fingerprint {
		return
	}

	if AgainstPin(name, pin, onDisk).Verdict() == render.OK {
		// The new digests cover no more than the stored ones, so that the report still says what is not checked.
		current := AgainstPin(name, pin, committed).HeadAgainst(pin.Pinned.Side()).Pinned()
		current.Unbumped = pin.Pinned.Unbumped
		c.Pinned = &current
	}
	baseIsStored := c.Base != nil && c.Base.Outputs == nil
	if baseIsStored && (&render.Comparison{Head: onDisk, Base: c.Base}).Verdict() == render.OK {
		c.Base = committed.Pinned().Side()
	}
}
