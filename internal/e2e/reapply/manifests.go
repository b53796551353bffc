package reapply

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

const ownedLabel = "topology.cluster.x-k8s.io/owned"

var (
	kindsInGit     = regexp.MustCompile(`(x-k8s|hypershift).* \w*(Cluster|Class|ControlPlane|Deployment|Pool|Check|Template)$|^v1 ConfigMap$`)
	controllerKeys = regexp.MustCompile(ownedLabel + `|openshift.io/(nodePool|canonical)|^machinedeployment\.|^kubectl\.|^runtime\.|\.internal\.`)
	heldUpgrade    = regexp.MustCompile(`defer-upgrade|hold-upgrade`)
)

// Manifests derives from the objects of a cluster the manifests that a user keeps in git.
func Manifests(t *testing.T, live []Object) []Object {
	t.Helper()
	hostedNamespaces := map[string]bool{}
	for _, o := range live {
		if o["kind"] == "NodePool" {
			hostedNamespaces[fmt.Sprint(at(o, "metadata")["namespace"], "-", at(o, "spec")["clusterName"])] = true
		}
	}

	var out []Object
	for _, o := range clone(t, live) {
		metadata := at(o, "metadata")
		_, owned := at(metadata, "labels")[ownedLabel]
		isGenerated := hostedNamespaces[fmt.Sprint(metadata["namespace"])] || owned && o["kind"] != "Cluster"
		if isGenerated || !kindsInGit.MatchString(fmt.Sprint(o["apiVersion"], " ", o["kind"])) {
			continue
		}
		removeServerFields(o)
		out = append(out, o)
	}
	return out
}

func removeServerFields(o Object) {
	delete(o, "status")
	maps.DeleteFunc(at(o, "metadata"), func(key string, _ any) bool {
		return !slices.Contains([]string{"name", "namespace", "labels", "annotations"}, key)
	})
	for _, section := range []string{"labels", "annotations"} {
		maps.DeleteFunc(at(o, "metadata", section), func(key string, _ any) bool { return controllerKeys.MatchString(key) })
	}
	spec := at(o, "spec")
	delete(spec, "providerIDList")
	if spec["topology"] != nil {
		delete(spec, "controlPlaneEndpoint")
		delete(spec, "controlPlaneRef")
		delete(spec, "infrastructureRef")
	}
}

func scaledUp(t *testing.T, manifests []Object) []Object {
	out := clone(t, manifests)
	for _, o := range out {
		for _, pool := range workers(o) {
			pool["replicas"] = replicas(pool) + 1
		}
	}
	return out
}

func paused(t *testing.T, manifests []Object) []Object {
	out := clone(t, manifests)
	for _, o := range out {
		switch spec := at(o, "spec"); {
		case spec == nil:
		case o["kind"] == "Cluster":
			spec["paused"] = true
		case o["kind"] == "NodePool":
			spec["pausedUntil"] = "true"
		}
	}
	return out
}

const machineConfig = `apiVersion: machineconfiguration.openshift.io/v1
kind: MachineConfig
metadata: {name: again}
spec: {kernelArguments: [quiet]}
`

// Rolling returns the manifests with an edit that replaces the machines of a worker pool, or nil if no
// edit can reach any.
func Rolling(t *testing.T, manifests []Object) []Object {
	t.Helper()
	out := clone(t, manifests)
	for _, o := range out {
		pools := workers(o)
		if len(pools) == 0 || heldUpgrade.MatchString(fmt.Sprint(o)) || at(o, "spec", "platform")["type"] == "None" {
			continue
		}
		switch pool := pools[0]; {
		case o["kind"] == "NodePool":
			configs, _ := pool["config"].([]any)
			pool["config"] = append(configs, Object{"name": "again"})
			metadata := Object{"name": "again", "namespace": at(o, "metadata")["namespace"]}
			out = append(out, Object{"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": Object{"config": machineConfig}})
		case o["kind"] == "Cluster":
			pool["failureDomain"] = "elsewhere"
		case at(pool, "template", "spec") != nil:
			at(pool, "template", "spec")["failureDomain"] = "elsewhere"
		default:
			continue
		}
		return out
	}
	return nil
}

// workers returns the specs and topology entries of the worker pools that have replicas.
func workers(o Object) []Object {
	entries, _ := at(o, "spec", "topology", "workers")["machineDeployments"].([]any)
	if o["kind"] == "MachineDeployment" || o["kind"] == "NodePool" {
		entries = []any{o["spec"]}
	}
	var out []Object
	for _, entry := range entries {
		if pool, _ := entry.(Object); replicas(pool) > 0 {
			out = append(out, pool)
		}
	}
	return out
}

func replicas(pool Object) int {
	n, _ := pool["replicas"].(float64)
	return int(n)
}

// at returns the map at a path, or nil.
func at(o Object, path ...string) Object {
	for _, key := range path {
		o, _ = o[key].(Object)
	}
	return o
}

func clone(t *testing.T, objects []Object) []Object {
	text, err := json.Marshal(objects)
	require.NoError(t, err)
	var out []Object
	require.NoError(t, json.Unmarshal(text, &out))
	return out
}
