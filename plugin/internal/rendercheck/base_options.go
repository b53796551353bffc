package rendercheck

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
)

// hashAlike reports whether two pins (RenderPin files) give the same output the same fingerprint.
func hashAlike(a, b *render.Pin) bool {
	return a.Spec.OpenEmbedded == b.Spec.OpenEmbedded && slices.Equal(a.Spec.IgnorePaths, b.Spec.IgnorePaths)
}

// rehashedIfUnchanged handles a change that edits ignorePaths or openEmbedded, after which the same
// output has another fingerprint. If the output is unchanged under the base's options, it returns the
// base hashed with the new options. Otherwise it returns base as it is, so that a change cannot hide
// an edit by also ignoring its path.
func rehashedIfUnchanged(ctx context.Context, base *render.Side, basePin, headPin *loadedPin) *render.Side {
	hasOnlyDigests := base.Outputs == nil
	reader := headPin.Reader
	if hasOnlyDigests {
		reader = reader.WithoutFlags()
	}

	head, err := reader.PinnedSide(ctx, headPin.Name, headPin.withOptionsOf(basePin))
	if err != nil {
		return base
	}
	// The digests of an older pin do not cover all of the output.
	if covered := (&render.Comparison{Head: head}).HeadAgainst(base); covered.Digests.Fingerprint != base.Digests.Fingerprint {
		return base
	}

	if hasOnlyDigests {
		// The base's output is not committed, but the head has just proved to be the same.
		if head, err = reader.PinnedSide(ctx, headPin.Name, headPin.Pin); err != nil {
			return base
		}
		head.Version = base.Version
		return head.Pinned().Side()
	}

	rehashed, err := basePin.Reader.PinnedSide(ctx, basePin.Name, basePin.withOptionsOf(headPin))
	if err != nil {
		return base
	}
	return rehashed
}

// withOptionsOf returns a copy of the pin that hashes its output as the other pin does.
func (p *loadedPin) withOptionsOf(other *loadedPin) *render.Pin {
	pin := *p.Pin
	pin.Spec.IgnorePaths = other.Spec.IgnorePaths
	pin.Spec.OpenEmbedded = other.Spec.OpenEmbedded
	return &pin
}
