package apply_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The repositories of these tests have one layout. The unit u is defined in the folder units, and
// delivers the folder pools with the object a. The unit root, if there is one, delivers units.

const (
	folders   = "-- pools/README.md --\n-- units/README.md --\n"
	finalizer = "finalizers: [resources-finalizer.argocd.argoproj.io]"
	poolsPath = "source: {path: pools, directory: {recurse: true}}"

	fluxKey     = "kustomize.toolkit.fluxcd.io/"
	helmKeep    = "helm.sh/resource-policy: keep"
	syncOptions = "argocd.argoproj.io/sync-options: "
)

var (
	old, edited = pool("image: old"), pool("image: new")
	pruning     = flux("prune: true")
	notPruning  = flux("prune: false")
	addOn       = delivered(manifest.ConfigMap, "name: settings", "")
)

var file = pipelinetest.File

func unit(gk model.GroupKind, metadata, spec string) string {
	return folders + file("units/u.yaml", pipelinetest.Object(gk, metadata, spec))
}

func flux(spec string) string { return unit(manifest.Kustomization, "name: u", "path: pools, "+spec) }

// secondFlux is another Kustomization for the same folder.
func secondFlux(spec string) string {
	return folders + file("units/v.yaml", pipelinetest.Object(manifest.Kustomization, "name: v", "path: pools, "+spec))
}

func root(spec string) string {
	return folders + file("root.yaml", pipelinetest.Object(manifest.Kustomization, "name: root", "path: units, "+spec))
}

func argo(spec string) string { return argoWith("", spec) }

func argoWith(metadata, spec string) string {
	return unit(manifest.Application, "name: u, "+metadata, poolsPath+", "+spec)
}

func argoSync(policy string) string { return argo("syncPolicy: {" + policy + "}") }

func release(spec string) string { return releaseOf("pools", spec) }

func releaseOf(chart, spec string) string {
	return file("pools/Chart.yaml", "{apiVersion: v2, name: "+chart+", version: 1.0.0}\n") +
		unit(manifest.HelmRelease, "name: u", "chart: {spec: {chart: pools}}, "+spec)
}

// appSet is the ApplicationSet "set", which generates the Application u.
func appSet(spec string) string { return appSetOf("{name: u}", spec) }

func appSetOf(elements, spec string) string {
	const template = "template: {metadata: {name: '{{name}}'}, spec: {" + poolsPath + "}}"
	return unit(manifest.ApplicationSet, "name: set", "generators: [{list: {elements: ["+elements+"]}}], "+template+", "+spec)
}

// delivered is a file that u delivers, with any of the tools.
func delivered(gk model.GroupKind, metadata, spec string) string {
	return file("pools/templates/"+gk.Kind+".yaml", pipelinetest.Object(gk, metadata, spec))
}

func pool(spec string) string { return poolWith("", spec) }

func poolWith(metadata, spec string) string {
	return delivered(pipelinetest.Pool, "name: a, namespace: team, "+metadata, spec)
}

func annotated(annotations, image string) string {
	return poolWith("annotations: {"+annotations+"}", "image: "+image)
}

// change is two revisions of a repository.
type change struct {
	before, after string
	facts         []fact
}

func edit(before, after string, facts ...fact) change { return change{before, after, facts} }

// fact is something that other stages tell this one, and that the files alone do not show.
type fact func(*testing.T, *target.Comparison, *apply.Options)

func (c change) decide(t *testing.T) (*target.Comparison, []*apply.Outcome) {
	t.Helper()
	reading := pipelinetest.Options()
	sides := target.Compare(pipelinetest.Units(t, reading, c.after), pipelinetest.Units(t, reading, c.before), false)
	options := apply.Options{ActionWithoutController: apply.MayDelete}
	for _, state := range c.facts {
		state(t, sides, &options)
	}
	return sides, apply.DecideAll(sides, options)
}

