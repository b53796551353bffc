package pipeline_test

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

const ownURL = "repoURL: 'https://git.example.com/fleet'"

// argoFleet delivers the objects, and the chart in the folder "other" with further fields of its source.
func argoFleet(objects, chart, source string) string {
	application := func(name, sources string) string {
		return pipelinetest.Object(manifest.Application, "name: "+name, "destination: {namespace: default}, sources: [{"+ownURL+", "+sources+"}]")
	}
	return file("README.md", "our fleet") + file("apps.yaml", application("pools", "path: pools"), application("other", "path: other, "+source)) +
		file("pools/objects.yaml", objects) + chart
}

// machinesAndUnits lists what a comparison has found that bears on objects of Cluster API.
func machinesAndUnits(change *pipeline.Change) []string {
	var found []string
	for _, u := range change.Units.Head {
		for _, o := range u.Objects {
			if kinds.MachineRelated(o.Object) || install.InstallsController(o.Object) || manifest.IsUnit(o.Object) {
				found = append(found, o.Kind+" "+o.Name)
			}
		}
	}
	return lists.SortedUnique(found)
}

// leavesOtherPending also requires that the slow way finds nothing more.
func leavesOtherPending(t *testing.T, before string, edit [2]string) bool {
	t.Helper()
	after := replaced(t, before, edit)
	change := compared(t, before, after, pipeline.Mode{ChangedOnly: true})
	shortcut.Without(func() {
		assert.Equal(t, machinesAndUnits(compared(t, before, after, pipeline.Mode{ChangedOnly: true})), machinesAndUnits(change))
	})
	i := slices.IndexFunc(change.Units.Head, func(u *target.Unit) bool { return u.Kind == manifest.Application.Kind && u.Name == "other" })
	require.GreaterOrEqual(t, i, 0)
	return change.Units.Head[i].Pending
}

