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

// Base is what the output of a pin is compared with.
type Base struct {
	// Side is nil if there is nothing to compare with.
	Side *render.Side
	// Unavailable says why the base was not rendered. The digests of its pin, if any, are then the Side.
	Unavailable error

	// committed is true if the output was made of the base's files alone.
	committed bool
	// versionUnreadable is true if the base renders, and only its version is Unavailable.
	versionUnreadable bool
}

// Damaged reports whether the base has a version or a file that cannot be read, as opposed
// to output that is not committed or a chart that does not render.
func (b Base) Damaged() bool {
	if b.Unavailable == nil {
		return false
	}
	return b.versionUnreadable || !isAny(b.Unavailable, helm.ErrChart, helm.ErrNotVendored, errNotCommitted, source.ErrAbsent)
}

// ReadBase reads the base of a pin, for the command and the gate alike. basePin is nil
// if the change adds the pin; base is then the place that it would have.
func ReadBase(ctx context.Context, head PinFile, pin *render.Pin, base PinFile, basePin *render.Pin) Base {
	now := &loadedPin{head, pin}
	if basePin == nil {
		return now.firstBase(ctx, base)
	}

	out := (&loadedPin{base, basePin}).asBase(ctx)
	if out.Unavailable == nil {
		out.Side = WithNewCases(ctx, out.Side, head, pin, base, basePin)
	}
	return out
}

// WithNewCases adds to the output of a base what it renders under the cases that the head adds.
func WithNewCases(ctx context.Context, side *render.Side, head PinFile, pin *render.Pin, base PinFile, basePin *render.Pin) *render.Side {
	cases := lists.Filter(pin.Spec.Cases, func(c render.PinCase) bool {
		_, has := side.Digests.Documents[c.Name]
		return !has
	})

	now := &loadedPin{head, pin}
	added, _ := now.renderIn(ctx, &loadedPin{base, basePin}, cases) // the rules name the cases that stay missing
	if len(added) == 0 {
		return side
	}
	return render.NewSide(side.Version, side.VersionErr, slices.Concat(side.Outputs, added))
}

// asBase renders a pin of the base. A fault there is no error, since a change that repairs it must be able to pass.
func (p *loadedPin) asBase(ctx context.Context) Base {
	var downloaded atomic.Bool
	reader := p.Reader
	reader.Dependencies = func(ctx context.Context, d helm.Dependency) ([]byte, error) {
		downloaded.Store(true)
		return p.Reader.dependency(ctx, d)
	}

	side, err := reader.baseSide(ctx, p.Name, p.Pin)

	var out Base
	switch {
	case err != nil:
		out = Base{Unavailable: err}
	case side.VersionErr != nil:
		out = Base{Unavailable: side.VersionErr, versionUnreadable: true}
	default:
		return Base{Side: side, committed: !downloaded.Load()}
	}

	if p.Pinned != nil {
		out.Side = p.Pinned.Side()
	}
	return out
}

// firstBase applies a new pin to the base, whose renderer may have had a version all along.
func (p *loadedPin) firstBase(ctx context.Context, base PinFile) Base {
	if !p.Spec.VersionFrom.Value.IsZero() {
		return Base{} // the version begins with the pin
	}
	version, err := base.Reader.Version(ctx, filepath.Dir(base.Name), base.Name, p.Spec.VersionFrom)
	if err != nil {
		return Base{}
	}

	outputs, err := p.renderIn(ctx, &loadedPin{base, p.Pin}, p.Spec.Cases)
	if len(outputs) == 0 {
		return Base{Unavailable: err}
	}
	return Base{Side: render.NewSide(version, nil, outputs)}
}

// renderIn gives cases of this pin to the renderer of the base. It returns the outputs that there are, and the first failure.
func (p *loadedPin) renderIn(ctx context.Context, base *loadedPin, cases []render.PinCase) (outputs []render.Output, failure error) {
	reader := base.Reader
	reader.laterPin = &p.PinFile

	pin := *p.Pin
	if pin.Spec.Chart != nil && base.Spec.Chart != nil {
		chart := *pin.Spec.Chart
		chart.Path = base.Spec.Chart.Path
		pin.Spec.Chart = &chart
	}

	for _, c := range cases {
		pin.Spec.Cases = []render.PinCase{c}
		side, err := reader.baseSide(ctx, base.Name, &pin)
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

// baseSide is PinnedSide for a base, which must have all that the pin covers.
func (r Reader) baseSide(ctx context.Context, name string, pin *render.Pin) (*render.Side, error) {
	base, err := r.PinnedSide(ctx, name, pin)
	if err == nil && pin.Spec.Chart == nil {
		err = checkCommitted(base, pin.Pinned)
	}
	return base, err
}

// checkCommitted detects a folder of renders of which git ignores some, such as the Secrets.
func checkCommitted(base *render.Side, pinned *render.Pinned) error {
	if pinned == nil || base.Version.Text() != pinned.Side().Version.Text() {
		return nil
	}
	covered := (&render.Comparison{Head: base}).HeadAgainst(pinned.Side())
	for _, output := range covered.Outputs {
		if len(output.Documents) < len(pinned.Documents[output.Case]) {
			return fmt.Errorf("case %s: some pinned documents are %w", output.Case, errNotCommitted)
		}
	}
	return nil
}
