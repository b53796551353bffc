package fn

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/renderversion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

var noRenderPin = model.NotEvaluated{
	ID:      "base",
	Rules:   []string{"render/missing-bump"},
	Because: "there is no RenderPin to compare the items with",
	How:     "give spec.renderPin in the functionConfig, or a RenderPin among the items",
}

// checkRenderVersions reports items that changed although their version was not raised. Some charts and
// operators replace machines only for a new version, so such a change would never reach the machines.
// Users record the version in either or both of two ways:
//
//   - An annotation on an item, which is compared with the same object in spec.base, the previous build.
//   - A RenderPin, which stores one version and the digests of the whole build.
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

	// The coverage entry counts what was compared, so that comparing nothing is not taken for a pass.
	entry := coverage.Entry{Check: coverage.RenderVersions, IfNoSubject: noRenderPin}
	annotatedItems := versions.Subjects
	switch {
	case pin != nil:
		base, _ := readBaseOnce() // The base only adds detail to the findings about a pin.
		found, err := call.compareWithPin(ctx, pin, name, base)
		if err != nil {
			return groupResult{}, err
		}
		versions.Merge(found)
		entry.Result.Examined = annotatedItems + 1 // the pin counts as one
	case annotatedItems > 0 && !call.hasBase():
		versions.Merge(renderNotCompared(nil, "the function has no base to compare the annotation "+render.DefaultVersionKey+" with", checkrun.GiveBase))
	default:
		entry.Result.Examined = annotatedItems
		entry.Result.NotNeeded = !call.asksForRenderCheck() // By default, a build without versions is no problem.
	}
	entry.Result.Gaps = coverage.NewGaps(coverage.Subject, versions.NotEvaluated...)

	found, err := call.suppressRenderFindings(req, versions.Findings)
	return groupResult{found: found, coverage: entry}, err
}

// suppressRenderFindings applies the user's suppressions, which work on a report, to the findings.
func (c *invocation) suppressRenderFindings(req *checkrun.Request, findings []model.Finding) (model.Result, error) {
	doc := &renderversion.Render{}
	doc.Name = "fn"
	doc.Result.Findings = findings
	if len(findings) == 0 {
		return doc.Result, nil
	}
	items := source.Memory(lists.Map(c.built.items, builtItem.Node), req.Input.Files.Namespace)
	err := req.Suppressions.Apply(doc, suppression.RunInputs{Clock: req.Now, Snapshots: []*model.Snapshot{items}})
	return doc.Result, err
}

// asksForRenderCheck reports whether the functionConfig lists render under checks. Otherwise this check runs
// only by default, and skips what it cannot compare reliably.
func (c *invocation) asksForRenderCheck() bool { return c.isGroupListed("render") }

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
	case err != nil && c.asksForRenderCheck():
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
	if !c.asksForRenderCheck() {
		for _, o := range lists.Filter(base, isVersionedLiveObject) {
			out.Merge(renderNotCompared(o.Ref(), "the object has a render version, but its base comes from a cluster and not from rendered manifests",
				"give the previous build as the base, or list render under checks to compare anyway"))
		}
		base = slices.DeleteFunc(slices.Clone(base), isVersionedLiveObject)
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

// alignNamespaces pairs an object that omits the default namespace with one that spells it out. It edits
// the base and not head, the new build, because users' baseline files refer to the objects of head.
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

// isVersionedLiveObject reports whether an object with a version was saved from a cluster. The defaults
// that the API server has added to it would look like changes.
func isVersionedLiveObject(o *model.Object) bool { return hasVersion(o) && o.IsExport() }

// byOccurrence splits objects into sets with unique names, because a kpt package may repeat a name. The
// objects a, b, a become {0: [a, b], 1: [a]}, so that the second a is compared with the base's second a.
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
