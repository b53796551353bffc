package evaluate_test

import (
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// joined writes two manifests without the separator between them.
func joined(first, second string) string { return strings.ReplaceAll(first+second, "---\n", "") }

func TestARepairedManifestDoesNotPassAsNew(t *testing.T) {
	repair := func(before, after string) scenario {
		return scenario{change: sides{file("a.yaml", before), file("a.yaml", after)}, blocked: notKnown, omits: "duplicate-key"}
	}
	for name, compare := range map[string]comparison{"revisions": revisions, "folders": wholeFolders} {
		t.Run(name, func(t *testing.T) {
			testScenarios(t, compare, map[string]scenario{
				"a pool before another object": repair(joined(web, banner), web+banner),
				"a pool after another object":  {change: repair(joined(banner, web), banner+web).change, blocked: notKnown, says: "web: rolls unknown", omits: "rolls yes"},
				"a NodePool":                   repair(joined(nodePool, service), nodePool+service),
				"a Cluster":                    repair(joined(topologyCluster, service), topologyCluster+service),
				"a class":                      repair(joined(clusterClass, service), clusterClass+service),
				"a NodePool's repeated key":    repair(nodePool+"  replicas: 3\n", with(nodePool, "4.19.1", "4.19.2")),
				"a Cluster's repeated key":     {change: repair(topologyCluster+"    version: v1.33.3\n", topologyCluster).change, blocked: notAllowed},
				"a misspelt kind":              repair(with(web, "kind: MachineDeployment", "kind: Machinedeployment"), web),
				"unrelated objects pass":       {change: sides{file("a.yaml", joined(service, banner)) + file("b.yaml", web), file("a.yaml", service+banner) + file("b.yaml", web)}},
				"a hidden pool is removed":     {change: sides{file("a.yaml", joined(web, banner)), file("a.yaml", banner)}, blocked: "duplicate-key"},
				"a damaged pool is removed":    {change: sides{file("a.yaml", nodePool+"  replicas: 3\n"+web), file("a.yaml", web)}, blocked: "rollout/not-...nodes"},
			})
		})
	}
}

// filteredFolders reads both sides with a filter of kinds, as check does. Only such a reader refuses a typo.
func filteredFolders(t *testing.T, s sides) *pipeline.Change {
	t.Helper()
	load := func(files string) *pipeline.Side {
		dir := t.TempDir()
		require.NoError(t, txtar.Write(txtar.Parse([]byte(files)), dir))
		options, in := source.Options{
			Filenames: []string{dir}, Recursive: true, Tolerant: true, Kinds: kinds.DescribesMachines, Variables: source.NewVariables(),
		}.Pipeline()
		side, err := pipeline.Load(t.Context(), options, in)
		require.NoError(t, err)
		return side
	}
	change, err := pipeline.Compare(load(s.after), load(s.before), pipeline.Mode{Prune: true})
	require.NoError(t, err)
	return change
}

func TestATypoInTheType(t *testing.T) {
	const noVersion = "has a kind but no apiVersion"
	withoutVersion := with(web, "apiVersion: "+clusterAPI+"\n", "")
	addFile := func(text string) sides { return adding(reconciled(machinePool, ""), file("b.yaml", text)) }
	patched := file("k/kustomization.yaml", "resources: [a.yaml]\npatches: [{path: b.yaml, target: {kind: MachineDeployment}}]") +
		file("k/b.yaml", withoutVersion) + file("k/a.yaml", web)
	testScenarios(t, filteredFolders, map[string]scenario{
		"no apiVersion":       {change: addFile(withoutVersion), fault: noVersion},
		"beside a shell's #@": {change: addFile(withoutVersion + "# ${#@}"), fault: noVersion},
		"a misspelt key":      {change: addFile(with(webImage, "apiVersion:", "apiVerison:")), fault: "rename the key apiVerison"},
		"a template":          {change: addFile(with(webImage, "apiVersion:", "# apiVersion:")), fault: noVersion},
		"a built-in group":    {change: addFile(with(web, clusterAPI, "apps/v1")), fault: "write cluster.x-k8s.io/"},
		"an empty kind":       {change: addFile(with(nodePool, "kind: NodePool", "kind:")), fault: "no kind"},
		"no group":            {change: addFile(with(nodePool, hyperShift, "v1beta1")), fault: "write hypershift.openshift.io/"},
		"a similar group":     {change: addFile(with(web, clusterAPI, "cluster.k8s.io/v1beta2")), fault: "write cluster.x-k8s.io/"},
		"a release's kind":    {change: addFile(with(localRelease(""), "HelmRelease", "Helmrelease")), fault: "write HelmRelease"},
		"a merge conflict":    {change: addFile(web + "<<<<<<< HEAD\n=======\n>>>>>>> topic"), fault: "merge conflict markers"},

		"a patch needs no apiVersion":    {change: replacing(patched, "replicas: 3", "replicas: 4")},
		"nor does a part of an object":   {change: addFile("kind: MachineDeployment\nmetadata: {name: any}\nspec: {paused: false}")},
		"another project's kind is fine": {change: addFile(object("cluster.k8s.io/v1alpha1", "MachineDeployment", "a", "spec: {template: {spec: {providerSpec: {}}}}"))},
	})
}

func TestAConflictInTheValuesOfAChart(t *testing.T) {
	chart := pipelinetest.Chart("shop", web)
	testScenarios(t, revisions, map[string]scenario{
		"is named": {change: sides{chart, chart + file("shop/values.yaml", "a: 1\n<<<<<<< HEAD\nb: 1\n=======")}, fault: "values.yaml:2:1: the file has merge conflict markers"},
	})
}

func TestAFieldOfAnotherAPIVersion(t *testing.T) {
	pool := func(field string) string { return file("a.yaml", with(web, "replicas: 3", "replicas: 3\n  "+field)) }
	testScenarios(t, revisions, map[string]scenario{
		"can be removed":            {change: sides{pool("revisionHistoryLimit: 1"), pool("")}},
		"unlike one of no version":  {change: sides{pool("future: 1"), pool("")}, blocked: notKnown},
		"its new place is compared": {change: sides{pool("rolloutAfter: '2030-01-01T00:00:00Z'"), pool("rollout: {after: '2030-01-01T00:00:00Z'}")}, blocked: notAllowed},
	})
}

func TestArgumentsInTheFormOfAnotherAPIVersion(t *testing.T) {
	template := func(arguments string) string {
		return file("a.yaml", web+object("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfigTemplate", "spare",
			"spec: {template: {spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: "+arguments+"}}}}}"))
	}
	asMap, asList := template("{v: '2'}"), template("[{name: v, value: '2'}]")
	testScenarios(t, revisions, map[string]scenario{
		"are refused":     {change: sides{asList, asMap}, blocked: "admission/refused"},
		"can be repaired": {change: sides{asMap, asList}},
	})
}

func TestAnOverlayCompletesAManifest(t *testing.T) {
	overlay := file("version.yaml", "#@overlay/match by=overlay.subset({\"kind\": \"KubeadmControlPlane\"})\n---\nspec:\n  version: v1.33.2") + file("web.yaml", web)
	plane := object("controlplane.cluster.x-k8s.io/v1beta1", "KubeadmControlPlane", "plane",
		"spec:\n  replicas: 3\n  kubeadmConfigSpec: {}\n  machineTemplate: {infrastructureRef: {apiVersion: "+infrastructure+", kind: DockerMachineTemplate, name: a}}")
	plain := file("plane.yaml", plane)
	withoutConditionType := object("controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlane", "plane",
		"spec:\n  replicas: 3\n  version: v1.33.1\n  machineTemplate: {spec: {readinessGates: [{polarity: Positive}], "+
			"infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}}}")
	const refused = "admission/refused"
	testScenarios(t, revisions, map[string]scenario{
		"a new object passes":         {change: adding(overlay, plain), says: "plane: rolls no"},
		"a removed field is unknown":  {change: sides{overlay + file("plane.yaml", plane+"  version: v1.33.1"), overlay + plain}, blocked: notKnown, omits: refused},
		"another fault stays":         {change: adding(overlay, with(plain, "replicas: 3", "replicas: 2")), blocked: refused},
		"another field is missing":    {change: adding(overlay, file("plane.yaml", withoutConditionType)), blocked: refused},
		"an overlay for another kind": {change: adding(with(overlay, "KubeadmControlPlane", "MachineDeployment"), plain), blocked: refused},
		"Flux runs no ytt":            {change: sides{overlay + reconciled(banner, ""), overlay + reconciled(banner+plane, "")}, blocked: refused},
	})
}

func TestRemovingASwitchedOffTemplate(t *testing.T) {
	chart := pipelinetest.Chart("shop", web) + file("nodes.yaml", tunedNodePool+with(machinePool, "join", "spot-boot"))
	remove := func(manifest string) sides {
		return removing(chart, file("shop/templates/extra.yaml", "{{- if .Values.extra }}\n"+manifest+"{{- end }}"))
	}
	testScenarios(t, revisions, map[string]scenario{
		"an unused ConfigMap":  {change: remove(banner)},
		"one that a pool uses": {change: remove(with(banner, "banner", "tuning")), blocked: notKnown},
		"a bootstrap Secret":   {change: remove(object("v1", "Secret", "spot-boot", "stringData: {value: a}")), blocked: notKnown},
		"one of any name":      {change: remove(with(banner, "banner", "{{ .Values.name }}")), blocked: notKnown},
		"a pool":               {change: remove(machinePool), blocked: notKnown},
	})
}
