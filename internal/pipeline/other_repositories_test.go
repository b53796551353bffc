package pipeline_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	files "github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// localRelease installs the chart in the folder "local".
func localRelease(spec string) string {
	return pipelinetest.Object(manifest.HelmRelease, "name: own", "chart: {spec: {chart: ./local, sourceRef: {kind: GitRepository, name: flux-system}}}, "+spec)
}

func TestWhenAnotherRepositoryIsNeeded(t *testing.T) {
	of := func(group, kind string) string {
		return pipelinetest.Object(model.GroupKind{Group: group, Kind: kind}, "name: a", "replicas: 1")
	}
	const values = "values: {replicas: 1}"
	for name, tc := range map[string]struct {
		objects string
		edit    [2]string
		needed  bool
	}{
		"not for documentation":                  {web, editReadme, false},
		"not for a workload":                     {web, addReplica, false},
		"not for a new file with a workload":     {web, [2]string{"-- README.md --", file("fleet/job.yaml", of("batch", "Job")) + "-- README.md --"}, false},
		"not for a kind of the core group":       {of("", "Service"), addReplica, false},
		"not for a kind of another built-in API": {of("networking.k8s.io", "Ingress"), addReplica, false},
		"not for the release of a local add-on":  {localRelease(values) + pipelinetest.Chart("local", web), addReplica, false},
		"not for an unchanged release of pools":  {release("own", "pool", "valuesFrom: [{kind: ConfigMap, name: absent}]"), editReadme, false},

		"it may define a custom kind":             {of("example.com", "Widget"), addReplica, true},
		"it may define a kind that is replaced":   {of("example.com", "Widget"), [2]string{of("example.com", "Widget"), web}, true},
		"it may define a kind that is added":      {web, [2]string{web, of("example.com", "Widget")}, true},
		"its units may read a ConfigMap":          {configMap("banner"), editBanner, true},
		"its units may read a script":             {file("run.sh", "replicas: 1"), addReplica, true},
		"its units may read a values file":        {file("values.yaml", "replicas: 1"), addReplica, true},
		"its units may read values beside others": {file("mixed.yaml", web, "---\nsize: 1"), addReplica, true},
		"its units may read a broken file":        {file("broken.yaml", "[replicas: 1"), addReplica, true},
		"a kind in flow style may be any":         {file("flow.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replicas: 1}}"), addReplica, true},
		"its units may patch a pool":              {workers + template + cluster, addReplica, true},
		"its units may patch a release of pools":  {release("own", "pool", values), addReplica, true},
		"it may hold the values of a release":     {localRelease(values+", valuesFrom: [{kind: ConfigMap, name: absent}]") + pipelinetest.Chart("local", web), addReplica, true},
		"it may generate a unit for each folder":  {web, [2]string{"-- README.md --", "-- new/README.md --\n-- README.md --"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var asked atomic.Bool
			// As in a check, the parser drops the kinds that no rule reads.
			options, _ := files.Options{Namespace: "default", Kinds: func(gk model.GroupKind) bool { return strings.HasSuffix(gk.Group, wellknown.ClusterAPIGroup) }}.Pipeline()
			options.Remote = pipelinetest.Published(t, map[string]string{"pool": workers})
			options.Remote.Git = func(context.Context, string, string) (string, string, error) {
				asked.Store(true)
				return "", "", fetch.ErrDisabled
			}
			shared := "-- fleet/shared.yaml --\n" + source("GitRepository", "shared", "https://git.example.com/shared") +
				pipelinetest.Object(manifest.Kustomization, "name: shared", "path: ./elsewhere, sourceRef: {kind: GitRepository, name: shared}")
			base, head := edited(t, fleet(tc.objects)+shared, tc.edit)
			rendersOther(t, options, base, head)
			assert.Equal(t, tc.needed, asked.Load())
		})
	}
}

func TestWhenARemoteChartMayDefineTheReaderOfAChange(t *testing.T) {
	chart := pipelinetest.Chart("local", web)
	mirror := source("HelmRepository", "mirror", "https://one.example.com")
	editURL := [2]string{"one.example.com", "two.example.com"}
	for name, tc := range map[string]struct {
		files  string
		edit   [2]string
		needed bool
	}{
		"values that no unit reads":        {fleet("") + file("values.yaml", "replicas: 1"), addReplica, true},
		"hidden values that no unit reads": {fleet("") + file(".prod.yaml", "replicas: 1"), addReplica, true},
		"a script":                         {fleet("") + file("run.sh", "replicas: 1"), addReplica, true},
		"a chart that no unit names":       {fleet("") + chart, addReplica, true},
		"a Flux source that no unit reads": {fleet(mirror), editURL, true},

		"not a chart that a unit names":       {fleet(localRelease("")) + chart, addReplica, false},
		"not a Flux source that a unit reads": {fleet(mirror + strings.Replace(release("own", "add-on", ""), "name: charts", "name: mirror", 1)), editURL, false},
		"not an unchanged source":             {fleet(mirror + web), addReplica, false},
		"not a workload that no unit reads":   {fleet("") + file("loose.yaml", web), addReplica, false},
		"not the file of another tool":        {fleet("") + file(".yamllint.yaml", "replicas: 1"), addReplica, false},
	} {
		t.Run(name, func(t *testing.T) {
			options := pipelinetest.Options()
			options.Remote = pipelinetest.Published(t, map[string]string{"other": configMap("settings"), "add-on": web})
			base, head := edited(t, tc.files, tc.edit)
			assert.Equal(t, tc.needed, rendersOther(t, options, base, head))
		})
	}
}

func TestAKnownAddOnDefinesNoReader(t *testing.T) {
	before := fleet(fluxKustomization("templates", "path: ./templates")+classCluster) + file("templates/a.yaml", class, template) + file("values.yaml", "text: hello")
	base, head := pipelinetest.Tree(before), pipelinetest.Tree(replaced(t, replaced(t, before, editBanner), editVersion))
	cache := new(memory)
	require.True(t, rendersOther(t, cache.options(t, "v1", web), base, head), "with a cold cache")

	revisions, err := pipeline.RevisionsOf(t.Context(), cache.options(t, "v1", web), head, base)
	require.NoError(t, err)
	change, err := revisions.Compare(pipeline.Mode{ChangedOnly: true})
	require.NoError(t, err)
	assert.ElementsMatch(t, []string{"flux-system", "templates"}, renderedUnits(change), "the rest of the change still gets what it needs")
}
