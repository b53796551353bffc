package rendercheck

import (
	"context"
	"fmt"
	"io/fs"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Checkout is the repository before (base) or after (head) a change.
type Checkout struct {
	// Pins are its RenderPin files.
	Pins []PinFile
	// Place returns a PinFile for any path, so that a pin of the other revision can be rendered from the
	// files of this one. It is nil if there is no base revision.
	Place func(path string) PinFile
}

// Pins checks all RenderPin files of a repository. Each names a chart or rendered files, and where their version
// is declared. If the output differs between base and head, the version must have been raised.
//
// A change cannot escape by deleting a pin, or by pointing it at another chart: the old pin is then checked too.
func Pins(ctx context.Context, head, base Checkout) (Result, error) {
	// A pin from Linux must also match while check tries the line endings on disk for an old approval.
	ctx = revision.WithCommittedLineEnds(ctx)
	unmatchedBasePins, basePinErrors := loadBasePins(ctx, base.Pins)

	var out Result
	var redirectedBasePins []*loadedPin // the change points these at another chart
	for _, file := range head.Pins {
		pin, err := file.Reader.Pin(ctx, file.Name)
		if err != nil && file.isForKRMFunction(ctx) {
			out.Merge(NotCompared(nil, file.Name+" pins the output of a kustomize build, which only the KRM function can check", "run the KRM function in that build, or exclude the file with --ignore"))
			continue
		} else if err != nil {
			return out, err
		}

		headPin := &loadedPin{file, pin}
		basePin := findBasePin(headPin, unmatchedBasePins, head.Pins)
		unmatchedBasePins = slices.DeleteFunc(unmatchedBasePins, func(p *loadedPin) bool { return p == basePin })
		if basePin != nil && headPin.namesOtherChartThan(basePin) {
			redirectedBasePins = append(redirectedBasePins, basePin)
		}

		baseOutput := base.outputFor(ctx, headPin, basePin)
		if unreadable := basePinErrors[file.Path]; unreadable != nil && !baseOutput.hasOutput() {
			baseOutput.Unavailable = unreadable
		}

		result, err := checkPin(ctx, headPin, baseOutput)
		if err != nil {
			return out, fmt.Errorf("%s: %w", file.Name, err)
		}
		out.Merge(result)
	}

	// The base pins that no head pin has matched are those that the change deletes.
	out.Subjects = len(head.Pins) + len(unmatchedBasePins)
	for _, removed := range slices.Concat(unmatchedBasePins, redirectedBasePins) {
		asIfStillInHead := &loadedPin{head.Place(removed.Path), removed.Pin}
		result, err := checkRemovedPin(ctx, asIfStillInHead, removed)
		if err != nil {
			return out, err
		}
		out.Merge(result)
	}
	return out, ctx.Err()
}

// loadBasePins returns the readable pins, and the errors of the others by path. Those do not end the run,
// because a change that repairs a pin must be able to pass.
func loadBasePins(ctx context.Context, files []PinFile) (pins []*loadedPin, basePinErrors map[string]error) {
	basePinErrors = map[string]error{}
	for _, file := range files {
		pin, err := file.Reader.Pin(ctx, file.Name)
		if err != nil {
			basePinErrors[file.Path] = err
			continue
		}
		pins = append(pins, &loadedPin{file, pin})
	}
	return pins, basePinErrors
}

// outputFor renders the output of the base, c, with which headPin is compared. basePin is nil for a new pin.
func (c Checkout) outputFor(ctx context.Context, headPin, basePin *loadedPin) Base {
	switch {
	case basePin != nil:
		return ReadBase(ctx, headPin.PinFile, headPin.Pin, basePin.PinFile, basePin.Pin)
	case c.Place != nil:
		return ReadBase(ctx, headPin.PinFile, headPin.Pin, c.Place(headPin.Path), nil)
	}
	return Base{}
}

// findBasePin finds the pin of the base in the same file, or else the only one of that name
// whose file is gone. It is nil for a new pin.
func findBasePin(headPin *loadedPin, base []*loadedPin, head []PinFile) *loadedPin {
	var moved []*loadedPin
	for _, basePin := range base {
		if basePin.Path == headPin.Path {
			return basePin
		}
		stays := slices.ContainsFunc(head, func(f PinFile) bool { return f.Path == basePin.Path })
		if !stays && basePin.Metadata.Name == headPin.Metadata.Name {
			moved = append(moved, basePin)
		}
	}
	if len(moved) != 1 {
		return nil
	}
	return moved[0]
}

// checkPin renders the output of a pin, and compares it with the fingerprint that the pin stores and with the
// output of the base.
func checkPin(ctx context.Context, headPin *loadedPin, base Base) (model.Result, error) {
	headOutput, err := headPin.Reader.PinnedSide(ctx, headPin.Name, headPin.Pin)

	// Output that a build generates is missing from every checkout. That is an error only if the base
	// had the output.
	notBuilt := isAny(err, fs.ErrNotExist, helm.ErrNotVendored, errNotPlain)
	wasCommitted := base.origin == renderedFromCommit
	if notBuilt && !wasCommitted {
		return NotCompared(nil, fmt.Sprintf("the output that %s pins is unavailable (%v)", headPin.Name, err), "commit the rendered output, or render it before this check runs"), nil
	}
	if err != nil {
		return model.Result{}, err
	}

	comparison := AgainstPin(headPin.Name, headPin.Pin, headOutput)
	comparison.Base = base.Side
	headPin.Reader.AcceptLineEndsOnDisk(ctx, headPin.Name, headPin.Pin, comparison)
	out := model.Run(render.Rules(), comparison)
	if !base.hasOutput() && base.Unavailable != nil {
		out.Merge(NotCompared(nil, fmt.Sprintf("the base has neither a usable pin nor a render to compare the output of %s with (%v)", headPin.Name, base.Unavailable),
			"raise the version if the change alters the output"))
	}
	return out, nil
}

// hasOutput reports whether the base's output is known, from a render or from the digests in its pin.
func (b Base) hasOutput() bool { return b.Side != nil }

func (p *loadedPin) namesOtherChartThan(before *loadedPin) bool {
	if p.Spec.Chart == nil || before.Spec.Chart == nil {
		return false
	}
	return !slices.Equal(p.outputPaths(p.Path), before.outputPaths(before.Path))
}
