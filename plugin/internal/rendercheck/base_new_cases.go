package rendercheck

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WithNewCases handles a change that adds a case, a set of inputs such as Helm values, to a RenderPin file:
//
//	base   cases: [worker]
//	head   cases: [worker, gpu]
//
// The same change may edit a template that only gpu uses. To notice that, the head's values for gpu are
// rendered with the base's chart. The result is added to side, the version and output of the base.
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

// baseForNewPin handles a change that adds the whole RenderPin file, p, so that all cases are new. The chart
// or generator may have existed with a version, and its old output is then compared too.
func (p *loadedPin) baseForNewPin(ctx context.Context, base PinFile) Base {
	if !p.Spec.VersionFrom.Value.IsZero() {
		return Base{} // the version is in the pin, so the base has none
	}
	version, err := base.Reader.Version(ctx, filepath.Dir(base.Name), base.Name, p.Spec.VersionFrom)
	if err != nil {
		return Base{} // the change introduces the version too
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

	// The change may have moved the chart, so look for it where the base has it.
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
