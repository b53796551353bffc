package pipeline

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// DescribeGap says which part of a unit was not rendered, and why.
func DescribeGap(u *render.Unit, gap render.Gap) string {
	reasonNamesChart := errors.Is(gap.Err, fetch.ErrNotInCopy)
	if gap.Detail != "" && !reasonNamesChart {
		gap.Reason += " (" + gap.Detail + ")"
	}

	switch {
	case u.Definition == nil && (u.Kind == string(discover.Manifests) || u.Kind == string(discover.Link)):
		return gap.Reason
	case u.NotApplied:
		return gap.Reason
	case gap.Cause == render.MattersIfChanged:
		return u.String() + " was not fully evaluated: " + gap.Reason
	}
	return u.String() + " was not rendered: " + gap.Reason
}

// IsFatalGap reports whether a gap (a part that could not be rendered) ends the run with an error,
// unless a base revision shows that the unit once rendered.
func IsFatalGap(u *render.Unit, gap render.Gap) bool {
	return gap.Cause == render.Broken && !gap.Excluded &&
		(u.Content.Has(machineContent) || u.Kind == string(discover.Manifests) || errors.Is(gap.Err, tree.ErrLimit))
}

// Fault is the error for a gap that ends the run.
func Fault(u *render.Unit, gap render.Gap) *manifest.Error {
	problem := gap.Reason
	if u.Definition != nil || u.Kind == string(discover.Kustomize) {
		problem += " (in " + u.String() + ")"
	}
	if !gap.Cause.FailsForReal() || gap.Kind == render.LimitReached {
		problem += "; " + gap.Advice.Text()
	}
	return &manifest.Error{Position: gap.Position, Problem: problem, Err: gap.Err}
}
