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

// Evidence is the id under which a gate lists what it could not compare.
const Evidence = "render-check"

// Result is that of the render check. What it could not read is in NotEvaluated.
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

// NotCompared says that a missing bump may go unnoticed.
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

// Checkout is one side of a change.
type Checkout struct {
	Pins []PinFile
	// Place gives the file that a pin would have. It is nil if there is no such side.
	Place func(path string) PinFile
}

// Pins judges the pins of a change, as render-version check does. A pin that the change removes,
// or points at another chart, still counts.
func Pins(ctx context.Context, head, base Checkout) (Result, error) {
	var unpaired []*loadedPin
	damaged := map[string]error{}
	for _, file := range base.Pins {
		pin, err := file.Reader.Pin(ctx, file.Name)
		if err != nil {
			damaged[file.Path] = err // a change that repairs a pin must be able to pass
			continue
		}
		unpaired = append(unpaired, &loadedPin{file, pin})
	}

	var out Result
	var redirected []*loadedPin
	for _, file := range head.Pins {
		pin, err := file.Reader.Pin(ctx, file.Name)
		if err != nil && file.isForFunction(ctx) {
			out.Merge(NotCompared(nil, file.Name+" pins the items of the KRM function", "run the function in that build, or exclude the file with --ignore"))
			continue
		} else if err != nil {
			return out, err
		}

		now := &loadedPin{file, pin}
		before := predecessor(now, unpaired, head.Pins)
		unpaired = slices.DeleteFunc(unpaired, func(p *loadedPin) bool { return p == before })
		if before != nil && now.leavesChartOf(before) {
			redirected = append(redirected, before)
		}

		var earlier Base
		if before != nil {
			earlier = ReadBase(ctx, file, pin, before.PinFile, before.Pin)
		} else if base.Place != nil {
			earlier = ReadBase(ctx, file, pin, base.Place(file.Path), nil)
		}
		if fault := damaged[file.Path]; fault != nil && earlier.Side == nil {
			earlier.Unavailable = fault
		}

		result, err := judgePin(ctx, now, earlier)
		if err != nil {
			return out, fmt.Errorf("%s: %w", file.Name, err)
		}
		out.Merge(result)
	}

	out.Subjects = len(head.Pins) + len(unpaired)
	for _, removed := range slices.Concat(unpaired, redirected) {
		result, err := judgeRemovedPin(ctx, &loadedPin{head.Place(removed.Path), removed.Pin}, removed)
		if err != nil {
			return out, err
		}
		out.Merge(result)
	}
	return out, ctx.Err()
}

// isForFunction reports whether a pin names no renders, or stands among other manifests.
func (f PinFile) isForFunction(ctx context.Context) bool {
	text, _ := f.Reader.readFile(ctx, f.Name) // without a text, neither is true
	if _, err := render.ParseItemsPin(f.Name, text); err == nil {
		return true
	}
	docs, _ := source.ParseDocuments(f.Name, text, source.Limits{})
	return slices.ContainsFunc(docs, func(d source.Document) bool { return !render.IsPin(d.Value) })
}

// predecessor finds the pin of the base in the same file, or else the only one of that name
// whose file is gone. It is nil for a new pin.
func predecessor(now *loadedPin, base []*loadedPin, head []PinFile) *loadedPin {
	var moved []*loadedPin
	for _, before := range base {
		if before.Path == now.Path {
			return before
		}
		stays := slices.ContainsFunc(head, func(f PinFile) bool { return f.Path == before.Path })
		if !stays && before.Metadata.Name == now.Metadata.Name {
			moved = append(moved, before)
		}
	}
	if len(moved) != 1 {
		return nil
	}
	return moved[0]
}

func judgePin(ctx context.Context, now *loadedPin, base Base) (model.Result, error) {
	head, err := now.Reader.PinnedSide(ctx, now.Name, now.Pin)

	// Output that a build writes is missing from any checkout. Output that the base had must not go.
	notBuilt := isAny(err, fs.ErrNotExist, helm.ErrNotVendored, errNotPlain)
	if notBuilt && !base.committed {
		return NotCompared(nil, fmt.Sprintf("the output that %s pins is unavailable (%v)", now.Name, err), "commit it, or build it before this check"), nil
	}
	if err != nil {
		return model.Result{}, err
	}

	c := AgainstPin(now.Name, now.Pin, head)
	c.Base = base.Side
	out := model.Run(render.Rules(), c)
	if base.Side == nil && base.Unavailable != nil {
		out.Merge(NotCompared(nil, fmt.Sprintf("the base has neither a usable pin nor a render to compare the output of %s with (%v)", now.Name, base.Unavailable),
			"raise the version if the change alters the output"))
	}
	return out, nil
}

// judgeRemovedPin passes a pin that goes with its output, or while the output stays the same.
func judgeRemovedPin(ctx context.Context, now, before *loadedPin) (model.Result, error) {
	const separately = "remove the pin in a change of its own"

	earlier := before.asBase(ctx)
	base := earlier.Side
	if base == nil || !now.hasOutput() {
		return model.Result{}, nil
	}

	reader := now.Reader
	reader.formerPin = &before.PinFile
	head, err := reader.PinnedSide(ctx, now.Name, now.Pin)
	if err != nil {
		err = fmt.Errorf("the change removes the pin in %s, whose output cannot be compared (%w)", now.Name, err)
		if earlier.committed && !now.hasOtherVersion(ctx, base) {
			return model.Result{}, fmt.Errorf("%w: %s", err, separately)
		}
		return NotCompared(nil, err.Error(), separately), nil
	}

	c := &render.Comparison{Head: head, Base: base, Chart: now.Spec.Chart != nil, Where: before.Place()}
	if c.HeadAgainst(base).Digests.Fingerprint == base.Digests.Fingerprint {
		return model.Result{}, nil
	}
	return model.Run(render.Rules(), c), nil
}

func (p *loadedPin) hasOtherVersion(ctx context.Context, base *render.Side) bool {
	version, err := p.Reader.Version(ctx, filepath.Dir(p.Name), p.Name, p.Spec.VersionFrom)
	return err == nil && version.Text() != base.Version.Text()
}

// outputs names the chart or the renders of a pin that lies in the given file.
func (p *loadedPin) outputs(file string) []string {
	names := lists.Concat(p.Spec.Cases, func(c render.PinCase) []string { return c.Renders })
	if p.Spec.Chart != nil {
		names = append(names, filepath.Join(p.Spec.Chart.Path, "Chart.yaml"))
	}
	return lists.Map(names, func(name string) string { return filepath.Join(filepath.Dir(file), name) })
}

// leavesChartOf reports whether a pin names another chart than its predecessor.
func (p *loadedPin) leavesChartOf(before *loadedPin) bool {
	if p.Spec.Chart == nil || before.Spec.Chart == nil {
		return false
	}
	return !slices.Equal(p.outputs(p.Path), before.outputs(before.Path))
}

// hasOutput reports whether the work tree has the chart of a pin, or any of its renders.
func (p *loadedPin) hasOutput() bool {
	return slices.ContainsFunc(p.outputs(p.Name), func(name string) bool {
		matches, _ := doublestar.FilepathGlob(name) // a bad pattern matches nothing
		return len(matches) > 0
	})
}
