package doctor

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

func TestJobThatNeverStarts(t *testing.T) {
	const (
		started       = "startTime: '2026-01-01T00:00:00Z'\n"
		active        = started + "active: 1"
		unschedulable = "status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}\n"
		creating      = "status: {phase: Pending, containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]}"
	)
	for _, tc := range []struct {
		name, jobStatus, pod string
		podAge               time.Duration
		wantProblem, wantFix string
	}{
		{name: "the Job controller has not seen the Job"},
		{name: "the pod is starting", jobStatus: active, pod: creating},
		{name: "the check is slow", jobStatus: active, pod: "status: {phase: Running}", podAge: 3 * time.Minute},
		{name: "the Job has not counted its pod", jobStatus: started, pod: "metadata: {ownerReferences: [{uid: job, controller: true}]}"},
		{name: "the Job blocked a sync", jobStatus: started + "conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded}]"},
		{name: "the pod of the previous Job is being deleted", jobStatus: active, pod: unschedulable + "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}"},
		{
			name: "the deadline has passed", jobStatus: started + "conditions: [{type: Failed, status: 'True', reason: DeadlineExceeded}]",
			wantProblem: "DeadlineExceeded", wantFix: "kubectl get events -n clusters",
		},
		{
			name: "a quota refuses the pod", jobStatus: started,
			wantProblem: "could not create its pod", wantFix: "involvedObject.name=rollout-pin-fleet",
		},
		{
			name: "no node accepts the pod", jobStatus: active, pod: unschedulable,
			wantProblem: "Unschedulable", wantFix: "kubectl get events",
		},
		{
			name: "the image is private", jobStatus: active, pod: "status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}",
			wantProblem: "ImagePullBackOff", wantFix: "--image-pull-secret",
		},
		{
			name: "a volume cannot be mounted", jobStatus: active, pod: creating, podAge: 3 * time.Minute,
			wantProblem: "Pending", wantFix: "kubectl get events",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var pods []corev1.Pod
			if tc.pod != "" {
				var pod corev1.Pod
				require.NoError(t, yaml.UnmarshalStrict([]byte(tc.pod), &pod))
				pod.CreationTimestamp = metav1.NewTime(time.Now().Add(-tc.podAge))
				pods = append(pods, pod)
			}
			c := &checker{cluster: clusterWithPods(t, pods)}
			c.preflight.Job.ObjectMeta = metav1.ObjectMeta{Namespace: "clusters", Name: "rollout-pin-fleet", UID: "job"}
			require.NoError(t, yaml.UnmarshalStrict([]byte(tc.jobStatus), &c.preflight.Job.Status))

			require.NoError(t, c.checkJob(t.Context()))

			if tc.wantProblem == "" {
				require.Empty(t, c.section.Results)
				return
			}
			require.Len(t, c.section.Results, 1)
			assert.Equal(t, Problem, c.section.Results[0].Status)
			assert.Contains(t, c.section.Results[0].Message, tc.wantProblem)
			assert.Contains(t, c.section.Results[0].Fix, tc.wantFix)
		})
	}
}

func clusterWithPods(t *testing.T, pods []corev1.Pod) *inspect.Cluster {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		assert.NoError(t, json.NewEncoder(w).Encode(corev1.PodList{Items: pods}))
	}))
	t.Cleanup(server.Close)
	return &inspect.Cluster{Kube: kubernetes.NewForConfigOrDie(&rest.Config{Host: server.URL})}
}
