package controllers

import (
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

var keepOpen = flag.String("keep-open", "", "write the server's kubeconfig to this file, and run until interrupted")

// TestManagementCluster is `make management-cluster`: an API server with Cluster API's CRDs and webhooks, to which
// other programs can add providers and apply their templates. Only the controller of ClusterClasses runs.
func TestManagementCluster(t *testing.T) {
	p := startPlane(t, planeOptions{converts: true, isExternal: true})

	p.kubectl(t, []byte(`
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: probe}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: probe}`), "create", "--validate=false", "-f", "-")
	group := p.kubectl(t, nil, "get", "clusters.v1beta2.cluster.x-k8s.io", "probe", "-o", "jsonpath={.spec.controlPlaneRef.apiGroup}")
	require.Equal(t, "controlplane.cluster.x-k8s.io", string(group), "the webhook converts the reference")
	p.kubectl(t, nil, "delete", "clusters.cluster.x-k8s.io", "probe", "--wait=false")

	p.kubectl(t, []byte(`
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: probe}
spec:
  infrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: ProbeClusterTemplate, name: probe}}
  controlPlane: {ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: probe}}`), "create", "--validate=false", "-f", "-")
	p.kubectl(t, nil, "wait", "--for=condition=Paused=False", "--timeout=5m", "clusterclass/probe") // Its controller runs.
	p.kubectl(t, nil, "delete", "clusterclass", "probe")

	if *keepOpen == "" {
		return
	}
	interrupted, stop := signal.NotifyContext(t.Context(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	kubeconfig, err := os.ReadFile(p.kubeconfig)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(*keepOpen, kubeconfig, 0o600))
	fmt.Printf("The server is ready, and Ctrl-C stops it. Use it with --kubeconfig %s\n", *keepOpen)
	<-interrupted.Done()
	require.NoError(t, os.Remove(*keepOpen))
}
