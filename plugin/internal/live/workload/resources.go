package workload

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// need says when a resource is listed.
type need int

const (
	always need = iota
	ifPodsReferToIt
	// onRequest resources only add detail, so a failure to list them is ignored.
	onRequest
)

type resource struct {
	kind          workloadcluster.Kind
	api           schema.GroupVersion
	name          string
	need          need
	fieldSelector string
}

// resources are in the order of listing. What Pods refer to comes after them, so that it exists by then.
var resources = []resource{
	{kind: workloadcluster.NodeKind, api: corev1.SchemeGroupVersion, name: "nodes"},
	{kind: workloadcluster.PodKind, api: corev1.SchemeGroupVersion, name: "pods"},
	{kind: workloadcluster.BudgetKind, api: policyv1.SchemeGroupVersion, name: "poddisruptionbudgets"},
	{kind: workloadcluster.NamespaceKind, api: corev1.SchemeGroupVersion, name: "namespaces"},
	{kind: workloadcluster.DaemonSetKind, api: appsv1.SchemeGroupVersion, name: "daemonsets", need: ifPodsReferToIt},
	{kind: workloadcluster.ClaimKind, api: corev1.SchemeGroupVersion, name: "persistentvolumeclaims", need: ifPodsReferToIt},
	{kind: workloadcluster.VolumeKind, api: corev1.SchemeGroupVersion, name: "persistentvolumes", need: ifPodsReferToIt},
	{kind: workloadcluster.EventKind, api: corev1.SchemeGroupVersion, name: "events", need: onRequest, fieldSelector: "type=Warning"},
}

func (r resource) path() string {
	if r.api.Group == "" {
		return "/api/" + r.api.Version + "/" + r.name
	}
	return "/apis/" + r.api.String() + "/" + r.name
}

func resourceOf(group, kind string) (resource, bool) {
	return lists.Find(resources, func(r resource) bool { return r.api.Group == group && string(r.kind) == kind })
}
