package controllers

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// provider plays what is outside of Cluster API: an infrastructure, kubelets and
// the pods of control planes.
type provider struct {
	client    client.Client
	workloads *workloads
	// broken is why no further machine comes up, "" when they do.
	broken string
	// mute machines come up, but do not become nodes.
	mute bool
}

// step brings every machine of a namespace up that has its bootstrap data.
func (p *provider) step(ctx context.Context, namespace string) error {
	clusters := &unstructured.UnstructuredList{}
	clusters.SetGroupVersionKind(infrastructure("DockerClusterList"))
	if err := p.client.List(ctx, clusters, client.InNamespace(namespace)); err != nil {
		return err
	}
	for i := range clusters.Items {
		if err := p.set(ctx, &clusters.Items[i], map[string]any{
			"spec":   map[string]any{"controlPlaneEndpoint": map[string]any{"host": "127.0.0.1", "port": int64(6443)}},
			"status": provisioned,
		}); err != nil {
			return err
		}
	}
	machines := &clusterv1.MachineList{}
	if err := p.client.List(ctx, machines, client.InNamespace(namespace)); err != nil {
		return err
	}
	for i := range machines.Items {
		if err := p.machine(ctx, &machines.Items[i]); err != nil {
			return fmt.Errorf("machine %s: %w", machines.Items[i].Name, err)
		}
	}
	return nil
}

var provisioned = map[string]any{"initialization": map[string]any{"provisioned": true}}

func (p *provider) machine(ctx context.Context, m *clusterv1.Machine) error {
	if m.Spec.Bootstrap.DataSecretName == nil || !m.DeletionTimestamp.IsZero() {
		return nil
	}
	infra := &unstructured.Unstructured{}
	infra.SetGroupVersionKind(infrastructure(m.Spec.InfrastructureRef.Kind))
	if err := p.client.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.InfrastructureRef.Name}, infra); err != nil {
		return client.IgnoreNotFound(err)
	}
	id, _, _ := unstructured.NestedString(infra.Object, "spec", "providerID")
	failure := p.broken
	if image, _, _ := unstructured.NestedString(infra.Object, "spec", "customImage"); image == missingImage {
		failure = "image not found: " + image
	}
	switch {
	case id != "":
	case failure != "":
		return p.set(ctx, infra, map[string]any{"status": map[string]any{"conditions": []any{map[string]any{
			"type": "Ready", "status": "False", "reason": "ProvisioningFailed", "message": failure, "lastTransitionTime": m.CreationTimestamp.UTC().Format(time.RFC3339),
		}}}})
	default:
		id = "docker:////" + m.Name
		if err := p.set(ctx, infra, map[string]any{"spec": map[string]any{"providerID": id}, "status": provisioned}); err != nil {
			return err
		}
	}
	if p.mute && m.Status.NodeRef.Name == "" {
		return nil
	}
	return p.kubelet(ctx, m, id)
}

// set merges fields into an object, without a request when they are there.
func (p *provider) set(ctx context.Context, o *unstructured.Unstructured, fields map[string]any) error {
	before := o.DeepCopy()
	merge(o.Object, fields)
	data, err := client.MergeFrom(before).Data(o)
	if err != nil || string(data) == "{}" {
		return err
	}
	return p.client.Patch(ctx, o, client.MergeFrom(before))
}

func merge(into, fields map[string]any) {
	for key, v := range fields {
		if more, ok := v.(map[string]any); ok {
			if old, ok := into[key].(map[string]any); ok {
				merge(old, more)
				continue
			}
		}
		into[key] = v
	}
}

// kubelet registers the node of a machine, and runs a control plane on it.
func (p *provider) kubelet(ctx context.Context, m *clusterv1.Machine, id string) error {
	c := p.workloads.of(client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.ClusterName})
	ready := metav1.Now()
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: m.Name, Labels: map[string]string{}}, Spec: corev1.NodeSpec{ProviderID: id}}
	node.Status.NodeInfo.KubeletVersion = m.Spec.Version
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastTransitionTime: ready}}
	for _, t := range []corev1.NodeConditionType{corev1.NodeMemoryPressure, corev1.NodeDiskPressure, corev1.NodePIDPressure} {
		node.Status.Conditions = append(node.Status.Conditions, corev1.NodeCondition{Type: t, Status: corev1.ConditionFalse, LastTransitionTime: ready})
	}
	objects := []client.Object{node}
	if util.IsControlPlaneMachine(m) {
		if err := p.certify(ctx, m); err != nil {
			return err
		}
		const role = "node-role.kubernetes.io/control-plane"
		node.Labels[role] = ""
		node.Spec.Taints = []corev1.Taint{{Key: role, Effect: corev1.TaintEffectNoSchedule}}
		objects = append(objects, &corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "kubeadm-config"},
			Data:       map[string]string{"ClusterConfiguration": "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"},
		})
		for _, component := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler"} {
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: component + "-" + m.Name, Annotations: map[string]string{corev1.MirrorPodAnnotationKey: ""}}}
			pod.Spec.NodeName, pod.Status.Phase = m.Name, corev1.PodRunning
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			objects = append(objects, pod)
		}
	}
	for _, o := range objects {
		err := c.Get(ctx, client.ObjectKeyFromObject(o), o.DeepCopyObject().(client.Object))
		if apierrors.IsNotFound(err) {
			err = c.Create(ctx, o)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// certify notes when the certificates of a control plane machine expire, which
// Cluster API would otherwise ask the machine.
func (p *provider) certify(ctx context.Context, m *clusterv1.Machine) error {
	config := &unstructured.Unstructured{}
	config.SetGroupVersionKind(bootstrapv1.GroupVersion.WithKind("KubeadmConfig"))
	if err := p.client.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.Bootstrap.ConfigRef.Name}, config); err != nil {
		return client.IgnoreNotFound(err)
	}
	return p.set(ctx, config, map[string]any{"metadata": map[string]any{"annotations": map[string]any{
		clusterv1.MachineCertificatesExpiryDateAnnotation: m.CreationTimestamp.AddDate(1, 0, 0).UTC().Format(time.RFC3339),
	}}})
}

func infrastructure(kind string) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: kind}
}
