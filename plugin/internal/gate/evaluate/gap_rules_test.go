package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

func inHouse(o *evaluate.Options) {
	o.MachineKinds = []kinds.Link{{Group: "example.com", Kind: "Fleet"}}
}

func TestAChartThatIsAtHandButDoesNotRender(t *testing.T) {
	edited := func(template, beside string) sides {
		const fails = `{{ fail "it needs a cluster" }}` + "\n"
		return replacing(released(fails+template, "values: {note: one}")+file("pools/all.yaml", service+beside), "note: one", "note: two")
	}
	tuning := object("v1", "ConfigMap", "tuning", "data: {}")
	namespace := func(apiVersion, kind, name string) string {
		return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n  name: " + name
	}
	host, fleet := object("metal3.io/v1alpha1", "BareMetalHost", "host-1", "spec: {}"), object("example.com/v1", "Fleet", "shop", "spec: {}")
	testScenarios(t, wholeFolders, map[string]scenario{
		"passes with nothing machine-related":     {change: edited(service, web), says: "it can produce nothing machine-related", omits: "assumption"},
		"blocks with a pool":                      {change: edited(web, ""), blocked: notKnown},
		"blocks with the ConfigMap of a NodePool": {change: edited(tuning, tunedNodePool), blocked: notKnown},
		"passes with another ConfigMap":           {change: edited(banner, tunedNodePool)},
		"blocks with the Namespace of a pool":     {change: edited(namespace("v1", "Namespace", "fleet"), web), blocked: notKnown},
		"passes with a Namespace without pools":   {change: edited(namespace("v1", "Namespace", "fleet"), "")},
		"blocks with the Project of a pool":       {change: edited(namespace("project.openshift.io/v1", "Project", "fleet"), web), blocked: notKnown},
		"passes with another Project":             {change: edited(namespace("project.openshift.io/v1", "Project", "team"), web)},
		"blocks with a host of a used provider":   {change: edited(host, workers("MachineDeployment", "", "1", "Metal3")), blocked: notKnown},
		"passes with a host of no provider":       {change: edited(host, web)},
		"blocks with a kind of machineKinds":      {change: edited(fleet, ""), option: inHouse, blocked: notKnown},
		"passes with another kind":                {change: edited(with(fleet, "Fleet", "Widget"), ""), option: inHouse},
	})
}

func TestABrokenKustomization(t *testing.T) {
	broken := func(manifests string) string {
		return file("apps/kustomization.yaml", "resources: [all.yaml, all.yaml]") + file("apps/all.yaml", manifests)
	}
	mistyped := with(broken(banner), ", all.yaml", ", missing.yaml")
	const harmless = "none of its files is machine-related"
	testScenarios(t, revisions, map[string]scenario{
		"an edit of an add-on passes":    {change: replacing(broken(banner), "hello", "goodbye"), says: harmless},
		"its repair passes":              {change: replacing(broken(banner), ", all.yaml", ""), says: harmless},
		"its removal passes":             {change: removing(readme, broken(banner)), says: harmless},
		"a new one blocks":               {change: adding(readme, broken(banner)), blocked: notKnown},
		"a pool in the base blocks":      {change: sides{broken(web), broken(banner)}, blocked: notKnown},
		"a changed unit in it blocks":    {change: replacing(broken(remoteRelease("vendor", "")), "1.0.0", "2.0.0"), blocked: notKnown, omits: harmless},
		"a file that git ignores blocks": {change: replacing(mistyped+file(".gitignore", "missing.yaml"), ", missing.yaml", ""), blocked: "missing.yaml"},
		"a file that both lack passes":   {change: replacing(mistyped, ", missing.yaml", ""), says: harmless},
	})
	testScenarios(t, wholeFolders, map[string]scenario{
		"without revisions, an edit blocks": {change: replacing(broken(banner), "hello", "goodbye"), blocked: notKnown},
	})
}

func TestTheClusterOfAProductIsNewOnlyIfTheBaseWouldHaveIt(t *testing.T) {
	deployment := func(name string) string {
		return file(name+".yaml", object("k0rdent.mirantis.com/v1beta1", "ClusterDeployment", name, "spec: {template: aws-1}"))
	}
	addOn := file("apps/kustomization.yaml", "resources: [all.yaml]") + file("apps/all.yaml", banner)
	testScenarios(t, partialFolders, map[string]scenario{
		"the base has others of its kind": {change: adding(deployment("shop"), deployment("blog")), says: "it is a new cluster"},
		"the base has none":               {change: adding(addOn, deployment("blog")), blocked: notKnown},
		"the base is a dump":              {change: sides{file("dump.yaml", stored(web)), deployment("blog")}, blocked: notKnown},
	})
}

func TestAnAddOnWithHiddenValues(t *testing.T) {
	workload := object("apps/v1", "Deployment", "shop", "spec: {replicas: 1}")
	const extra = "{{ range .Values.extraObjects }}\n---\n{{ toYaml . }}\n{{ end }}"
	hidden := func(template string) string {
		return released(template, "valuesFrom: [{kind: Secret, name: values-1}]")
	}
	const assumed = "not evaluated, opaque-value: HelmRelease fleet/shop passes on the assumption"
	testScenarios(t, wholeFolders, map[string]scenario{
		"passes on a stated assumption":           {change: replacing(hidden(workload+extra), "values-1", "values-2"), says: assumed},
		"needs none if it is unchanged":           {change: adding(hidden(workload+extra), readme), omits: assumed},
		"needs none without a list of objects":    {change: replacing(hidden(workload), "values-1", "values-2"), omits: assumed},
		"blocks if it has no workload of its own": {change: replacing(hidden(extra), "values-1", "values-2"), blocked: notKnown, omits: assumed},
	})
}

func TestTheFilesBesideAKustomizationThatLacksOne(t *testing.T) {
	const sync = "spec: {path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}"
	folder := file("apps/kustomization.yaml", "resources: [pool.yaml, missing.yaml]") + file("apps/pool.yaml", web)
	lacking := file("sync.yaml", object("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "apps", sync)) + folder
	unlisted := file("apps/other.yaml", with(web, "name: web", "name: other"))
	testScenarios(t, revisions, map[string]scenario{
		"a script passes":             {change: editedBeside(lacking, "apps/list.sh", "echo first")},
		"without Flux it may make it": {change: editedBeside(folder, "apps/list.sh", "echo first"), blocked: notKnown},
		"an unlisted pool blocks":     {change: adding(lacking, unlisted), blocked: notKnown},
		"a script with a pool blocks": {change: adding(lacking, file("apps/apply.sh", "kubectl apply -f - <<EOF\n"+web+"\nEOF")), blocked: notKnown},
	})
}
