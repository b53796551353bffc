package fn

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/go-openapi/jsonpointer"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// orchestratorFields match the annotations of kustomize, kpt and this function, which are ignored.
var orchestratorFields = render.Globs(append(lists.Map(orchestratorPrefixes, func(prefix string) string {
	return "/metadata/annotations/" + jsonpointer.Escape(prefix) + "*"
}), "/metadata/annotations/rollout-pin.dev~1checked"))

var noRenderPin = model.NotEvaluated{
	ID:      "base",
	Rules:   []string{"render/missing-bump"},
	Because: "there is no RenderPin to compare the items with",
	How:     "give spec.renderPin in the functionConfig, or a RenderPin among the items",
}

// checkRenderVersions reports rendered output that changed without a bump of its version, in two ways.
// It compares all items with a RenderPin (a stored version and fingerprint), and each item that has a
// version annotation with its counterpart in the base (the previous build).
func (o *fnOptions) checkRenderVersions(ctx context.Context, req *checkrun.Request, call *invocation) (groupResult, error) {
	pin, name, err := o.findRenderPin(ctx, call)
	if err != nil {
		return groupResult{}, err
	}
	readBaseOnce := sync.OnceValues(func() ([]*model.Object, error) { return call.baseObjects(ctx) })
	versions, err := call.compareVersions(ctx, readBaseOnce, req.Input.Files.Namespace)
	if err != nil {
		return groupResult{}, err
	}

	entry := coverage.Entry{Check: coverage.RenderVersions, IfNoSubject: noRenderPin}
	switch {
	case pin != nil:
		versions.Subjects++       // Subjects counts the pins and the versioned items.
		base, _ := readBaseOnce() // After an error the base is empty, so it will not match the pin.
		if err := call.compareWithPin(ctx, pin, name, base, &versions.Result); err != nil {
			return groupResult{}, err
		}
	case versions.Subjects > 0 && !call.hasBase():
		versions.Merge(renderNotCompared(nil, "the function has no base to compare the annotation "+render.DefaultVersionKey+" with", checkrun.GiveBase))
		versions.Subjects = 0
	case !call.isGroupListed("render"):
		entry.Result.NotNeeded = true // The user did not ask for this group, so it may have nothing to check.
	}
	entry.Result.Examined = versions.Subjects
	entry.Result.Gaps = coverage.NewGaps(coverage.Subject, versions.NotEvaluated...)

	doc := &report.Render{}
	doc.Name = "fn"
	doc.Result.Findings = versions.Findings
	if len(doc.Result.Findings) == 0 {
		return groupResult{found: doc.Result, coverage: entry}, nil
	}
	items := source.Memory(lists.Map(call.builtItems, builtItem.Node), req.Input.Files.Namespace, nil)
	err = req.Suppressions.Apply(doc, suppression.RunInputs{Clock: req.Now, Snapshots: []*model.Snapshot{items}})
	return groupResult{found: doc.Result, coverage: entry}, err
}

// isGroupListed reports whether the functionConfig names a group of checks explicitly.
func (c *invocation) isGroupListed(group string) bool {
	return slices.Contains(c.settings.Checks, group)
}

// renderNotCompared returns a note that a comparison was impossible. object is nil if it concerns all.
func renderNotCompared(object *model.ObjectRef, because, how string) model.Result {
	return model.Result{NotEvaluated: []model.NotEvaluated{{ID: "base", Rules: []string{"render/missing-bump"}, Object: object, Because: because, How: how}}}
}

// compareVersions compares the items that have a render version with the base.
func (c *invocation) compareVersions(ctx context.Context, readBase func() ([]*model.Object, error), namespace string) (rendercheck.Result, error) {
	var out rendercheck.Result
	versioned := slices.ContainsFunc(c.inputItems, rendercheck.HasVersion)
	base, err := readBase()
	switch {
	case err != nil && versioned:
		return out, err
	case err != nil && c.isGroupListed("render"):
		// The base may be a chart or the like, which the other groups accept. Add a note instead of failing.
		out.Merge(renderNotCompared(nil, "the base is not plain manifests, so the removal of a render version would go unnoticed", "give the previous build as the base"))
	}
	if !versioned && !slices.ContainsFunc(base, hasVersion) {
		return out, nil
	}

	head, err := readObjects(ctx, []string{"-"}, c.builtListYAML)
	if err != nil {
		return out, err
	}
	alignNamespaces(base, head, cmp.Or(namespace, "default"))
	if !c.isGroupListed("render") {
		base = withoutLiveObjects(base, &out.Result)
	}

	bases := byOccurrence(base)
	heads := byOccurrence(head)
	for n := range len(heads) {
		found, err := checkrun.CheckVersions(heads[n], bases[n])
		if err != nil {
			return out, err
		}
		out.Add(found)
	}
	return out, nil
}

func hasVersion(o *model.Object) bool { return rendercheck.HasVersion(o.Value) }

