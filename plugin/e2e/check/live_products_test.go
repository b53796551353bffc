package check

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

func TestProductIsComparedWithTheCluster(t *testing.T) {
	object := func(name, metadata, spec string) string {
		return "{apiVersion: apps.cozystack.io/v1alpha1, kind: Kubernetes, metadata: {name: " + name + ", namespace: farm" + metadata + "}, spec: {" + spec + "}}"
	}
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, fakekube.Kind{Group: "apps.cozystack.io", Version: "v1alpha1", Resource: "kuberneteses", Kind: "Kubernetes"})
	server.Add(t, object("plum", ", resourceVersion: '7'", "version: v1.33, defaulted: true"))
	args := []string{"rp", "check", "-f", "-", "--no-rollout", "--kubeconfig", server.Kubeconfig(t, "farm", "hub")}
	for manifest, want := range map[string]int{
		object("plum", "", "version: v1.33"): 0,
		object("plum", "", "version: v1.34"): 1,
		object("pear", "", "version: v1.34"): 0,
	} {
		var out bytes.Buffer
		require.Equal(t, want, plugin.Main(t.Context(), args, strings.NewReader("---\n"+manifest), &out, &out), "%s: %s", manifest, &out)
	}
}

// The gate cannot know whether such a Secret changed, and would otherwise block every run.
func TestSecretWithAPoolIsNotComparedWithTheCluster(t *testing.T) {
	const secret = `apiVersion: v1
kind: Secret
metadata: {name: pools, namespace: farm}
stringData:
  pool: |
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    metadata: {name: web}
    spec: {replicas: 3}
---
{apiVersion: apps.cozystack.io/v1alpha1, kind: Kubernetes, metadata: {name: plum, namespace: farm}, spec: {}}
`
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, fakekube.Kind{Group: "apps.cozystack.io", Version: "v1alpha1", Resource: "kuberneteses", Kind: "Kubernetes"})
	args := []string{"rp", "check", "-f", "-", "--no-rollout", "--kubeconfig", server.Kubeconfig(t, "farm", "hub")}
	var out bytes.Buffer
	require.Zero(t, plugin.Main(t.Context(), args, strings.NewReader(secret), &out, &out), &out)
	requests := fmt.Sprint(server.Requests())
	require.Contains(t, requests, "kuberneteses")
	require.NotContains(t, requests, "secrets")
}
