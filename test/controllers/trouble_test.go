package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// protect puts a pod on every node that a budget does not let go.
func protect(t *testing.T, w *world) { w.occupy(t, func(*clusterv1.Machine) bool { return true }) }

// protectWorkers does so on all but the control plane.
func protectWorkers(t *testing.T, w *world) {
	w.occupy(t, func(m *clusterv1.Machine) bool { return !util.IsControlPlaneMachine(m) })
}

func (w *world) occupy(t *testing.T, which func(*clusterv1.Machine) bool) {
	t.Helper()
	w.eachNode(t, func(c client.Client, m *clusterv1.Machine) {
		if !which(m) {
			return
		}
		space := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
		require.NoError(t, client.IgnoreAlreadyExists(c.Create(t.Context(), space)))
		app := map[string]string{"app": "shop"}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shop-" + m.Name, Labels: app}, Spec: corev1.PodSpec{NodeName: m.Name}}
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "shop", UID: "1"}}
		require.NoError(t, c.Create(t.Context(), pod))
		one := intstr.FromInt32(1)
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shop"}, Spec: policyv1.PodDisruptionBudgetSpec{MinAvailable: &one, Selector: &metav1.LabelSelector{MatchLabels: app}}}
		require.NoError(t, client.IgnoreAlreadyExists(c.Create(t.Context(), budget)))
	})
}

// attach leaves a volume at every node.
func attach(t *testing.T, w *world) {
	w.eachNode(t, func(c client.Client, m *clusterv1.Machine) {
		volume := "volume-" + m.Name
		require.NoError(t, c.Create(t.Context(), &storagev1.VolumeAttachment{
			ObjectMeta: metav1.ObjectMeta{Name: volume}, Status: storagev1.VolumeAttachmentStatus{Attached: true},
			Spec: storagev1.VolumeAttachmentSpec{NodeName: m.Name, Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: &volume}},
		}))
	})
}

// hook gives every machine one that nobody takes away.
func hook(when string) func(*testing.T, *world) {
	return func(t *testing.T, w *world) {
		w.eachNode(t, func(_ client.Client, m *clusterv1.Machine) {
			w.annotate(t, m, when+".delete.hook.machine.cluster.x-k8s.io/backup")
		})
	}
}

// condemn marks a worker as unhealthy where none may be replaced.
func condemn(t *testing.T, w *world) {
	t.Helper()
	check := &clusterv1.MachineHealthCheck{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: "workers"}}
	check.Spec.ClusterName, check.Spec.Selector.MatchLabels = "shop", map[string]string{"pool": "md-0"}
	require.NoError(t, w.plane.client.Create(t.Context(), check))
	md := w.list(t.Context(), &clusterv1.MachineDeploymentList{})[0].(*clusterv1.MachineDeployment)
	old, none := md.DeepCopy(), intstr.FromInt32(0)
	md.Spec.Remediation.MaxInFlight = &none
	require.NoError(t, w.plane.client.Patch(t.Context(), md, client.MergeFrom(old)))
	done := false
	w.eachNode(t, func(_ client.Client, m *clusterv1.Machine) {
		if !util.IsControlPlaneMachine(m) && !done {
			w.annotate(t, m, clusterv1.RemediateMachineAnnotation)
			done = true
		}
	})
}

func remove(kind, name string) func(*testing.T, *world) {
	return func(t *testing.T, w *world) {
		o := &unstructured.Unstructured{}
		o.SetGroupVersionKind(schema.GroupVersionKind{Group: clusterv1.GroupVersion.Group, Version: clusterv1.GroupVersion.Version, Kind: kind})
		o.SetNamespace(w.namespace)
		o.SetName(name)
		require.NoError(t, w.plane.client.Delete(t.Context(), o))
	}
}

// eachNode visits the machines of a world that have nodes, with their cluster.
func (w *world) eachNode(t *testing.T, visit func(client.Client, *clusterv1.Machine)) {
	t.Helper()
	for _, o := range w.list(t.Context(), &clusterv1.MachineList{}) {
		if m := o.(*clusterv1.Machine); m.Status.NodeRef.Name != "" {
			visit(w.plane.workloads.of(client.ObjectKey{Namespace: w.namespace, Name: m.Spec.ClusterName}), m)
		}
	}
}

func (w *world) annotate(t *testing.T, m *clusterv1.Machine, key string) {
	t.Helper()
	old := m.DeepCopy()
	if m.Annotations == nil {
		m.Annotations = map[string]string{}
	}
	m.Annotations[key] = "me"
	require.NoError(t, w.plane.client.Patch(t.Context(), m, client.MergeFrom(old)))
}

// giveUp makes the failure of machines without a node terminal. Any other takes minutes to count.
func (w *world) giveUp(t *testing.T) {
	t.Helper()
	for _, o := range w.list(t.Context(), &clusterv1.MachineList{}) {
		if m := o.(*clusterv1.Machine); !m.Status.NodeRef.IsDefined() {
			patch := `{"status": {"deprecated": {"v1beta1": {"failureReason": "CreateError", "failureMessage": "` + w.broken + `"}}}}`
			require.NoError(t, w.plane.client.Status().Patch(t.Context(), m, client.RawPatch(types.MergePatchType, []byte(patch))))
		}
	}
}
