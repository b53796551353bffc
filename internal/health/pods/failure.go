package pods

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// failure is a pod that does not start or stop, or a controller that cannot create one.
type failure struct {
	workloadcluster.Ref
	// predicate completes a sentence about the object, such as "does not run".
	predicate string
	reason    string
	message   string
	// container names the container that exits, and so has a log.
	container string
}

// failureOfPod describes why a pod does not start or stop, from its status and its last Warning Event.
func failureOfPod(c *workloadcluster.Cluster, p *workloadcluster.Pod) (failure, bool) {
	f := failure{Ref: workloadcluster.Ref{Kind: "Pod", Namespace: p.Namespace, Name: p.Name}, predicate: "does not run"}
	event, hasWarning := c.LatestWarning(f.Ref)
	f.reason = event.Reason
	f.message = event.Message

	statusShowsError := p.Failure != nil // such as Unschedulable or CrashLoopBackOff
	switch {
	case p.Terminating():
		f.predicate = "does not stop"
		return f, event.Reason == "FailedKillPod"
	case p.Ready && !statusShowsError, p.Phase == corev1.PodSucceeded:
		return f, false
	case !statusShowsError && p.Phase == corev1.PodRunning:
		return failure{Ref: f.Ref, predicate: "runs, but is not ready", reason: "NotReady"}, true
	case !statusShowsError:
		// Only the Event can show a cause. A missing network plugin stops every pod, so it is not this one's fault.
		return f, hasWarning && !conditions.LacksNetwork(event.Message)
	}

	f.reason = p.Reason
	f.container = p.Failure.Container

	// Between two pulls, only the Event may have the registry's answer.
	eventHasPullError := p.Reason == "ImagePullBackOff" && event.Reason == "Failed"
	if !eventHasPullError {
		f.message = strings.TrimSuffix(p.Failure.Message, " no new claims to deallocate,") // noise from a scheduler plugin
	}
	return f, true
}

func creationFailure(c *workloadcluster.Cluster, controller workloadcluster.Ref, since time.Time) (failure, bool) {
	event, warned := c.LatestWarning(controller)
	f := failure{Ref: controller, predicate: "cannot create its pod", reason: event.Reason, message: event.Message}
	return f, warned && !event.LastSeen.Before(since)
}

func (f failure) sentence() string {
	return f.Kind + " " + f.Namespace + "/" + f.Name + " " + f.predicate
}

func (f failure) reasonAndMessage() string {
	return chain.Sanitize(strings.TrimSuffix(f.reason+": "+f.message, ": "))
}

func (f failure) note() string { return f.sentence() + ": " + f.reasonAndMessage() }

func (f failure) knownError() text.KnownError {
	return text.KnownErrorIn(f.reasonAndMessage(), steps.NoStep)
}

// link returns the failure as one entry in the chain of causes that a health report shows.
func (f failure) link() *health.Link {
	object := &model.Object{Kind: f.Kind, Namespace: f.Namespace, Name: f.Name}
	return &health.Link{Object: object, Reason: f.reason, Message: f.reasonAndMessage()}
}

func (f failure) fix() string {
	if fix := f.knownError().Fix; fix != "" {
		return fix
	}

	switch {
	case f.Kind != "Pod", !text.IsShellSafeName(f.Namespace), !text.IsShellSafeName(f.Name):
		return "fix what the " + f.Kind + " reports"
	case text.IsShellSafeName(f.container):
		return "read why the container exits; in the workload cluster: " + shell.Command("kubectl logs -n %s %s -c %s --previous", f.Namespace, f.Name, f.container)
	}
	return "fix what the pod reports; in the workload cluster: " + shell.Command("kubectl describe pod -n %s %s", f.Namespace, f.Name)
}
