package chart

import (
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A script may install a chart with values files that no Flux or Argo CD object names. An edit of the
// chart can be harmless with its defaults and still replace those machines. So the chart is also
// rendered with each such file (a "variant"), if the chart or the file differs between the revisions.
// The same goes for a chart that installs a controller, whose settings can roll every pool.

// planVariants returns one recipe (inputs and render steps) for each variant. defaults is the recipe of
// the chart with its default values. g.Other is the revision that this one is compared with.
func (sc standalone) planVariants(defaults *render.Recipe, c *Chart) []*render.Recipe {
	g := defaults.Graph
	if g.Other == nil {
		return nil
	}
	if !c.content.Has(manifest.Clusters|manifest.Machines) && c.controllerKeys() == nil {
		return nil
	}
	candidates := sc.candidateFiles(g, c)
	if len(candidates) == 0 {
		return nil
	}

	other := inspectFolder(g, g.Other, sc.dir)
	differs := func(name string) bool { return c.Digest != other.Digest || valuesDiffer(g, name) }
	if !slices.ContainsFunc(candidates, differs) {
		return nil
	}

	// Either revision may recognize a file: the change may rename its keys in the chart.
	valuesFiles := lists.Filter(candidates, func(name string) bool {
		return sc.isValuesFileOf(g, g.Tree, c, name) || sc.isValuesFileOf(g, g.Other, other, name)
	})
	var recipes []*render.Recipe
	for _, name := range lists.Filter(valuesFiles, differs) {
		r := g.NewRecipe(discover.Candidate{Kind: discover.Chart, File: sc.file})
		r.MakeVariant(defaults, name, valuesDiffer(g, name))
		sc.planVariant(r, name, lists.Filter(valuesFiles, func(sibling string) bool { return sibling != name }))
		recipes = append(recipes, r)
	}
	return recipes
}

func valuesDiffer(g *render.Graph, name string) bool {
	return valuesID(g, g.Tree, name) != valuesID(g, g.Other, name)
}

// candidateFiles are the YAML and JSON files of both revisions that the chart may be given.
func (sc standalone) candidateFiles(g *render.Graph, c *Chart) []string {
	inside := lists.Filter(c.files, func(name string) bool {
		return discover.MayBeExtraValues(g.Tree, name) && revision.Within(name, sc.dir)
	})
	return lists.Filter(lists.SortedUnique(slices.Concat(inside, g.LooseValues(), dotFiles(g))), func(name string) bool {
		return discover.IsManifest(name) && g.Other.IsFile(name) && !g.Ignored(name) && !examplePath.MatchString(name)
	})
}

// dotFiles lists the files that discovery skips as hidden. A workflow may keep its values in .github.
func dotFiles(g *render.Graph) []string {
	return lists.Filter(lists.FlatMap(g.Paths, g.Tree.Files), func(name string) bool {
		return slices.ContainsFunc(strings.Split(name, "/"), discover.Hidden)
	})
}

// examplePath matches files with which no cluster is installed. It does not match a folder "test",
// which may be an environment, or example.com in a cluster's name.
var examplePath = regexp.MustCompile(`(^|/)(examples?|samples?|docs?|tests|testdata|fixtures)/|(^|[/_.-])(example|sample)([_-][^/]*|\.values)?\.\w+$`)

// isValuesFileOf reports whether a file looks like values for the chart, by its name or by its keys.
func (sc standalone) isValuesFileOf(g *render.Graph, t *revision.Tree, c *Chart, name string) bool {
	keys := g.KeysIn(t, name)
	if len(keys) == 0 || g.Store().File(t, name).Err != nil {
		return false
	}
	ownsKeys := func(known *valuesfile.Chart) bool { return known != nil && known.Owns(keys) }
	return isValuesFile(sc.dir, name) || ownsKeys(c.localMachineKeys()) || ownsKeys(c.controllerKeys())
}

// planVariant plans the chart with the values file name. siblings are the chart's other values files.
func (sc standalone) planVariant(r *render.Recipe, name string, siblings []string) {
	g := r.Graph
	s := g.WorkTree()
	c := Local(r, s, sc.dir)
	r.Distinguish(name, c.name+" with "+g.Display(name))
	addVariantValuesToApproval(r, name)
	r.RecordInCacheKey(name, g.Tree.ID(name))
	r.ListFiles(s, []string{name}, nil)
	// A unit that may define Flux or Argo CD objects is rendered at once. A variant must wait until it
	// is known that no other unit installs the chart.
	r.Content &^= manifest.Definitions

	release := func(read func() (Values, error)) *Release {
		rel := &Release{Chart: c, Source: s, CanLookUp: true, Incomplete: true}
		rel.Namespace = g.Namespace
		rel.IncludeCRDs = true
		rel.ReadValues = func(*helm.Chart) (Values, error) { return read() }
		return rel
	}
	rel := release(func() (Values, error) { return MergeFiles(TrimForHelmVersion(r, readFile(g.Tree, name))) })
	rel.afterRender = func(loaded *helm.Chart, rendered *helm.Output, out *render.Output) {
		out.Gaps = append(out.Gaps, unreachedTemplateGaps(g, loaded, rendered)...)
	}
	Plan(r, rel)
	if !c.content.Has(manifest.Clusters | manifest.Machines) {
		// The chart only seems to install a controller, and the file may be one of several layers. So
		// only what renders counts, and the chart with its defaults reports what does not.
		r.AddStep(func(out *render.Output) {
			for i := range out.Gaps {
				out.Gaps[i].Bounds = render.Bounds{Extent: render.OnlyListed}
			}
		})
		return
	}

	if len(siblings) == 0 || !valuesDiffer(g, name) {
		return
	}
	r.RecordInCacheKey(g.Other.ID(name))
	r.RecordInCacheKey(lists.Map(siblings, g.Tree.ID)...)
	// Find the edited values whose effect this render misses, by rendering again with each edit undone.
	r.AddStep(func(out *render.Output) {
		renderedText := textOf(out)
		out.UnevaluatedValues = unevaluatedValues(g, name, siblings, func(values Values) bool {
			trial := r.Scratch(nil)
			Plan(trial, release(func() (Values, error) { return values, nil }))
			return textOf(trial.RunSteps()) != renderedText
		})
	})
}

func readValues(t *revision.Tree, name string) (Values, error) {
	return MergeFiles([]render.File{readFile(t, name)})
}

func readFile(t *revision.Tree, name string) render.File {
	text, _ := t.ReadFile(name) // an unreadable file sets nothing
	return render.File{Name: name, Text: text}
}

func textOf(out *render.Output) string {
	return strings.Join(lists.Map(out.Objects, func(o *render.Object) string { return manifest.Canonical(o.Value) }), "")
}

// maxEditedValues limits the renders for one edited file, since each edited value costs one.
const maxEditedValues = 16

// unevaluatedValues lists the edited values of a file that may act differently if a script passes it
// together with sibling files: a value that has no effect by itself, and one that is added or removed
// while a sibling sets it too (a pool that looks new may then exist).
func unevaluatedValues(g *render.Graph, name string, siblings []string, changesOutput func(Values) bool) []string {
	current, _ := readValues(g.Tree, name) // a file that does not parse fails the render
	other, _ := readValues(g.Other, name)
	edits := editedPaths(current, other, nil)
	if len(edits) > maxEditedValues {
		return []string{"."}
	}

	isShared := func(keys []string) bool {
		return slices.ContainsFunc(siblings, func(sibling string) bool {
			return manifest.ValueAt(g.Store().File(g.Tree, sibling).Document(), keys).Present()
		})
	}
	var out []string
	for _, keys := range edits {
		_, inCurrent := valueAt(current, keys)
		_, inOther := valueAt(other, keys)
		if inCurrent != inOther && isShared(keys) || !changesOutput(withValueOf(other, current, keys)) {
			out = append(out, path.Join(keys...))
		}
	}
	return out
}

// editedPaths lists the outermost values that differ, in order.
func editedPaths(a, b Values, above []string) [][]string {
	var out [][]string
	for _, key := range sortedKeys(a, b) {
		keys := append(slices.Clip(above), key)
		first, inA := a[key]
		second, inB := b[key]
		firstMap, isMap := first.(Values)
		secondMap, alsoMap := second.(Values)
		switch {
		case isMap && alsoMap:
			out = append(out, editedPaths(firstMap, secondMap, keys)...)
		case inA != inB, !reflect.DeepEqual(first, second):
			out = append(out, keys)
		}
	}
	return out
}

func sortedKeys(a, b Values) []string {
	return lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))
}

func valueAt(values Values, keys []string) (v any, found bool) {
	for _, key := range keys[:len(keys)-1] {
		values, _ = values[key].(Values)
	}
	v, found = values[keys[len(keys)-1]]
	return v, found
}

// withValueOf returns a copy of values in which the path keys has the value of from, or is removed.
func withValueOf(from, values Values, keys []string) Values {
	out := Values{}
	maps.Copy(out, values)
	v, found := from[keys[0]]
	switch {
	case len(keys) > 1:
		inFrom, _ := v.(Values)
		inValues, _ := values[keys[0]].(Values)
		out[keys[0]] = withValueOf(inFrom, inValues, keys[1:])
	case found:
		out[keys[0]] = v
	default:
		delete(out, keys[0])
	}
	return out
}
