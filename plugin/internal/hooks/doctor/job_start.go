package doctor

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// maxPendingTime is how long a pod may take to start before it is reported without a known cause.
const maxPendingTime = 2 * time.Minute

// imagePullFailures are the reasons with which a container waits for an image that it cannot get.
var imagePullFailures = []string{"ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"}

// checkJobStarts reports a preflight Job whose pod does not start. Such a Job blocks every sync, and
// has no log. The evidence changes over time:
//
//	first five minutes  The pod is Pending, or the API server refuses to create it.
//	at the deadline     Kubernetes deletes the pod, and fails the Job with DeadlineExceeded.
//	at the next retry   Flux or Argo CD replaces the Job, and the five minutes begin again.
func (c *checker) checkJobStarts(ctx context.Context) error {
	job := c.preflight.Job
	if exceededDeadline(job) {
		c.addProblem(fmt.Sprintf("Job %s/%s reached its deadline without a result (DeadlineExceeded), which usually means that its pod never started", job.Namespace, job.Name),
			shell.Command("run kubectl get events -n %s, and look for an image that cannot be pulled, a pod that no node accepts, or a ResourceQuota that refuses the pod. Correct the cause, and sync again", job.Namespace))
		return nil
	}

	pods, err := c.cluster.Kube.CoreV1().Pods(job.Namespace).List(ctx, metav1.ListOptions{LabelSelector: install.JobLabel + "=" + c.preflight.pod.Labels[install.JobLabel]})
	if err != nil {
		return err
	}
	if failedToCreatePod(job, pods.Items) {
		c.addProblem(fmt.Sprintf("Job %s/%s could not create its pod, which blocks every sync", job.Namespace, job.Name),
			eventsAdvice(job.ObjectMeta)+", and give the Job what the namespace's ResourceQuota or admission policy requires")
		return nil
	}

	// The Jobs of an ApplicationSet share the label and the pod template, so one pod speaks for all.
	for _, pod := range pods.Items {
		if problem, fix := c.whyPodIsStuck(pod); problem != "" {
			c.addProblem(problem, fix)
			break
		}
	}
	return nil
}

// exceededDeadline reports whether Kubernetes stopped the Job. A Job that blocks a sync does not end in
// this way, because the check has a shorter timeout of its own.
func exceededDeadline(job batchv1.Job) bool {
	return slices.ContainsFunc(job.Status.Conditions, func(condition batchv1.JobCondition) bool {
		return condition.Status == corev1.ConditionTrue && condition.Reason == batchv1.JobReasonDeadlineExceeded
	})
}

// failedToCreatePod reports whether the Job has started and has never had a pod. The Job controller
// stores startTime only after its first attempt to create the pod.
func failedToCreatePod(job batchv1.Job, pods []corev1.Pod) bool {
	status := job.Status
	isRunning := status.StartTime != nil && len(status.Conditions) == 0 && job.DeletionTimestamp == nil
	hasPod := slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return metav1.IsControlledBy(&pod, &job) })
	return isRunning && !hasPod && status.Active+status.Succeeded+status.Failed == 0
}

// whyPodIsStuck returns empty strings for a pod that has started, or is starting normally.
func (c *checker) whyPodIsStuck(pod corev1.Pod) (problem, fix string) {
	if pod.DeletionTimestamp != nil {
		return "", "" // The pod belongs to a Job that has been replaced.
	}
	for _, container := range pod.Status.ContainerStatuses {
		if waiting := container.State.Waiting; waiting != nil && slices.Contains(imagePullFailures, waiting.Reason) {
			return fmt.Sprintf("pod %s cannot pull %s (%s), which blocks every sync", pod.Name, container.Image, waiting.Reason),
				"correct --image, or " + c.regenerateAdvice("--image-pull-secret", "NAME")
		}
	}
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodScheduled && condition.Reason == corev1.PodReasonUnschedulable {
			return fmt.Sprintf("no node accepts pod %s (Unschedulable), which blocks every sync", pod.Name),
				eventsAdvice(pod.ObjectMeta) + ", and give the Job the tolerations that it needs, or make room on a node"
		}
	}
	if pod.Status.Phase == corev1.PodPending && time.Since(pod.CreationTimestamp.Time) > maxPendingTime {
		return fmt.Sprintf("pod %s has been Pending for more than %.0f minutes, which blocks the sync", pod.Name, maxPendingTime.Minutes()),
			eventsAdvice(pod.ObjectMeta)
	}
	return "", ""
}

func eventsAdvice(object metav1.ObjectMeta) string {
	return shell.Command("run kubectl get events -n %s --field-selector involvedObject.name=%s to see why", object.Namespace, object.Name)
}
