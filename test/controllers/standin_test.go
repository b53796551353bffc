package controllers

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// step is one that a machine goes through when it comes or goes.
type step string

const (
	clusterInfrastructure step = "cluster infrastructure"
	firstControlPlane     step = "first control plane machine"
	bootstrapData         step = "bootstrap data"
	instance              step = "instance"
	nodeJoins             step = "Node"
	deletionHook          step = "hook"
	drain                 step = "drain"
	volumes               step = "volumes"
	termination           step = "termination"
)

// manner is how a provider reports a step that it cannot do.
type manner string

const (
	silence       manner = "silence"
	inConditions  manner = "conditions"
	withSeverity  manner = "conditions with a severity"
	failureFields manner = "failure fields"
	inOwnedObject manner = "an owned object"
)

var manners = []manner{silence, inConditions, withSeverity, failureFields, inOwnedObject}

// standIn is an infrastructure and bootstrap provider with a vocabulary of its own. Each
// call of advance does at most one step for each object.
type standIn struct {
	*world
	*rand.Rand
	// fails is the step that it cannot do for pool, "" if it can do all.
	fails  step
	pool   string
	manner manner
	// injected are the objects that owe the failed step, as "Kind/name".
	injected []string
}

const standInFinalizer = "example.com/instance"

// advance reports whether it did a step.
func (s *standIn) advance(t *testing.T) (did bool) {
	t.Helper()
	cluster := s.list(t.Context(), &clusterv1.ClusterList{})[0].(*clusterv1.Cluster)
	did = s.provisionCluster(t, s.object(t, cluster.Spec.InfrastructureRef))
	for _, o := range s.list(t.Context(), &clusterv1.MachineList{}) {
		did = s.advanceMachine(t, cluster, o.(*clusterv1.Machine)) || did
	}
	for _, o := range s.list(t.Context(), &clusterv1.MachinePoolList{}) {
		did = s.advancePool(t, cluster, o.(*clusterv1.MachinePool)) || did
	}
	return did
}

func (s *standIn) provisionCluster(t *testing.T, infra *unstructured.Unstructured) bool {
	switch {
	case isTrue(infra, "status", "initialization", "provisioned"):
		return false
	case s.fails == clusterInfrastructure:
		return s.fail(t, infra)
	}
	return s.do(t, infra, map[string]any{
		"spec":   map[string]any{"controlPlaneEndpoint": map[string]any{"host": "127.0.0.1", "port": int64(6443)}},
		"status": provisioned,
	})
}

func (s *standIn) advanceMachine(t *testing.T, cluster *clusterv1.Cluster, m *clusterv1.Machine) bool {
	infra := s.object(t, m.Spec.InfrastructureRef)
	if infra == nil {
		return false
	}
	pool := m.Labels[clusterv1.MachineDeploymentNameLabel] + m.Labels[clusterv1.MachineControlPlaneNameLabel]
	id, _, _ := unstructured.NestedString(infra.Object, "spec", "providerID")
	switch {
	case infra.GetDeletionTimestamp() != nil && s.failsAt(termination, pool):
		return s.fail(t, infra)
	case infra.GetDeletionTimestamp() != nil:
		require.NoError(t, s.set(t.Context(), infra, map[string]any{"metadata": map[string]any{"finalizers": nil}}))
		return true
	case m.DeletionTimestamp != nil:
		return false
	case m.Spec.Bootstrap.DataSecretName == nil:
		return s.await(t, infra) || s.bootstrap(t, cluster, s.object(t, m.Spec.Bootstrap.ConfigRef), pool)
	case id == "" && s.failsAt(instance, pool):
		return s.fail(t, infra)
	case id == "" && s.fails == firstControlPlane && util.IsControlPlaneMachine(m):
		return s.fail(t, infra)
	case id == "":
		return s.await(t, infra) || s.do(t, infra, map[string]any{
			"metadata": map[string]any{"finalizers": []any{standInFinalizer}},
			"spec":     map[string]any{"providerID": "docker:////" + m.Name},
			"status":   provisioned,
		})
	case m.Status.NodeRef.IsDefined():
		return false
	case s.failsAt(nodeJoins, pool):
		return s.blame("Machine", m.Name)
	}
	require.NoError(t, s.kubelet(t.Context(), m, id))
	return true
}

func (s *standIn) advancePool(t *testing.T, cluster *clusterv1.Cluster, mp *clusterv1.MachinePool) bool {
	infra := s.object(t, mp.Spec.Template.Spec.InfrastructureRef)
	ids, _, _ := unstructured.NestedSlice(infra.Object, "spec", "providerIDList")
	switch {
	case mp.Spec.Template.Spec.Bootstrap.DataSecretName == nil:
		return s.await(t, infra) || s.bootstrap(t, cluster, s.object(t, mp.Spec.Template.Spec.Bootstrap.ConfigRef), mp.Name)
	case len(ids) < int(*mp.Spec.Replicas) && s.failsAt(instance, mp.Name):
		return s.fail(t, infra)
	case len(ids) < int(*mp.Spec.Replicas):
		ids = append(ids, fmt.Sprintf("docker:////%s-%d", mp.Name, len(ids)))
		return s.do(t, infra, map[string]any{
			"spec":   map[string]any{"providerIDList": ids},
			"status": map[string]any{"ready": true, "replicas": int64(len(ids))},
		})
	}
	did := false
	for i, id := range ids {
		m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: mp.Namespace, Name: fmt.Sprintf("%s-%d", mp.Name, i)}}
		m.Spec.ClusterName, m.Spec.Version = cluster.Name, mp.Spec.Template.Spec.Version
		workload := s.plane.workloads.of(client.ObjectKeyFromObject(cluster))
		if workload.Get(t.Context(), client.ObjectKey{Name: m.Name}, &corev1.Node{}) != nil {
			require.NoError(t, s.kubelet(t.Context(), m, id.(string)))
			did = true
		}
	}
	return did
}

