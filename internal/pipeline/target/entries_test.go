package target_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestAControllerTakesOverAFile(t *testing.T) {
	a, inTeam, variable := pool("pools", "x"), teamPool("pools", "x"), pool("pools", "'${IMAGE}'")
	plain, retargeting := flux("hub", "u", "path: pools"), flux("hub", "u", "path: pools, targetNamespace: other")
	release := file("release.yaml", pipelinetest.Object(manifest.HelmRelease, "name: u", "chart: {spec: {chart: pools}}"))
	east, west := application("apps", "east", "pools", "east"), application("apps", "west", "pools", "west")
	outlines{
		"it may have been applied by hand":  {a, plain + pool("pools", "new"), []string{"[x] -> [new]"}},
		"with its own namespace":            {inTeam, plain + inTeam, []string{"[x] -> [x] in team"}},
		"to any namespace, if it has none":  {a, retargeting + a, []string{"[x] -> [x] in other"}},
		"not to another than its own":       {inTeam, retargeting + inTeam, []string{"[] -> [x] in other"}},
		"to any destination":                {a, east + a, []string{"east: [x] -> [x]"}},
		"not to two destinations":           {a, east + west + a, []string{"east: [] -> [x]", "west: [] -> [x]"}},
		"a file with variables was not":     {variable, flux("hub", "u", "path: pools, postBuild: {substitute: {IMAGE: x}}") + variable, []string{"[] -> [x]"}},
		"nor was a chart without a release": {chart("pools", "x"), release + chart("pools", "x"), []string{"[] -> [x]"}},
	}.run(t)
}

func TestTheBaseOfATakenOverFileGetsTheNewNamespace(t *testing.T) {
	a := pool("pools", "x")
	entries := compare(t, a, flux("hub", "u", "path: pools, targetNamespace: team")+a).Entries
	entries = lists.Filter(entries, func(e *target.Entry) bool { return e.GroupKind == pipelinetest.Pool })
	require.Len(t, entries, 1)
	require.Len(t, entries[0].RenderedInBase, 1)
	assert.Equal(t, "team", entries[0].RenderedInBase[0].Namespace)
}

func TestAnObjectMovesToAnotherPlace(t *testing.T) {
	// The pool b makes eu and us environments.
	environments := namedPool("eu", "b", "b") + namedPool("us", "b", "b")
	withB := func(lines ...string) []string { return append(lines, "eu: [b] -> [b]", "us: [b] -> [b]") }
	folders := file("one/README.md") + file("two/README.md")
	installations := installation("eu", "flux") + installation("us", "flux")
	applications := folders + application("eu", "root", "one", "") + application("us", "root", "two", "")
	to := func(cluster string) string { return application("apps", "u", "pools", cluster) + pool("pools", "x") }
	outlines{
		"another namespace holds another object": {pool("pools", "x"), teamPool("pools", "x"), []string{"[x] -> []", "[] -> [x] in team"}},
		"so does another destination":            {to("east"), to("west"), []string{"east: [x] -> []", "west: [] -> [x]"}},
		"so does another Flux installation": {
			installations + pool("eu", "x"), installations + pool("us", "x"), []string{"eu: [x] -> []", "us: [] -> [x]"},
		},
		"other folders only suggest targets":            {environments + pool("eu", "old"), environments + pool("us", "new"), withB("us: [old] -> [new]")},
		"so do those of Applications":                   {applications + pool("one", "old"), applications + pool("two", "new"), []string{"us: [old] -> [new]"}},
		"a plain file may have gone to any destination": {pool("manual", "old"), to("east"), []string{"east: [old] -> [x]"}},
		"a file does not succeed what an Application delivered": {
			applications + pool("one", "old"), applications + pool("us", "new"), []string{"eu: [old] -> []", "us: [] -> [new]"},
		},
		"an existing object succeeds none": {
			pool("eu", "old") + pool("us", "x"), pool("us", "x"), []string{"eu: [old] -> []", "us: [x] -> [x]"},
		},
		"two destinations are compared one by one": {
			application("apps", "east", "pools", "east") + application("apps", "west", "pools", "west") + pool("pools", "old"),
			application("apps", "east", "pools", "east") + application("apps", "west", "pools", "west") + pool("pools", "new"),
			[]string{"east: [old] -> [new]", "west: [old] -> [new]"},
		},
	}.run(t)
}

func TestAFileThatIsNoLongerDelivered(t *testing.T) {
	u := flux("hub", "u", "path: pools") + file("pools/README.md")
	outlines{
		"its unit is removed": {u + pool("pools", "old"), pool("pools", "new"), []string{"[old] -> [], dormant: new"}},
		"it is taken out of resources": {
			pool("app/pools", "old") + kustomization("app/pools", "a.yaml") + kustomization("app", "pools"),
			pool("app/pools", "new") + kustomization("app/pools", "a.yaml") + kustomization("app", ""),
			[]string{"[old] -> [], dormant: new"},
		},
		"it moves out of the unit's folder": {u + pool("pools", "old"), u + pool("attic", "new"), []string{"[old] -> [], dormant: new"}},
		"it is deleted":                     {u + pool("pools", "old"), u, []string{"[old] -> []"}},
		"it names another namespace":        {u + pool("pools", "old"), teamPool("pools", "new"), []string{"[old] -> []"}},
	}.run(t)
}

func TestACopyOutsideOfTheSelectionDoesNotCount(t *testing.T) {
	selected := func(image string) string { return pool("pools", image) }
	context := strings.Replace(pool("pools", "context"), "a.yaml", "context.yaml", 1)
	delivered := flux("pools", "context-unit", "path: other") + pool("other", "delivered")
	outlines{
		"both sides select the name":    {selected("old") + context, selected("new") + context, []string{"[old] -> [new]"}},
		"the selected one is removed":   {selected("old") + context, context, []string{"[old] -> []"}},
		"only the head selects it":      {context, selected("new") + context, []string{"[context] -> [new]"}},
		"the selection lacks the name":  {context, context, []string{"[context] -> [context]"}},
		"a delivered copy still counts": {selected("old") + delivered, selected("new") + delivered, []string{"[old delivered] -> [new delivered]"}},
	}.run(t)
}
