package policy

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// pinnedPoolsSample raises the version of every worker pool in a Cluster's topology. Like the other
// samples here, it is a request of a given size for measuring a policy's cost.
func pinnedPoolsSample(pools int) Write {
	cluster := func(pin string) *unstructured.Unstructured {
		entries := make([]any, pools)
		for i := range entries {
			entries[i] = map[string]any{"class": "workers", "name": fmt.Sprintf("workers-%04d", i), "version": pin}
		}
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": wellknown.ClusterAPIV1Beta2, "kind": "Cluster", "metadata": map[string]any{"name": "sample", "namespace": "default"},
			"spec": map[string]any{"topology": map[string]any{"version": "v1.33.0", "workers": map[string]any{"machineDeployments": entries}}},
		}}
	}
	return Write{Old: cluster("v1.32.0"), New: cluster("v1.33.0"), Resource: schema.GroupVersionResource(clusters)}
}

func newSampleObject(apiVersion, kind string, fields map[string]any) *unstructured.Unstructured {
	o := &unstructured.Unstructured{Object: fields}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace("default")
	if o.GetName() == "" {
		o.SetName("sample")
	}
	return o
}

// autoscaledPoolsSample adds autoscaled machine pools to a Cluster's topology.
func autoscaledPoolsSample(pools int) Write {
	entries := make([]any, pools)
	for i := range entries {
		entries[i] = map[string]any{"class": "workers", "name": fmt.Sprintf("workers-%04d", i), "metadata": map[string]any{"annotations": map[string]any{
			wellknown.AutoscalerMinSizeAnnotation: "1", wellknown.AutoscalerMaxSizeAnnotation: "5",
		}}}
	}
	old := newSampleObject(wellknown.ClusterAPIV1Beta2, "Cluster", map[string]any{"spec": map[string]any{"topology": map[string]any{"version": "v1.33.0"}}})
	next := old.DeepCopy()
	_ = unstructured.SetNestedSlice(next.Object, entries, "spec", "topology", "workers", "machinePools")
	return Write{Old: old, New: next, Resource: schema.GroupVersionResource(clusters)}
}

// controlPlaneSample changes the given number of files in a KubeadmControlPlane.
func controlPlaneSample(files int) Write {
	controlPlane := func(content string) *unstructured.Unstructured {
		list := make([]any, files)
		for i := range list {
			list[i] = map[string]any{"path": fmt.Sprintf("/etc/%04d", i), "content": content}
		}
		return newSampleObject(wellknown.ControlPlaneV1Beta2, "KubeadmControlPlane", map[string]any{
			"metadata": map[string]any{"annotations": map[string]any{"rollout-pin.dev/allow-rollout": "sample"}},
			"spec":     map[string]any{"version": "v1.33.0", "kubeadmConfigSpec": map[string]any{"files": list}},
		})
	}
	return Write{Old: controlPlane("a"), New: controlPlane("b"), Resource: schema.GroupVersionResource(controlPlanes)}
}

// nodePoolSample changes the given number of annotations, none of which the operator owns.
func nodePoolSample(annotations int) Write {
	pool := func(value string) *unstructured.Unstructured {
		all := map[string]any{}
		for i := range annotations {
			all[fmt.Sprintf("example.com/%04d", i)] = value
		}
		return newSampleObject(wellknown.HyperShiftV1Beta1, "NodePool", map[string]any{"metadata": map[string]any{"annotations": all}})
	}
	return Write{Old: pool("a"), New: pool("b"), Resource: schema.GroupVersionResource(nodePools)}
}

// tokenSecretSample deletes an expired token Secret. It ignores the size.
func tokenSecretSample(int) Write {
	return Write{Resource: schema.GroupVersionResource(secrets), Old: newSampleObject("v1", "Secret", map[string]any{"metadata": map[string]any{
		"name": "token-workers-c3481e6f", "annotations": map[string]any{
			wellknown.NodePoolAnnotation: "clusters/workers", "hypershift.openshift.io/ignition-token-expiration-timestamp": "2026-01-01T00:00:00Z",
		},
	}})}
}
