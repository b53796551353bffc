package rendercheck

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// checkRemovedPin keeps a pull request from escaping the check by deleting its RenderPin file, which names a
// chart or rendered files and their version. The deleted pin is applied to the head once more:
//
//	the chart or the files are deleted too    pass
//	they give the same output                 pass
//	they give other output                    the version must be raised
//	they can no longer be rendered            an error or a note, see below
//
// basePin is the pin in the base revision, and headPin the same content, placed in the head.
func checkRemovedPin(ctx context.Context, headPin, basePin *loadedPin) (model.Result, error) {
	const removeSeparately = "remove the RenderPin in a separate change"

	baseOutput := basePin.renderAsBase(ctx)
	base := baseOutput.Side
	if base == nil || !headPin.hasOutput() {
		return model.Result{}, nil
	}

	reader := headPin.Reader
	reader.removedPin = &basePin.PinFile // values files that were deleted with the pin come from the base
	head, err := reader.PinnedSide(ctx, headPin.Name, headPin.Pin)
	if err != nil {
		err = fmt.Errorf("the change removes the pin in %s, whose output cannot be compared (%w)", headPin.Name, err)
		// A change must not hide new output by removing the pin and making its cases unreadable.
		if baseOutput.origin == renderedFromCommit && !headPin.versionDiffersFrom(ctx, base) {
			return model.Result{}, fmt.Errorf("%w: %s", err, removeSeparately)
		}
		return NotCompared(nil, err.Error(), removeSeparately), nil
	}

	c := &render.Comparison{Head: head, Base: base, Chart: headPin.Spec.Chart != nil, Where: basePin.Place()}
	if c.HeadAgainst(base).Digests.Fingerprint == base.Digests.Fingerprint {
		return model.Result{}, nil
	}
	return model.Run(render.Rules(), c), nil
}

func (p *loadedPin) versionDiffersFrom(ctx context.Context, base *render.Side) bool {
	version, err := p.Reader.Version(ctx, filepath.Dir(p.Name), p.Name, p.Spec.VersionFrom)
	return err == nil && version.Text() != base.Version.Text()
}

// hasOutput reports whether the work tree has the chart of a pin, or any of its renders.
func (p *loadedPin) hasOutput() bool {
	return slices.ContainsFunc(p.outputPaths(p.Name), func(name string) bool {
		matches, _ := doublestar.FilepathGlob(name) // a bad pattern matches nothing
		return len(matches) > 0
	})
}

// outputPaths returns the paths of the pin's chart or renders, given the path of its file.
func (p *loadedPin) outputPaths(file string) []string {
	names := lists.FlatMap(p.Spec.Cases, func(c render.PinCase) []string { return c.Renders })
	if p.Spec.Chart != nil {
		names = append(names, filepath.Join(p.Spec.Chart.Path, "Chart.yaml"))
	}
	return lists.Map(names, func(name string) string { return filepath.Join(filepath.Dir(file), name) })
}
