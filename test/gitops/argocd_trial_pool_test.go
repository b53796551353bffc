package gitops

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
)

var machineDeployments = schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments"}

// trialPool is what a trial reads of its MachineDeployment.
type trialPool struct {
	Metadata metav1.ObjectMeta
	Spec     struct {
		Replicas int
		Template struct{ Spec struct{ Version string } }
	}
	isGone bool
}

// has reports whether the pool has a version and a size. The version "" stands for a deleted pool.
func (p trialPool) has(version string, replicas int) bool {
	if p.isGone || p.Metadata.DeletionTimestamp != nil {
		return version == ""
	}
	return p.Spec.Template.Spec.Version == version && p.Spec.Replicas == replicas
}

func (s *trial) hasPool(t *testing.T, version string, replicas int) bool {
	return s.readPool(t).has(version, replicas)
}

func (s *trial) readPool(t *testing.T) (state trialPool) {
	body, err := s.client.CoreV1().RESTClient().Get().AbsPath(s.poolPath()).DoRaw(t.Context())
	if apierrors.IsNotFound(err) {
		return trialPool{isGone: true}
	}
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(body, &state))
	return state
}

// outcomeOfArrival judges the operation that gave the pool its current version and size. That need not
// be the last operation: right after a checked sync, Argo CD's cache may still hold the old pool, which
// starts a self-heal that runs no hook and changes nothing.
func (s *trial) outcomeOfArrival(t *testing.T, version string, replicas int) outcome {
	operation := s.operationAt(t, s.resourceVersionOfArrival(t, version, replicas))
	if operation.Phase == "Running" && slices.Contains(operation.SyncResult.Resources, resourceResult{"rollout-pin-" + s.name, "Succeeded"}) {
		return checked
	}
	return unchecked
}

// resourceVersionOfArrival finds the last write that changed the pool to a version and a size.
func (s *trial) resourceVersionOfArrival(t *testing.T, version string, replicas int) (arrival string) {
	current := s.readPool(t)
	for {
		written := s.nextPoolWrite(t)
		if !written.has(version, replicas) {
			arrival = ""
		} else if arrival == "" {
			arrival = written.Metadata.ResourceVersion
		}
		if written.isGone || written.Metadata.ResourceVersion == current.Metadata.ResourceVersion {
			require.NotEmpty(t, arrival, "the pool has changed again")
			return arrival
		}
	}
}

func (s *trial) nextPoolWrite(t *testing.T) (state trialPool) {
	select {
	case event := <-s.poolWrites:
		require.Contains(t, []watch.EventType{watch.Modified, watch.Deleted}, event.Type, "%v", event.Object)
		body, err := json.Marshal(event.Object)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(body, &state))
		state.isGone = event.Type == watch.Deleted
	case <-time.After(5 * time.Minute):
		require.Fail(t, "nothing has written to the pool")
	}
	return state
}

// operationAt returns the Application's operation as it was at a write to any object. All kinds share
// one etcd here, so their resource versions are points on one timeline.
func (s *trial) operationAt(t *testing.T, resourceVersion string) operationState {
	body, err := s.client.CoreV1().RESTClient().Get().AbsPath("/apis/argoproj.io/v1alpha1/namespaces/argocd/applications").
		Param("fieldSelector", "metadata.name="+s.name).
		Param("resourceVersion", resourceVersion).Param("resourceVersionMatch", "Exact").DoRaw(t.Context())
	require.NoError(t, err, "%s", body)

	var list struct{ Items []liveApplication }
	require.NoError(t, json.Unmarshal(body, &list))
	require.Len(t, list.Items, 1)
	return list.Items[0].Status.OperationState
}
