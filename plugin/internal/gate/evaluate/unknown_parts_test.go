package evaluate_test

import "testing"

func TestAnEditOfAReferencedObjectOfAnUnknownKind(t *testing.T) {
	const unknown = "unknown whether changing spec.size"
	const template = "apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate"
	pool := workers("MachineDeployment", "", "3", "Docker")
	edited := func(referrer, group, kind string) sides {
		manifests := with(referrer, "PART", "apiGroup: "+group+", kind: "+kind) + object(group+"/v1", kind, "image-1", "spec: {size: small}")
		return replacing(synced(manifests, ""), "size: small", "size: large")
	}
	infrastructure := with(pool, template, "PART")
	bootstrap := with(pool, "dataSecretName: join", "configRef: {PART, name: image-1}")
	cluster := pool + object("cluster.x-k8s.io/v1beta2", "Cluster", "shop", "spec: {infrastructureRef: {PART, name: image-1}}")

	testScenarios(t, wholeFolders, map[string]scenario{
		"a pool's infrastructure":     {change: edited(infrastructure, "example.com", "NodeGroup"), blocked: unknown},
		"in a group of Cluster API":   {change: edited(infrastructure, "infrastructure.cluster.x-k8s.io", "NodeGroup"), blocked: unknown},
		"a pool's bootstrap data":     {change: edited(bootstrap, "example.com", "NodeSetup"), blocked: unknown},
		"a Cluster's infrastructure":  {change: edited(cluster, "infrastructure.cluster.x-k8s.io", "Site"), blocked: unknown},
		"a template is known to pass": {change: edited(infrastructure, "example.com", "NodeTemplate"), omits: unknown},
	})
}
