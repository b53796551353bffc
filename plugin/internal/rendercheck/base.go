package rendercheck

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"sync/atomic"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	return b.origin == renderedWithoutVersion || !isAny(b.Unavailable, helm.ErrChart, helm.ErrNotVendored, errNotCommitted, source.ErrAbsent)
}

// ReadBase renders the base for a pin. If the change adds the pin, basePin is nil and base is where the
// pin would be in the base.
func ReadBase(ctx context.Context, head PinFile, pin *render.Pin, base PinFile, basePin *render.Pin) Base {
	headPin := &loadedPin{head, pin}
	if basePin == nil {
		return headPin.baseForNewPin(ctx, base)
	}

	earlierPin := &loadedPin{base, basePin}
	out := earlierPin.renderAsBase(ctx)
	if out.Side != nil && !hashAlike(pin, basePin) {
		out.Side = rehashedIfUnchanged(ctx, out.Side, earlierPin, headPin)
	}
	if out.Unavailable == nil {
		out.Side = WithNewCases(ctx, out.Side, head, pin, base, basePin)
	}
	return out
}

// WithNewCases adds to the base's output, side, the cases that only the head has, by rendering their
// inputs with the base's renderer.
func WithNewCases(ctx context.Context, side *render.Side, head PinFile, pin *render.Pin, base PinFile, basePin *render.Pin) *render.Side {
	cases := lists.Filter(pin.Spec.Cases, func(c render.PinCase) bool {
		_, has := side.Digests.Documents[c.Name]
		return !has
	})

	headPin := &loadedPin{head, pin}
	added, _ := headPin.renderCasesWithBaseRenderer(ctx, &loadedPin{base, basePin}, cases) // the rules report cases that stay missing
	if len(added) == 0 {
		return side
	}
	return render.NewSide(side.Version, side.VersionErr, slices.Concat(side.Outputs, added))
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
		out.Side = p.Pinned.Side()
	}
	return out
}

// baseForNewPin applies a new pin to the base, whose renderer may already have had a version.
func (p *loadedPin) baseForNewPin(ctx context.Context, base PinFile) Base {
	if !p.Spec.VersionFrom.Value.IsZero() {
		return Base{} // the version is in the pin, so the base has none
	}
	version, err := base.Reader.Version(ctx, filepath.Dir(base.Name), base.Name, p.Spec.VersionFrom)
	if err != nil {
		return Base{}
	}

	outputs, err := p.renderCasesWithBaseRenderer(ctx, &loadedPin{base, p.Pin}, p.Spec.Cases)
	if len(outputs) == 0 {
		return Base{Unavailable: err}
	}
	return Base{Side: render.NewSide(version, nil, outputs)}
}

// renderCasesWithBaseRenderer renders cases of this pin with the base's renderer. It returns the outputs
// of those that succeed, and the first failure.
func (p *loadedPin) renderCasesWithBaseRenderer(ctx context.Context, base *loadedPin, cases []render.PinCase) (outputs []render.Output, failure error) {
	reader := base.Reader
	reader.pinWithNewCases = &p.PinFile // the cases' values files are read from the head

	pin := *p.Pin
	if pin.Spec.Chart != nil && base.Spec.Chart != nil {
		chart := *pin.Spec.Chart
		chart.Path = base.Spec.Chart.Path
		pin.Spec.Chart = &chart
	}

	for _, c := range cases {
		pin.Spec.Cases = []render.PinCase{c}
		side, err := reader.readCommittedSide(ctx, base.Name, &pin)
		switch {
		case err != nil:
			failure = cmp.Or(failure, err)
		case len(side.Outputs[0].Unequal) > 0:
			failure = cmp.Or(failure, fmt.Errorf("case %s: its renders have different documents", c.Name))
		default:
			outputs = append(outputs, side.Outputs...)
		}
	}
	return outputs, failure
}

// readCommittedSide is like PinnedSide, but fails if some pinned documents are not committed.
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
		return nil
	}
	documentsThatPinCovers := (&render.Comparison{Head: base}).HeadAgainst(pinned.Side())
	for _, output := range documentsThatPinCovers.Outputs {
		if len(output.Documents) < len(pinned.Documents[output.Case]) {
			return fmt.Errorf("case %s: some pinned documents are %w", output.Case, errNotCommitted)
		}
	}
	return nil
}