// alignNamespaces makes base objects write or omit the default namespace as their head (new) versions
// do, so that they match. Head stays unchanged, as stored baselines depend on it.
func alignNamespaces(base, head []*model.Object, namespace string) {
	resolved := func(o *model.Object) model.Reference {
		ref := o.Reference()
		ref.Namespace = cmp.Or(ref.Namespace, namespace)
		return ref
	}

	namespaceInHead := map[model.Reference]string{}
	for _, o := range head {
		namespaceInHead[resolved(o)] = o.Namespace
	}
	for _, o := range base {
		if spelling, found := namespaceInHead[resolved(o)]; found {
			o.Namespace = spelling
		}
	}
}

// withoutLiveObjects drops versioned objects from a cluster, whose defaults would look like changes.
func withoutLiveObjects(base []*model.Object, out *model.Result) []*model.Object {
	var rendered []*model.Object
	for _, o := range base {
		if hasVersion(o) && model.IsExport(o) {
			out.Merge(renderNotCompared(o.Ref(), "the object has a render version, but its base comes from a cluster and not from rendered manifests",
				"give the previous build as the base, or list render under checks to compare anyway"))
			continue
		}
		rendered = append(rendered, o)
	}
	return rendered
}

// byOccurrence puts the nth object of each name under key n. A kpt package may repeat a name.
func byOccurrence(objects []*model.Object) map[int][]*model.Object {
	out := map[int][]*model.Object{}
	seen := map[model.Reference]int{}
	for _, o := range objects {
		n := seen[o.Reference()]
		seen[o.Reference()]++
		out[n] = append(out[n], o)
	}
	return out
}

func (c *invocation) baseObjects(ctx context.Context) ([]*model.Object, error) {
	names, stdin, err := c.baseInput()
	if err != nil || len(names) == 0 {
		return nil, err
	}
	return readObjects(ctx, names, stdin)
}

// readObjects reads objects of any kind, and unpacks Lists. The objects get no origin.
func readObjects(ctx context.Context, names []string, stdin []byte) ([]*model.Object, error) {
	docs, err := source.Documents(ctx, source.Options{Filenames: names, Recursive: true, Stdin: bytes.NewReader(stdin)})
	if err != nil {
		return nil, err
	}
	var out []*model.Object
	for _, d := range docs {
		values := []model.Value{d.Value}
		if strings.HasSuffix(d.Get("kind").Text(), "List") {
			values = d.Get("items").Items()
		}
		for _, v := range values {
			out = append(out, model.ObjectOf(v.Alone(), model.Origin{})) // Alone makes field paths start at v.
		}
	}
	return out, nil
}

// compareWithPin adds to out the findings about the built items (Head) against the pin's stored state.
func (c *invocation) compareWithPin(ctx context.Context, pin *render.Pin, name string, base []*model.Object, out *model.Result) error {
	if len(pin.Spec.Cases) != 1 {
		return fmt.Errorf("%s: the items of a function are one render: the pin must have one case, not %d", name, len(pin.Spec.Cases))
	}
	version, err := readVersion(ctx, pin, name)
	items := lists.Map(c.builtItems, func(item builtItem) model.Value { return item.Value })
	comparison := &render.Comparison{
		Head: render.NewSide(version, err, pinnedOutput(pin, items)), Pinned: pin.Pinned, HasPin: true,
		PinCommand: "`kubectl rollout-pin render-version pin` over the built stream",
	}
	if comparison.Verdict() == render.MissingBump {
		comparison.Base = baseMatchingPin(pin, base)
	}
	out.Merge(model.Run(render.Rules(), comparison))
	return nil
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

// baseMatchingPin returns the base if it matches the pin, or else nil. Unlike the pin's digests, the
// base can show which fields changed.
func baseMatchingPin(pin *render.Pin, objects []*model.Object) *render.Side {
	values := lists.Map(objects, func(o *model.Object) model.Value { return o.Value })
	base := render.NewSide(pin.Pinned.Side().Version, nil, pinnedOutput(pin, values))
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

// findRenderPin returns the pin that the functionConfig names or contains, or else the last among the
// items, or nil. name identifies it in errors.
func (o *fnOptions) findRenderPin(ctx context.Context, call *invocation) (pin *render.Pin, name string, err error) {
	node := call.settings.RenderPin
	if node != nil && node.Kind == yaml.ScalarNode {
		text, err := source.ReadFile(ctx, "", node.Value)
		if err != nil {
			return nil, "", err
		}
		pin, err := rendercheck.ParsePin(node.Value, text)
		return pin, node.Value, err
	}
	name = call.originOf("renderPin")
	for _, item := range call.inputItems {
		if node == nil && render.IsPin(item) {
			node, name = item.Node(), "RenderPin "+item.Get("metadata", "name").Text()
		}
	}
	if node == nil {
		return nil, "", nil
	}
	text, err := yaml.Marshal(node)
	if err != nil {
		return nil, "", fmt.Errorf("%s: %w", name, err)
	}
	pin, err = render.ParseItemsPin(name, text)
	return pin, name, err
}
