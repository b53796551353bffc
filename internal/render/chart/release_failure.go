package chart

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// failedOutput is the output of a release that does not render: no objects, and one gap, which tells the
// user what was not checked. Such a release may hide any change of machines. But if the chart and its
// values name only kinds such as Deployment and Service, the gap's bounds say so, and the gate can pass.
func failedOutput(r *render.Recipe, rel *Release, renderErr error) *render.Output {
	gap := withValuesAdvice(r, rel, gapForError(rel, renderErr))
	c, err := rel.loadChart()
	if err != nil {
		return &render.Output{Gaps: []render.Gap{gap}}
	}
	options, err := withValues(r, rel, c, helm.Release{})
	if err != nil {
		// A values file is missing or broken. r.Content still says which kinds the text of all files names.
		if namesOnlyConfigMapsAndSecrets := r.Content&^manifest.Values == 0; namesOnlyConfigMapsAndSecrets {
			gap.Bounds = GapBounds(r.Graph, c, rel.Incomplete)
		}
		return &render.Output{Gaps: []render.Gap{gap}}
	}

	gap.Bounds = boundsOf(r.Graph, c, visibleTexts(rel, options)).gapBounds(hiddenInputsOf(r, rel, options))
	return &render.Output{Gaps: []render.Gap{gap}, Unbounded: gap.Extent != render.OnlyListed}
}

// gapForError tells apart a failed download, a fault in the chart, and an invalid file of the user.
func gapForError(rel *Release, err error) render.Gap {
	if _, isRemote := errors.AsType[*render.RemoteError](err); isRemote {
		return render.UnavailableGap(err)
	}
	if fault, ok := helm.AsFault(err); ok {
		return gapForChartFault(rel, fault)
	}
	if invalid, ok := errors.AsType[*manifest.Error](err); ok {
		gap := render.BrokenGap(invalid)
		if rel.Incomplete { // the real values may be valid
			gap.Cause = render.RejectsValues
		}
		return gap
	}
	return render.UnavailableGap(err)
}

func gapForChartFault(rel *Release, fault *manifest.Error) render.Gap {
	gap := render.NewGap(fault.Problem, "repair the chart or its values")
	gap.Position = fault.Position
	switch {
	case !errors.Is(fault, helm.ErrMissingValues): // for example a syntax error
		gap.Cause = render.Broken
	case rel.Incomplete: // `required` fails here, but the value may be among those that cannot be read
		gap.Cause = render.LacksValues
	default: // `required` fails in the cluster too
		gap.Cause = render.RejectsValues
	}
	if errors.Is(fault, helm.ErrLimit) {
		gap.Err = tree.ErrLimit
	}
	if isPublished := rel.Source == nil; isPublished { // the user cannot open the template
		gap.Position = model.Position{}
		gap.Reason = fault.Error()
	}
	return gap
}

// withValuesAdvice says how to supply values, if others may make the chart render.
func withValuesAdvice(r *render.Recipe, rel *Release, gap render.Gap) render.Gap {
	if gap.Cause != render.LacksValues && gap.Cause != render.RejectsValues {
		return gap
	}
	if r.Definition() == nil { // no HelmRelease or Application gives it any
		gap.Advice.UnrelatedWording = render.OrMarkChartUnrelated
		gap.Advice.Remedy = giveValues
		gap.Advice.MayBeUnrelated = true
	}
	if rel.ValuesRemedy != "" {
		gap.Advice.Remedy += "; " + rel.ValuesRemedy
	}
	return gap
}
