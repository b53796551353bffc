package workloadcluster

import (
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Pod has what decides whether a pod can be evicted, and where its replacement can run.
type Pod struct {
	Namespace string
	Name      string
	Labels    map[string]string
	// Controller is zero for a pod that nothing replaces.
	Controller Owner
	Mirror     bool
	Finalizers []string
	// GracePeriodEnd is the deletionTimestamp. It is zero unless the pod is terminating.
	GracePeriodEnd time.Time

	NodeName     string
	NodeSelector map[string]string
	// NodeAffinity, Affinity, AntiAffinity and Spread are only the hard constraints.
	NodeAffinity *corev1.NodeSelector
	Affinity     []corev1.PodAffinityTerm
	AntiAffinity []corev1.PodAffinityTerm
	Spread       []corev1.TopologySpreadConstraint
	Tolerations  []corev1.Toleration
	Claims       []string
	// RunsToCompletion is true if the restart policy is Never or OnFailure, as for a Job.
	RunsToCompletion bool

	Phase corev1.PodPhase
	Ready bool
	// Reason says in one word why the pod is not ready, such as Unschedulable or CrashLoopBackOff.
	Reason string
	// Failure has the details of Reason, or is nil.
	Failure *Failure

	// Budgets are those that select the pod.
	Budgets []*Budget
}

// Owner is an object that manages others in its namespace.
type Owner struct{ Kind, Name string }

func (p *Pod) String() string { return p.Namespace + "/" + p.Name }

// Terminating reports whether the pod is being deleted.
func (p *Pod) Terminating() bool { return !p.GracePeriodEnd.IsZero() }

// Finished reports whether all containers have ended for good.
func (p *Pod) Finished() bool { return p.Phase == corev1.PodSucceeded || p.Phase == corev1.PodFailed }

// Healthy reports whether a budget counts the pod as healthy.
func (p *Pod) Healthy() bool { return p.Ready && !p.Terminating() }

// Workload is what a user edits to change the pod: the Deployment rather than its ReplicaSet,
// or the pod itself if it has no controller.
func (p *Pod) Workload() Owner {
	switch p.Controller.Kind {
	case "":
		return Owner{Kind: "Pod", Name: p.Name}
	case "ReplicaSet":
		hash := p.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
		if name, found := strings.CutSuffix(p.Controller.Name, "-"+hash); found {
			return Owner{Kind: "Deployment", Name: name}
		}
	}
	return p.Controller
}

func (p *Pod) referencedKinds() []Kind {
	var kinds []Kind
	if p.Controller.Kind == string(DaemonSetKind) {
		kinds = append(kinds, DaemonSetKind)
	}
	if len(p.Claims) > 0 {
		kinds = append(kinds, VolumeKind, ClaimKind)
	}
	return kinds
}

func trimPod(pod *corev1.Pod) *Pod {
	spec := &pod.Spec
	p := &Pod{
		Namespace:        pod.Namespace,
		Name:             pod.Name,
		Labels:           pod.Labels,
		Mirror:           metav1.HasAnnotation(pod.ObjectMeta, corev1.MirrorPodAnnotationKey),
		Finalizers:       pod.Finalizers,
		NodeName:         spec.NodeName,
		NodeSelector:     spec.NodeSelector,
		Tolerations:      spec.Tolerations,
		RunsToCompletion: spec.RestartPolicy == corev1.RestartPolicyNever || spec.RestartPolicy == corev1.RestartPolicyOnFailure,
		Phase:            pod.Status.Phase,
		Reason:           waitingReason(&pod.Status),
		Failure:          failureOf(&pod.Status),
	}

	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		p.Controller = Owner{Kind: owner.Kind, Name: owner.Name}
	}
	if pod.DeletionTimestamp != nil {
		p.GracePeriodEnd = pod.DeletionTimestamp.Time
	}

	if spec.Affinity != nil && spec.Affinity.NodeAffinity != nil {
		p.NodeAffinity = spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	}
	if spec.Affinity != nil && spec.Affinity.PodAntiAffinity != nil {
		p.AntiAffinity = spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	}
	if spec.Affinity != nil && spec.Affinity.PodAffinity != nil {
		p.Affinity = spec.Affinity.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	}
	for _, constraint := range spec.TopologySpreadConstraints {
		if constraint.WhenUnsatisfiable == corev1.DoNotSchedule {
			p.Spread = append(p.Spread, constraint)
		}
	}
	for i := range spec.Volumes {
		if claim := spec.Volumes[i].PersistentVolumeClaim; claim != nil {
			p.Claims = append(p.Claims, claim.ClaimName)
		}
	}

	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodReady {
			p.Ready = condition.Status == corev1.ConditionTrue
		}
	}
	return p
}
