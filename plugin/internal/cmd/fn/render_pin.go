package fn

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/go-openapi/jsonpointer"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// compareWithPin checks the items against a RenderPin, which stores the version and the digests of an
// earlier build. Other digests under the same version are a missing version bump.
//
// A pin has a case for each set of inputs, such as a values file. A function sees only one build.
func (c *invocation) compareWithPin(ctx context.Context, pin *render.Pin, name string, base []*model.Object) (model.Result, error) {
	if len(pin.Spec.Cases) != 1 {
		return model.Result{}, fmt.Errorf("%s: the items of a function are one render: the pin must have one case, not %d", name, len(pin.Spec.Cases))
	}
	version, versionErr := readVersion(ctx, pin, name) // The rules report an unreadable version.
	items := lists.Map(c.built.items, func(item builtItem) model.Value { return item.Value })
	comparison := &render.Comparison{
		Head: render.NewSide(version, versionErr, pinnedOutput(pin, items)), Pinned: pin.Pinned, HasPin: true,
		PinCommand: "`kubectl rollout-pin render-version pin` over the built stream",
	}
	if comparison.Verdict() == render.MissingBump {
		comparison.Base = baseMatchingPin(pin, base)
	}
	return model.Run(render.Rules(), comparison), nil
}

// findRenderPin returns the pin that the functionConfig names or contains, or else the first among the
// items, or nil. name identifies it in errors.
func (o *fnOptions) findRenderPin(ctx context.Context, call *invocation) (pin *render.Pin, name string, err error) {
	switch setting := call.settings.RenderPin; {
	case setting == nil:
		i := slices.IndexFunc(call.inputItems, render.IsPin)
		if i < 0 {
			return nil, "", nil
		}
		item := call.inputItems[i]
		name = "RenderPin " + item.Get("metadata", "name").Text()
		pin, err = parseInlinePin(name, item.Node())
	case setting.Kind == yaml.ScalarNode: // renderPin: FILE
		name = setting.Value
		pin, err = readPinFile(ctx, name)
	default:
		name = call.originOf("renderPin")
		pin, err = parseInlinePin(name, setting)
	}
	return pin, name, err
}

func readPinFile(ctx context.Context, file string) (*render.Pin, error) {
	text, err := source.ReadFile(ctx, "", file)
	if err != nil {
		return nil, err
	}
	return rendercheck.ParsePin(file, text)
}

func parseInlinePin(name string, node *yaml.Node) (*render.Pin, error) {
	text, err := yaml.Marshal(node)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return render.ParseItemsPin(name, text)
}

// readVersion reads the version from the file that a pin names, relative to the file that holds the pin.
// Earlier releases looked in the working directory, so that remains the fallback.
func readVersion(ctx context.Context, pin *render.Pin, pinFile string) (render.Version, error) {
	var reader rendercheck.Reader
	version, err := reader.Version(ctx, filepath.Dir(pinFile), pinFile, pin.Spec.VersionFrom)
	if errors.Is(err, fs.ErrNotExist) {
		return reader.Version(ctx, ".", pinFile, pin.Spec.VersionFrom)
	}
	return version, err
}

// baseMatchingPin returns the objects of spec.base if they are the very build that was pinned, or else nil.
// With them a finding can show which fields changed, which the pin's digests cannot.
func baseMatchingPin(pin *render.Pin, objects []*model.Object) *render.Side {
	values := lists.Map(objects, func(o *model.Object) model.Value { return o.Value })
	pinnedVersion := pin.Pinned.Side().Version
	base := render.NewSide(pinnedVersion, nil, pinnedOutput(pin, values))
	if base.Digests.Fingerprint != pin.Pinned.Fingerprint {
		return nil
	}
	return base
}

// pinnedOutput converts a build, without the RenderPin itself, to the form that the pin fingerprints.
func pinnedOutput(pin *render.Pin, build []model.Value) []render.Output {
	docs := lists.FilterMap(build, func(v model.Value) (render.Document, bool) { return render.Document{Root: v}, !render.IsPin(v) })
	opts := pin.Options()
	opts.Ignore = slices.Concat(orchestratorFields, opts.Ignore)

	output := render.Case{Name: pin.Spec.Cases[0].Name, Renders: []render.Render{docs}}.Merge(opts)
	output.Single = false // Suppress the warning that asks for a second render: a function gets only one.
	return []render.Output{output}
}

// orchestratorFields match the annotations of kustomize, kpt and this function, which are ignored.
var orchestratorFields = render.Globs(append(lists.Map(orchestratorPrefixes, func(prefix string) string {
	return "/metadata/annotations/" + jsonpointer.Escape(prefix) + "*"
}), "/metadata/annotations/rollout-pin.dev~1checked"))