func TestWhichChartsAnEditOfClusterAPILeavesOut(t *testing.T) {
	const (
		typed      = "apiVersion: {{ .Values.group }}/v1\nkind: {{ .Values.kind }}\nmetadata: {name: a}"
		passing    = "{{ toYaml .Values.extra }}"
		dependent  = "{apiVersion: v2, name: other, version: 1.0.0, dependencies: [{name: sub, version: 1.0.0, repository: 'REPOSITORY'}]}"
		valuesFile = "helm: {valueFiles: [/values/other.yaml]}"
	)
	chart := func(template string) string { return pipelinetest.Chart("other", template) }
	addOn, second := chart(configMap("settings")), pool("second", "clusterName: prod, infrastructureRef: "+toTemplate)
	depends := func(repository string) string {
		return addOn + file("other/Chart.yaml", strings.Replace(dependent, "REPOSITORY", repository, 1))
	}
	subchart := func(dir, template string) string {
		return strings.ReplaceAll(pipelinetest.Chart("sub", template), "-- sub/", "-- "+dir+"/")
	}
	reading := func(name string) string {
		return chart(`{{ .Files.Get "`+name+`" }}`) + file("other/"+name, second)
	}
	encoded := func(text string) string {
		return chart("{{ .Values.extra | b64dec }}") + file("other/values.yaml", "extra: "+base64.StdEncoding.EncodeToString([]byte(text)))
	}
	expanding := chart("{{ tpl .Values.extra . }}")
	told := func(name string) string { return `extra: '{{ .Files.Get "` + name + `" }}'` }
	for name, tc := range map[string]struct {
		chart, source string
		pending       bool
	}{
		"a ConfigMap":                  {chart: addOn, pending: true},
		"a chart that fails":           {chart: chart(`{{ fail "no" }}`), pending: true},
		"a computed type":              {chart: chart(typed), source: "helm: {valuesObject: {group: apps, kind: Deployment}}", pending: true},
		"another API of a like name":   {chart: chart("{apiVersion: multicluster.x-k8s.io/beta, kind: ServiceExport, metadata: {name: a}}"), pending: true},
		"a kind in a comment":          {chart: addOn + file("other/values.yaml", "# kind: MachineDeployment"), pending: true},
		"a unit among its examples":    {chart: addOn + file("other/examples/app.txt", release("child", "pool", "")), pending: true},
		"a vendored dependency":        {chart: depends("https://charts.example.com") + subchart("other/charts/sub", web), pending: true},
		"values from another source":   {chart: addOn + file("values/other.yaml", "a: b"), source: "helm: {valueFiles: [$v/values/other.yaml]}}, {" + ownURL + ", ref: v", pending: true},
		"a pool":                       {chart: chart(second)},
		"a pool in a subchart":         {chart: addOn + subchart("other/charts/sub", second)},
		"a pool in a local dependency": {chart: depends("file://deps/sub") + subchart("other/deps/sub", second)},
		"a pool among its CRDs":        {chart: addOn + file("other/crds/a.yaml", second)},
		"a pool in a file":             {chart: reading("examples/a.txt")},
		"a pool in a hidden file":      {chart: reading("data/.a")},
		"a unit in a file":             {chart: chart(`{{ .Files.Get "examples/a.txt" }}`) + file("other/examples/a.txt", release("child", "pool", ""))},
		"a unit that values read":      {chart: expanding + file("other/examples/a.txt", release("child", "pool", "")) + file("values/other.yaml", told("examples/a.txt")), source: valuesFile},
		"a pool that values read":      {chart: expanding + file("other/data/.a", second), source: "helm: {valuesObject: {" + told("data/.a") + "}}"},
		"a pool in base64":             {chart: encoded(second)},
		"the same a byte later":        {chart: encoded("\n" + second)},
		"the same two bytes later":     {chart: encoded("\n\n" + second)},
		"a group in its defaults":      {chart: chart(typed) + file("other/values.yaml", "{group: cluster.x-k8s.io, kind: Cluster}")},
		"a group in a values file":     {chart: chart(typed) + file("values/other.yaml", "{group: cluster.x-k8s.io, kind: Cluster}"), source: valuesFile},
		"a group in a parameter":       {chart: chart(typed), source: "helm: {parameters: [{name: group, value: cluster.x-k8s.io}, {name: kind, value: Cluster}]}"},
		"a unit of a computed group":   {chart: chart("apiVersion: {{ .Values.group }}/v1\nkind: Application\nmetadata: {name: a}"), source: "helm: {valuesObject: {group: argoproj.io}}"},
		"encrypted values":             {chart: chart(passing) + file("values/other.yaml", "extra: "+manifest.CiphertextPrefix+"data:a,type:str]"), source: valuesFile},
		"remote values":                {chart: chart(passing), source: "helm: {valueFiles: ['https://example.com/values.yaml']}"},
		"a missing dependency":         {chart: depends("https://charts.example.com") + file("other/charts/README.md", "none")},
		"a further source":             {chart: addOn + file("more/a.yaml", web), source: "}, {" + ownURL + ", path: more"},
		"a CRD of Cluster API":         {chart: chart(pipelinetest.Object(model.CRDKind, "name: dockerclusters."+infrastructure, ""))},
		"a controller":                 {chart: chart(strings.Replace(web, "name: web", "name: capi-controller-manager", 1))},
		"an operator's subscription":   {chart: chart(pipelinetest.Object(model.GroupKind{Group: "operators.coreos.com", Kind: "Subscription"}, "name: a", ""))},
		"an approval":                  {chart: chart("{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {" + manifest.ApprovalLabel + ": a}}}")},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.pending, leavesOtherPending(t, argoFleet(workers+template+cluster, tc.chart, tc.source), editImage))
		})
	}
}

func TestWhichChangesLeaveAnUnrelatedChartOut(t *testing.T) {
	nodePool := pipelinetest.Object(model.NodePoolKind, "name: a", "")
	for name, tc := range map[string]struct {
		objects string
		edit    [2]string
		pending bool
	}{
		"an edited pool":           {workers, addReplica, true},
		"a new pool":               {workers, [2]string{workers, workers + pool("second", "")}, true},
		"not a deleted pool":       {workers + template, [2]string{workers, ""}, false},
		"not a ConfigMap":          {configMap("banner"), editBanner, false},
		"not a ClusterClass":       {class, [2]string{"name: small", "name: large"}, false},
		"not a class's template":   {class + template, editImage, false},
		"not beside a NodePool":    {workers + nodePool, addReplica, false},
		"not a Cluster with a pin": {strings.Replace(classCluster, "replicas: 1", "replicas: 1, version: v1.32.0", 1), addReplica, false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.pending, leavesOtherPending(t, argoFleet(tc.objects, pipelinetest.Chart("other", configMap("settings")), ""), tc.edit))
		})
	}
}

// Argo CD gives `lookup` no cluster, so no other manifest is an input of such a chart.
func TestALookupUnderArgoCDReadsNoManifest(t *testing.T) {
	chart := pipelinetest.Chart("other", `{{ $found := lookup "v1" "ConfigMap" "default" "facts" }}`+"\n"+configMap("settings"))
	assert.True(t, leavesOtherPending(t, argoFleet(web, chart, ""), addReplica))
}
