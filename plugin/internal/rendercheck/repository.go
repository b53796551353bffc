package rendercheck

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Evidence is the ID of the not-evaluated notes about what could not be compared.
const Evidence = "render-check"

// Result is the result of checking that rendered output changes only with its render version.
type Result struct {
	model.Result
	// Subjects counts the RenderPins and the objects with a render version on either side, changed or not.
	Subjects int
}

// Add merges another result.
func (r *Result) Add(more Result) {
	r.Merge(more.Result)
	r.Subjects += more.Subjects
}

// NotCompared returns a not-evaluated note that a change without a new version may go unnoticed.
func NotCompared(object *model.ObjectRef, because, how string) model.Result {
	return model.Result{NotEvaluated: []model.NotEvaluated{{ID: Evidence, Rules: []string{"render/missing-bump"}, Object: object, Because: because, How: how}}}
}

var pinKind = regexp.MustCompile(`(?m)^kind: *["']?` + render.PinKind + `\b`)

// HoldsPin reports whether a file of a tree has a RenderPin, even a damaged one.
func HoldsPin(tree *revision.Tree, name string) bool {
	if !discover.IsManifest(name) {
		return false
	}
	text, err := tree.ReadFile(name)
	if err != nil || !bytes.Contains(text, []byte(render.PinKind)) {
		return false
	}
	docs, err := source.ParseDocuments(name, text, source.Limits{})
	if err != nil {
		return pinKind.Match(text)
	}
	return slices.ContainsFunc(docs, func(d source.Document) bool { return render.IsPin(d.Value) })
}

// Checkout is the repository on one side of a change, with its pins: the RenderPin files that store the
// fingerprint of rendered output.
type Checkout struct {
	Pins []PinFile
	// Place returns the file that a pin at path would be on this side. It is nil if there is no such
	// side.
	Place func(path string) PinFile
}

// Pins checks, for each pin, that its output changes only together with its render version. A pin that
// the change removes, or points at another chart, is still checked.
func Pins(ctx context.Context, head, base Checkout) (Result, error) {
	basePinsWithoutSuccessor, damaged := loadBasePins(ctx, base.Pins)

	var out Result
	var chartChanged []*loadedPin
	for _, file := range head.Pins {
		pin, err := file.Reader.Pin(ctx, file.Name)
		if err != nil && file.isForKRMFunction(ctx) {
			out.Merge(NotCompared(nil, file.Name+" pins the output of a kustomize build, which only the KRM function can check", "run the KRM function in that build, or exclude the file with --ignore"))
			continue
		} else if err != nil {
			return out, err
		}

		headPin := &loadedPin{file, pin}
		basePin := findBasePin(headPin, basePinsWithoutSuccessor, head.Pins)
		basePinsWithoutSuccessor = slices.DeleteFunc(basePinsWithoutSuccessor, func(p *loadedPin) bool { return p == basePin })
		if basePin != nil && headPin.namesOtherChartThan(basePin) {
			chartChanged = append(chartChanged, basePin)
		}

		baseOutput := base.outputFor(ctx, headPin, basePin)
		if fault := damaged[file.Path]; fault != nil && baseOutput.Side == nil {
			baseOutput.Unavailable = fault
		}

		result, err := checkPin(ctx, headPin, baseOutput)
		if err != nil {
			return out, fmt.Errorf("%s: %w", file.Name, err)
		}
		out.Merge(result)
	}

	out.Subjects = len(head.Pins) + len(basePinsWithoutSuccessor)
	for _, removed := range slices.Concat(basePinsWithoutSuccessor, chartChanged) {
		result, err := checkRemovedPin(ctx, &loadedPin{head.Place(removed.Path), removed.Pin}, removed)
		if err != nil {
			return out, err
		}
		out.Merge(result)
	}
	return out, ctx.Err()
}

// loadBasePins returns the readable pins, and the errors of the others by path. Those do not end the run,
// because a change that repairs a pin must be able to pass.
func loadBasePins(ctx context.Context, files []PinFile) (pins []*loadedPin, damaged map[string]error) {
	damaged = map[string]error{}
	for _, file := range files {
		pin, err := file.Reader.Pin(ctx, file.Name)
		if err != nil {
			damaged[file.Path] = err
			continue
		}
		pins = append(pins, &loadedPin{file, pin})
	}
	return pins, damaged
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

// isForKRMFunction reports whether a pin is meant for the KRM function: it names no renders, or shares its
// file with other manifests.
func (f PinFile) isForKRMFunction(ctx context.Context) bool {
	text, _ := f.Reader.readFile(ctx, f.Name) // an unreadable file fails both tests below
	if _, err := render.ParseItemsPin(f.Name, text); err == nil {
		return true
	}
	docs, _ := source.ParseDocuments(f.Name, text, source.Limits{})
	return slices.ContainsFunc(docs, func(d source.Document) bool { return !render.IsPin(d.Value) })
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

func checkPin(ctx context.Context, headPin *loadedPin, base Base) (model.Result, error) {
	head, err := headPin.Reader.PinnedSide(ctx, headPin.Name, headPin.Pin)

	// Output that a build generates is missing from every checkout. That is an error only if the base
	// had the output.
	notBuilt := isAny(err, fs.ErrNotExist, helm.ErrNotVendored, errNotPlain)
	if notBuilt && base.origin != renderedFromCommit {
		return NotCompared(nil, fmt.Sprintf("the output that %s pins is unavailable (%v)", headPin.Name, err), "commit the rendered output, or render it before this check runs"), nil
	}
	if err != nil {
		return model.Result{}, err
	}

	c := AgainstPin(headPin.Name, headPin.Pin, head)
	c.Base = base.Side
	out := model.Run(render.Rules(), c)
	if base.Side == nil && base.Unavailable != nil {
		out.Merge(NotCompared(nil, fmt.Sprintf("the base has neither a usable pin nor a render to compare the output of %s with (%v)", headPin.Name, base.Unavailable),
			"raise the version if the change alters the output"))
	}
	return out, nil
}

// checkRemovedPin accepts the removal of a pin if its output is removed too, or stays the same. headPin
// is the removed pin, placed in the head.
func checkRemovedPin(ctx context.Context, headPin, basePin *loadedPin) (model.Result, error) {
	const removeSeparately = "remove the RenderPin in a separate change"

	baseOutput := basePin.renderAsBase(ctx)
	base := baseOutput.Side
	if base == nil || !headPin.hasOutput() {
		return model.Result{}, nil
	}

	reader := headPin.Reader
	reader.removedPin = &basePin.PinFile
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

// outputPaths returns the paths of the pin's chart or renders, given the path of its file.
func (p *loadedPin) outputPaths(file string) []string {
	names := lists.FlatMap(p.Spec.Cases, func(c render.PinCase) []string { return c.Renders })
	if p.Spec.Chart != nil {
		names = append(names, filepath.Join(p.Spec.Chart.Path, "Chart.yaml"))
	}
	return lists.Map(names, func(name string) string { return filepath.Join(filepath.Dir(file), name) })
}

func (p *loadedPin) namesOtherChartThan(before *loadedPin) bool {
	if p.Spec.Chart == nil || before.Spec.Chart == nil {
		return false
	}
	return !slices.Equal(p.outputPaths(p.Path), before.outputPaths(before.Path))
}

// hasOutput reports whether the work tree has the chart of a pin, or any of its renders.
func (p *loadedPin) hasOutput() bool {
	return slices.ContainsFunc(p.outputPaths(p.Name), func(name string) bool {
		matches, _ := doublestar.FilepathGlob(name) // a bad pattern matches nothing
		return len(matches) > 0
	})
}
