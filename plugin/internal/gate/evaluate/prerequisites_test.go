package evaluate_test

import "testing"

func TestRemovedPullSecret(t *testing.T) {
	const warning = "warning rollout/missing-secret"
	hosted := object("hypershift.openshift.io/v1beta1", "HostedCluster", "shop", "spec: {pullSecret: {name: pull}, platform: {type: Agent}}")
	secret := object("v1", "Secret", "pull", "stringData: {.dockerconfigjson: first}")
	external := object("external-secrets.io/v1", "ExternalSecret", "login", "spec: {target: {name: pull}, dataFrom: [{extract: {key: a}}]}")
	change := func(before, after string) sides { return sides{synced(hosted+before, ""), synced(hosted+after, "")} }
	testScenarios(t, wholeFolders, map[string]scenario{
		"the Secret is pruned":         {change: change(secret, ""), says: warning},
		"its ExternalSecret is pruned": {change: change(external, ""), says: warning},
		"an ExternalSecret takes over": {change: change(secret, external), omits: warning},
		"its content changes":          {change: change(secret, with(secret, "first", "second")), omits: warning},
	})
}

func TestContentThatMachinesReadAtBoot(t *testing.T) {
	const finding = "rollout/edit-ignored...Secret join"
	files := synced(workers("MachineDeployment", "", "3", "Docker")+object("v1", "Secret", "join", "stringData: {value: one}"), "")
	testScenarios(t, revisions, map[string]scenario{
		"it is edited":          {change: replacing(files, "value: one", "value: two"), says: finding},
		"it is only encoded":    {change: replacing(files, "stringData: {value: one}", "data: {value: b25l}"), omits: finding},
		"the pool rolls anyway": {change: replacing(files, "value: one", "value: two", "v1.32.1", "v1.32.2"), blocked: notAllowed, omits: finding},
	})
}

func TestAnAPIVersionThatIsNotServedYet(t *testing.T) {
	const refusal = "admission/refused...does not serve v1beta2"
	core := func(version string) string {
		return object("operator.cluster.x-k8s.io/v1alpha2", "CoreProvider", "cluster-api", "spec: {version: "+version+"}")
	}
	adding := func(o, from, to string) sides { return sides{synced(core(from), ""), synced(core(to)+o, "")} }
	config := object("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfigTemplate", "web", "spec: {template: {spec: {format: cloud-config}}}")
	testScenarios(t, wholeFolders, map[string]scenario{
		"a new pool":               {change: adding(web, "v1.10.4", "v1.10.4"), blocked: refusal},
		"a kind of kubeadm":        {change: adding(config, "v1.10.4", "v1.10.4"), blocked: refusal},
		"a release that serves it": {change: adding(web, "v1.11.0", "v1.11.0"), omits: refusal},
		"together with an upgrade": {change: adding(web, "v1.10.4", "v1.11.0"), omits: refusal},
		"the base already uses it": {change: replacing(synced(core("v1.10.4")+web, ""), "replicas: 3", "replicas: 4"), omits: refusal},
	})
}
