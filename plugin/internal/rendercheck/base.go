package rendercheck

import (
	"context"
	"fmt"
	"sync/atomic"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Base is the rendered output before a change, with which the output after the change is compared:
//
//	Situation                                      Side                   Unavailable
//	the base renders                               version and output     nil
//	it fails, but its RenderPin stores digests     version and digests    the failure
//	it fails, and no digests are stored            nil                    the failure
//	the pin is new, and the base has no version    nil                    nil
type Base struct {
	Side        *render.Side
	Unavailable error

	origin baseOrigin
}

// baseOrigin says how rendering the base's own pin went.
type baseOrigin int

const (
	notRendered            baseOrigin = iota // The base has no pin, or rendering failed.
	renderedWithoutVersion                   // The output renders, but its version cannot be read.
	renderedWithDownloads                    // The chart has dependencies that are not vendored.
	renderedFromCommit                       // The committed files were enough.
)

// Damaged reports whether the base has a version or a file that cannot be read, as opposed
// to output that is not committed or a chart that does not render.
func (b Base) Damaged() bool {
	if b.Unavailable == nil {
		return false
	}
	versionIsUnreadable := b.origin == renderedWithoutVersion
	chartDoesNotRender := isAny(b.Unavailable, helm.ErrChart, helm.ErrNotVendored)
	outputIsNotCommitted := isAny(b.Unavailable, errNotCommitted, source.ErrAbsent)
	fileIsUnreadable := !chartDoesNotRender && !outputIsNotCommitted
	return versionIsUnreadable || fileIsUnreadable
}

// ReadBase returns the output before a change, for one RenderPin file. A pin names a chart or rendered files,
// and lists cases, which are sets of inputs such as Helm values. If the change adds the file, basePin is nil.
//
// The change may edit the pin too. The base then gets the pin's new options and cases, so that those edits do
// not look like changed output.
func ReadBase(ctx context.Context, headFile PinFile, headPin *render.Pin, baseFile PinFile, basePin *render.Pin) Base {
	head := &loadedPin{headFile, headPin}
	if basePin == nil {
		return head.baseForNewPin(ctx, baseFile)
	}

	base := &loadedPin{baseFile, basePin}
	out := base.renderAsBase(ctx)
	// An edit of ignorePaths or openEmbedded gives the same output another fingerprint.
	if out.Side != nil && !hashAlike(headPin, basePin) {
		out.Side = rehashedIfUnchanged(ctx, out.Side, base, head)
	}
	if out.Unavailable == nil {
		out.Side = WithNewCases(ctx, out.Side, headFile, headPin, baseFile, basePin)
	}
	return out
}

// renderAsBase renders a pin of the base. A failure is recorded instead of returned, so that a change
// that repairs it can pass.
func (p *loadedPin) renderAsBase(ctx context.Context) Base {
	var downloaded atomic.Bool
	reader := p.Reader
	reader.Dependencies = func(ctx context.Context, d helm.Dependency) ([]byte, error) {
		downloaded.Store(true)
		return p.Reader.fetchDependency(ctx, d)
	}

	side, err := reader.readCommittedSide(ctx, p.Name, p.Pin)

	var out Base
	switch {
	case err != nil:
		out = Base{Unavailable: err, origin: notRendered}
	case side.VersionErr != nil:
		out = Base{Unavailable: side.VersionErr, origin: renderedWithoutVersion}
	case downloaded.Load():
		return Base{Side: side, origin: renderedWithDownloads}
	default:
		return Base{Side: side, origin: renderedFromCommit}
	}

	if p.Pinned != nil {
		out.Side = p.Pinned.Side() // fall back to the version and digests that the file stores
	}
	return out
}

// readCommittedSide reads the version and output that a pin names. It fails if only a part of the rendered
// files is committed, since the others would look as if the change added them.
func (r Reader) readCommittedSide(ctx context.Context, name string, pin *render.Pin) (*render.Side, error) {
	base, err := r.PinnedSide(ctx, name, pin)
	if err == nil && pin.Spec.Chart == nil {
		err = checkCommitted(base, pin.Pinned)
	}
	return base, err
}

// checkCommitted fails if the base has fewer documents than its pin, as when git ignores rendered
// Secrets.
func checkCommitted(base *render.Side, pinned *render.Pinned) error {
	if pinned == nil || base.Version.Text() != pinned.Side().Version.Text() {
		return nil // the stored digests, if any, are for another version
	}
	// A pin from an older release has no digests of scripts and other files that are not manifests.
	// HeadAgainst then leaves those out, so that they do not make up for missing documents.
	documentsThatPinCovers := (&render.Comparison{Head: base}).HeadAgainst(pinned.Side())
	for _, output := range documentsThatPinCovers.Outputs {
		if len(output.Documents) < len(pinned.Documents[output.Case]) {
			return fmt.Errorf("case %s: some pinned documents are %w", output.Case, errNotCommitted)
		}
	}
	return nil
}
