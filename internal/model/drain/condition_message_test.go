package drain

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	upstream "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// This test of package conditions is here, because Cluster API would make its test binary slow to link.
func TestReadDrainReadsWhatClusterAPIWrites(t *testing.T) {
	started := time.Date(2026, 9, 20, 9, 0, 0, 0, time.UTC)
	pods := func(name string) []*corev1.Pod {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
		return []*corev1.Pod{pod, pod, pod, pod}
	}
	fails := func(message string) upstream.EvictionResult {
		return upstream.EvictionResult{PodsDeletionTimestampSet: pods("web-0"), PodsFailedEviction: map[string][]*corev1.Pod{message: pods("db-0")}}
	}
	const refusal = "Cannot evict pod as it would violate the pod's disruption budget. The disruption budget db "

	for _, test := range []struct {
		result upstream.EvictionResult
		want   conditions.Drain
	}{
		{fails(refusal + "needs 3 healthy pods and has 2 currently"), conditions.Drain{Obstacle: conditions.BudgetRefuses, Budget: "db", Needed: 3, Healthy: 2, HasPodCounts: true}},
		{fails(refusal + "is still being processed by the server."), conditions.Drain{Obstacle: conditions.BudgetRefuses, Budget: "db"}},
		{fails("This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."), conditions.Drain{Obstacle: conditions.OverlappingBudgets}},
		{fails("Cannot evict pod from terminating namespace: unable to create eviction"), conditions.Drain{Obstacle: conditions.EvictionFails}},
		{fails(`admission webhook "example.com" denied the request`), conditions.Drain{Obstacle: conditions.EvictionFails}},
		{upstream.EvictionResult{PodsToWaitCompletedNow: pods("db-0")}, conditions.Drain{Obstacle: conditions.PodsMustComplete}},
		{upstream.EvictionResult{PodsDeletionTimestampSet: pods("db-0"), PodsToWaitCompletedLater: pods("job")}, conditions.Drain{Obstacle: conditions.PodsTerminate}},
	} {
		want := test.want
		want.Started = started
		want.Namespace = "shop"
		want.Pod = "db-0"

		message := test.result.ConditionMessage(metav1.NewTime(started))
		assert.Equal(t, want, conditions.ParseDrainMessage(message), message)
		assert.Equal(t, want, conditions.ParseDrainMessage(strings.ReplaceAll(message, "\n", " ")), message)
	}
}