// outcome is that of the object a.
func (c change) outcome(t *testing.T) *apply.Outcome {
	t.Helper()
	_, outcomes := c.decide(t)
	outcomes = lists.Filter(outcomes, func(o *apply.Outcome) bool { return o.Name == "a" })
	require.Len(t, outcomes, 1)
	return outcomes[0]
}

func named(t *testing.T, units []*target.Unit, name string) *target.Unit {
	t.Helper()
	found := lists.Filter(units, func(u *target.Unit) bool { return u.Name == name })
	require.Len(t, found, 1, "units named %s", name)
	return found[0]
}

func inBase(name string, set func(*target.Unit)) fact {
	return func(t *testing.T, c *target.Comparison, _ *apply.Options) { set(named(t, c.Base, name)) }
}

func inHead(name string, set func(*target.Unit)) fact {
	return func(t *testing.T, c *target.Comparison, _ *apply.Options) { set(named(t, c.Head, name)) }
}

func hasGap(gap render.Gap) func(*target.Unit) {
	return func(u *target.Unit) { u.Gaps = append(u.Gaps, gap) }
}

func hides(fields ...render.Opaque) func(*target.Unit) {
	return func(u *target.Unit) { u.Objects[0].Opaque = fields }
}

var (
	missingPart   = hasGap(render.Gap{Reason: "a remote base is not available"})
	observed      = inBase("u", func(u *target.Unit) { u.FromCluster = true })
	inputsChanged = inBase("u", func(u *target.Unit) { u.InputsChanged = true })
)

func live(_ *testing.T, _ *target.Comparison, options *apply.Options) { options.Live = true }

func unowned(action apply.Action) fact {
	return func(_ *testing.T, _ *target.Comparison, options *apply.Options) {
		options.ActionWithoutController = action
	}
}

// stored puts the objects of some files into the cluster.
func stored(files string) fact {
	return func(t *testing.T, _ *target.Comparison, options *apply.Options) {
		cluster := model.NewBuilder()
		for _, u := range pipelinetest.Units(t, pipelinetest.Options(), files) {
			for _, o := range u.Objects {
				cluster.Add(o.Object)
			}
		}
		options.Stored = cluster.Snapshot()
	}
}

// actions say what happens to the object a, with a part of the reason.
type actions map[string]struct {
	change change
	want   apply.Action
	why    string
}

var actionNames = map[apply.Action]string{
	apply.Unchanged: "Unchanged", apply.Create: "Create", apply.Update: "Update", apply.Keep: "Keep",
	apply.Absent: "Absent", apply.MayDelete: "MayDelete", apply.Delete: "Delete", apply.Recreate: "Recreate",
}

func (rows actions) run(t *testing.T) {
	t.Helper()
	for name, row := range rows {
		t.Run(name, func(t *testing.T) {
			o := row.change.outcome(t)
			assert.Equal(t, actionNames[row.want], actionNames[o.Action])
			assertSays(t, row.why, o.Why.String())
		})
	}
}

// texts hold a part of a text that a change must give, or "" if it must give none.
type texts map[string]struct {
	change change
	want   string
}

func (rows texts) run(t *testing.T, text func(*testing.T, change) string) {
	t.Helper()
	for name, row := range rows {
		t.Run(name, func(t *testing.T) { assertSays(t, row.want, text(t, row.change)) })
	}
}

func assertSays(t *testing.T, part, text string) {
	t.Helper()
	if part == "" {
		assert.Empty(t, text)
		return
	}
	assert.Contains(t, text, part)
}

func doubt(t *testing.T, c change) string { return c.outcome(t).WhyMayChange.String() }

// appliedSpec writes the spec that the object a has afterwards, as JSON without quotes.
func appliedSpec(t *testing.T, c change) string {
	t.Helper()
	desired := c.outcome(t).Desired
	if len(desired) == 0 {
		return ""
	}
	spec, err := manifest.ToJSON(desired[0].Get("spec"))
	require.NoError(t, err)
	return "spec: " + strings.ReplaceAll(string(spec), `"`, "")
}
