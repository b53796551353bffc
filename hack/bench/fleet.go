package main

import (
	"fmt"
	"net/http"
	"strings"

	"sigs.k8s.io/yaml"
)

const (
	machinesPerPool = 5
	poolsPerCluster = 10
	hyperShiftAPI   = "hypershift.openshift.io/v1beta1"
	clusterAPI      = "cluster.x-k8s.io/v1beta2"
	releaseImage    = "quay.io/openshift-release-dev/ocp-release:4.18.6-x86_64"
	longAgo         = "2026-01-01T09:00:00Z"
)

// customKinds are the watched kinds but Secrets, with their API versions.
var customKinds = map[string]string{
	"NodePool": hyperShiftAPI, "HostedCluster": hyperShiftAPI, "HostedControlPlane": hyperShiftAPI,
	"Cluster": clusterAPI, "MachineDeployment": clusterAPI, "MachineSet": clusterAPI, "Machine": clusterAPI,
}

func resourceOf(kind string) string { return strings.ToLower(kind) + "s" }

// install defines the kinds, without schemas, and waits until the server lists them.
func (a *apiServer) install() error {
	for kind, apiVersion := range customKinds {
		group, version, _ := strings.Cut(apiVersion, "/")
		_, err := a.request(http.MethodPost, a.url+"/apis/apiextensions.k8s.io/v1/customresourcedefinitions", fmt.Sprintf(`{
"metadata": {"name": "%[1]s.%[2]s"},
"spec": {"group": %[2]q, "scope": "Namespaced", "names": {"plural": %[1]q, "kind": %[3]q}, "versions": [{"name": %[4]q, "served": true, "storage": true,
  "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}`, resourceOf(kind), group, kind, version))
		if err != nil {
			return err
		}
	}
	for kind, apiVersion := range customKinds {
		if err := a.await(a.url + "/apis/" + apiVersion + "/namespaces/none/" + resourceOf(kind)); err != nil {
			return err
		}
	}
	return nil
}

// conditions are in order. A type that begins with "!" is False.
func conditions(types ...string) string {
	var out []string
	for _, name := range types {
		status := "True"
		if rest, negated := strings.CutPrefix(name, "!"); negated {
			name, status = rest, "False"
		}
		out = append(out, fmt.Sprintf(`{"type":%q,"status":%q,"reason":"AsExpected","message":"","observedGeneration":1,"lastTransitionTime":%q}`, name, status, longAgo))
	}
	return `"conditions":[` + strings.Join(out, ",") + "]"
}

// storedFleet makes HostedClusters whose NodePools are at rest, as etcd holds them.
func storedFleet(pools int) ([]object, error) {
	fields, err := yaml.YAMLToJSON([]byte(strings.TrimPrefix(managers(20), "  managedFields:\n")))
	if err != nil {
		return nil, err
	}
	var out []object
	add := func(kind, namespace, name, metadata, rest string) {
		apiVersion, folder := "v1", resourceOf(kind)
		if custom, ok := customKinds[kind]; ok {
			group, _, _ := strings.Cut(custom, "/")
			apiVersion, folder = custom, group+"/"+folder
		}
		out = append(out, object{folder + "/" + namespace + "/" + name, fmt.Appendf(nil,
			`{"apiVersion":%q,"kind":%q,"metadata":{"name":%q,"namespace":%q,"uid":"00000000-0000-0000-0000-%012d","generation":1,"creationTimestamp":%q,%s"managedFields":%s},%s}`,
			apiVersion, kind, name, namespace, len(out), longAgo, metadata, fields, rest)})
	}
	for p := range pools {
		hosted, name, hash := fmt.Sprint("site-", p/poolsPerCluster), fmt.Sprint("pool-", p), fmt.Sprintf("%08x", uint32(p)*2654435761)
		space := "clusters-" + hosted
		platform := `"platform":{"type":"AWS"},"release":{"image":"` + releaseImage + `"}`
		if p%poolsPerCluster == 0 {
			add("HostedCluster", "clusters", hosted, "", `"spec":{`+platform+`},"status":{`+conditions("Available", "ReconciliationSucceeded", "!Degraded")+"}")
		}
		add("NodePool", "clusters", name, `"annotations":{"hypershift.openshift.io/nodePoolCurrentConfigVersion":"`+hash+`"},`,
			fmt.Sprintf(`"spec":{"clusterName":%q,"replicas":%d,"management":{"upgradeType":"Replace"},%s},"status":{"replicas":%[2]d,"version":"4.18.6",%[4]s}`, hosted, machinesPerPool, platform,
				conditions("Ready", "AllMachinesReady", "AllNodesHealthy", "ValidReleaseImage", "ValidGeneratedPayload", "ReachedIgnitionEndpoint", "!UpdatingConfig", "!UpdatingVersion", "!UpdatingPlatformMachineTemplate")))
		owner := `"annotations":{"hypershift.openshift.io/nodePool":"clusters/` + name + `"},`
		ownedBy := func(kind string) string {
			return fmt.Sprintf(`%s"labels":{"cluster.x-k8s.io/cluster-name":%q},"ownerReferences":[{"apiVersion":%q,"kind":%q,"name":%q,"uid":"0","controller":true}],`, owner, hosted, clusterAPI, kind, name)
		}
		machine := fmt.Sprintf(`{"clusterName":%q,"version":"4.18.6","bootstrap":{"dataSecretName":"user-data-%s-%s"}}`, hosted, name, hash)
		workload := fmt.Sprintf(`"spec":{"clusterName":%q,"replicas":%d,"template":{"spec":%s}},"status":{"observedGeneration":1,"replicas":%[2]d,"upToDateReplicas":%[2]d,"readyReplicas":%[2]d,"availableReplicas":%[2]d,%[4]s}`,
			hosted, machinesPerPool, machine, conditions("MachinesReady", "MachinesUpToDate", "!ScalingUp", "!ScalingDown", "!Paused"))
		add("MachineDeployment", space, name, owner, workload)
		add("MachineSet", space, name, ownedBy("MachineDeployment"), workload)
		for m := range machinesPerPool {
			add("Machine", space, fmt.Sprint(name, "-", m), ownedBy("MachineSet"), fmt.Sprintf(`"spec":%s,"status":{"phase":"Running","nodeRef":{"name":"%s-%d"},%s}`, machine, name, m,
				conditions("Available", "Ready", "UpToDate", "BootstrapConfigReady", "InfrastructureReady", "NodeHealthy", "NodeReady", "!Paused", "!Deleting")))
		}
		for _, kind := range []string{"token", "user-data"} {
			add("Secret", space, kind+"-"+name+"-"+hash, owner, `"type":"Opaque","data":{"value":"`+strings.Repeat(hash, 300)+`"}`)
		}
	}
	return out, nil
}
