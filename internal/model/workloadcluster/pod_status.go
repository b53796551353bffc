package workloadcluster

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Failure is what keeps a pod from running.
type Failure struct {
	// Container names the container that starts and then exits, and so has a log. It may be empty.
	Container string
	// Message comes from the scheduler or the kubelet. It is dropped if it could quote a command or its output.
	Message string
}

func waitingReason(status *corev1.PodStatus) string {
	if condition := unscheduledCondition(status); condition != nil {
		return condition.Reason
	}
	if container := stoppedContainer(status); container != nil {
		return stopReason(container)
	}
	return status.Reason
}

func failureOf(status *corev1.PodStatus) *Failure {
	if condition := unscheduledCondition(status); condition != nil {
		// The rest is about preemption, and counts the same Nodes again.
		message, _, _ := strings.Cut(condition.Message, " preemption: ")
		return &Failure{Message: message}
	}

	container := stoppedContainer(status)
	if container == nil || isStarting(container) {
		return nil
	}
	if container.State.Waiting == nil {
		return exitFailure(container.Name, container.State.Terminated)
	}

	switch waiting := container.State.Waiting; waiting.Reason {
	case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "CreateContainerConfigError":
		return &Failure{Message: waiting.Message}
	case "CrashLoopBackOff":
		return exitFailure(container.Name, container.LastTerminationState.Terminated)
	}
	return &Failure{}
}

func exitFailure(container string, end *corev1.ContainerStateTerminated) *Failure {
	failure := &Failure{Container: container}
	if end == nil {
		return failure
	}

	failure.Message = fmt.Sprintf("container %s exits with code %d", container, end.ExitCode)
	if end.Reason == "OOMKilled" {
		failure.Message += " (OOMKilled)"
	}
	return failure
}

func unscheduledCondition(status *corev1.PodStatus) *corev1.PodCondition {
	for i, condition := range status.Conditions {
		if condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse {
			return &status.Conditions[i]
		}
	}
	return nil
}

// stoppedContainer returns the first failing container, else the first starting one, else nil.
func stoppedContainer(status *corev1.PodStatus) *corev1.ContainerStatus {
	var starting *corev1.ContainerStatus
	for _, containers := range [][]corev1.ContainerStatus{status.InitContainerStatuses, status.ContainerStatuses} {
		for i := range containers {
			switch container := &containers[i]; {
			case isStarting(container):
				starting = cmp.Or(starting, container)
			case stopReason(container) != "":
				return container
			}
		}
	}
	return starting
}

func stopReason(container *corev1.ContainerStatus) string {
	if waiting := container.State.Waiting; waiting != nil {
		return waiting.Reason
	}
	if end := container.State.Terminated; end != nil && end.ExitCode != 0 {
		return end.Reason
	}
	return ""
}

func isStarting(container *corev1.ContainerStatus) bool {
	reason := stopReason(container)
	return reason == "ContainerCreating" || reason == "PodInitializing"
}