// bootstrap serves the workers. Those of the control plane are kubeadm's.
func (s *standIn) bootstrap(t *testing.T, cluster *clusterv1.Cluster, config *unstructured.Unstructured, pool string) bool {
	switch {
	case config == nil || config.GetKind() == "KubeadmConfig":
		return false
	case isTrue(config, "status", "initialization", "dataSecretCreated"):
		return false
	case !conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition):
		return s.await(t, config)
	case s.failsAt(bootstrapData, pool):
		return s.fail(t, config)
	}
	return s.do(t, config, map[string]any{"status": map[string]any{
		"ready": true, "dataSecretName": config.GetName(), "initialization": map[string]any{"dataSecretCreated": true},
	}})
}

func (s *standIn) failsAt(at step, pool string) bool { return s.fails == at && s.pool == pool }

// blame records an object that owes the failed step, and reports whether it is new.
func (s *standIn) blame(kind, name string) bool {
	if slices.Contains(s.injected, kind+"/"+name) {
		return false
	}
	s.injected = append(s.injected, kind+"/"+name)
	return true
}

// do finishes the step of an object.
func (s *standIn) do(t *testing.T, o *unstructured.Unstructured, fields map[string]any) bool {
	require.NoError(t, s.set(t.Context(), o, fields))
	s.say(t, o, s.condition("Ready", "True"))
	return true
}

// await says, once, that an object is not ready yet. That is a consequence of earlier
// steps, in words that sound no better than a failure's.
func (s *standIn) await(t *testing.T, o *unstructured.Unstructured) bool {
	if s.manner == silence || o.Object["status"] != nil {
		return false
	}
	s.say(t, o, s.condition("Ready", "False"))
	return true
}

// fail reports, once, that an object cannot do its step.
func (s *standIn) fail(t *testing.T, o *unstructured.Unstructured) bool {
	owes := o
	if s.manner == inOwnedObject {
		owes = &unstructured.Unstructured{}
		owes.SetGroupVersionKind(infrastructure("DockerHost"))
		owes.SetNamespace(o.GetNamespace())
		owes.SetName(o.GetName() + "-host")
		owes.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(o, o.GroupVersionKind())})
	}
	if !s.blame(owes.GetKind(), owes.GetName()) {
		return false
	}
	ready, own := s.condition("Ready", "False"), s.condition(s.word()+"Ready", "False")
	switch s.manner {
	case silence:
	case inConditions:
		s.say(t, o, ready, s.condition(s.word(), "True"), own)
	case withSeverity:
		own["severity"] = []string{"Info", "Warning", "Error"}[s.IntN(3)]
		s.say(t, o, own)
	case failureFields:
		require.NoError(t, s.set(t.Context(), o, map[string]any{"status": map[string]any{"failureReason": s.word(), "failureMessage": s.sentence()}}))
	case inOwnedObject:
		s.say(t, o, ready)
		owes.Object["status"] = map[string]any{"conditions": []any{own}}
		require.NoError(t, s.plane.client.Create(t.Context(), owes))
	}
	return true
}

func (s *standIn) say(t *testing.T, o *unstructured.Unstructured, list ...any) {
	require.NoError(t, s.set(t.Context(), o, map[string]any{"status": map[string]any{"conditions": list}}))
}

func (s *standIn) condition(typ, status string) map[string]any {
	return map[string]any{
		"type": typ, "status": status, "reason": s.word(), "message": s.sentence(),
		"lastTransitionTime": time.Now().UTC().Format(time.RFC3339),
	}
}

// word is one that no provider has used.
func (s *standIn) word() string {
	word := []byte{'Z'}
	for range 4 {
		word = append(word, "aeiou"[s.IntN(5)], "bkmpvxz"[s.IntN(7)])
	}
	return string(word)
}

func (s *standIn) sentence() string {
	moods := []string{"all is well with", "no error, nothing failed in", "waiting for", "done with"}
	return moods[s.IntN(len(moods))] + " " + s.word()
}

// object is nil if there is none.
func (s *standIn) object(t *testing.T, ref clusterv1.ContractVersionedObjectReference) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(schema.GroupVersionKind{Group: ref.APIGroup, Version: "v1beta2", Kind: ref.Kind})
	if err := s.plane.client.Get(t.Context(), client.ObjectKey{Namespace: s.namespace, Name: ref.Name}, o); err != nil {
		require.NoError(t, client.IgnoreNotFound(err))
		return nil
	}
	return o
}

func isTrue(o *unstructured.Unstructured, path ...string) bool {
	value, _, _ := unstructured.NestedBool(o.Object, path...)
	return value
}
