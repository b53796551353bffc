package drain

import (
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// scene is a cluster with the pools a (a1, a2, a3) and b (b1), and one workload under one budget.
// The plan replaces pool a with a surge of one.
type scene struct {
	nodes     []*corev1.Node
	pods      []*corev1.Pod
	budget    *policyv1.PodDisruptionBudget
	others    []runtime.Object
	plan      Plan
	additions []Addition
}

// edit changes a scene.
type edit func(*scene)

// newScene puts a pod on each Node that is named. "a1!" is not ready, and "-" is Pending.
func newScene(places string, minAvailable int32, edits ...edit) *scene {
	s := &scene{plan: Plan{Surge: 1}}
	for _, name := range []string{"a1", "a2", "a3", "b1"} {
		labels := map[string]string{corev1.LabelHostname: name, "csi/node": name, "pool": name[:1], corev1.LabelTopologyZone: name[1:], "zone": name[1:]}
		s.nodes = append(s.nodes, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}})
	}

	status := policyv1.PodDisruptionBudgetStatus{DesiredHealthy: minAvailable}
	for i, place := range strings.Fields(places) {
		p := &corev1.Pod{ObjectMeta: named(fmt.Sprint("db-", i))}
		p.Labels = map[string]string{"app": "db"}
		p.Spec.NodeName = strings.Trim(place, "!-")
		p.Status.Phase = corev1.PodRunning
		switch place {
		case "-":
			p.Status.Phase = corev1.PodPending
		case p.Spec.NodeName:
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			status.CurrentHealthy++
		}
		status.ExpectedPods++
		s.pods = append(s.pods, p)
	}
	status.DisruptionsAllowed = max(0, status.CurrentHealthy-minAvailable)

	s.budget = &policyv1.PodDisruptionBudget{ObjectMeta: named("db"), Status: status}
	s.budget.Spec.MinAvailable = new(intstr.FromInt32(minAvailable))
	s.budget.Spec.Selector = selectsDB()

	ownedBy("ReplicaSet")(s)
	for _, e := range edits {
		e(s)
	}
	return s
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "apps", Name: name} }

func selectsDB() *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"app": "db"}}
}

func (s *scene) cluster() *workloadcluster.Cluster {
	b := workloadcluster.NewBuilder()
	b.Add(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "apps"}})
	b.Add(s.budget)
	for _, n := range s.nodes {
		b.Add(n)
	}
	for _, p := range s.pods {
		b.Add(p)
	}
	for _, o := range s.others {
		b.Add(o)
	}
	return b.Cluster()
}

func (s *scene) forecast() Result {
	c := s.cluster()
	s.plan.Nodes = c.Nodes[:3]
	return Forecast(c, Change{Plans: []Plan{s.plan}, Additions: s.additions})[0]
}

func eachPod(change func(*corev1.Pod)) edit {
	return func(s *scene) {
		for _, p := range s.pods {
			change(p)
		}
	}
}

func ownedBy(kind string) edit {
	return eachPod(func(p *corev1.Pod) {
		p.OwnerReferences = []metav1.OwnerReference{{Kind: kind, Name: "db", Controller: new(true)}}
		if kind == "Job" || kind == "Workflow" {
			p.Spec.RestartPolicy = corev1.RestartPolicyNever
		}
	})
}

func labelled(key, value string) edit { return eachPod(func(p *corev1.Pod) { p.Labels[key] = value }) }

func selecting(key, value string) edit {
	return eachPod(func(p *corev1.Pod) { p.Spec.NodeSelector = map[string]string{key: value} })
}

func planned(plan Plan) edit { return func(s *scene) { s.plan = plan } }

func with(o runtime.Object) edit { return func(s *scene) { s.others = append(s.others, o) } }

func firstNode(ready corev1.ConditionStatus) edit {
	return func(s *scene) {
		s.nodes[0].Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}
	}
}

func secondBudget(selector *metav1.LabelSelector) edit {
	return with(&policyv1.PodDisruptionBudget{ObjectMeta: named("other"), Spec: policyv1.PodDisruptionBudgetSpec{Selector: selector}})
}

func budgetOf(ownerKind, name string) edit {
	return func(s *scene) {
		s.budget.Name = name
		s.budget.OwnerReferences = []metav1.OwnerReference{{Kind: ownerKind}}
	}
}

// guardsFirst narrows the budget to the first pod, as operators do for a primary.
func guardsFirst(key, value string) edit {
	return func(s *scene) {
		s.pods[0].Labels[key] = value
		s.budget.Spec.Selector.MatchLabels = maps.Clone(s.pods[0].Labels)
		s.budget.Status = policyv1.PodDisruptionBudgetStatus{CurrentHealthy: 1, DesiredHealthy: 1, ExpectedPods: 1}
	}
}

// volumes gives the first pods a volume each, which needs that value of a label.
func volumes(key string, values ...string) edit {
	return func(s *scene) {
		for i, value := range values {
			p := s.pods[i]
			source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: p.Name}}
			p.Spec.Volumes = []corev1.Volume{{VolumeSource: source}}

			term := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{value}}}}
			volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "disk-" + p.Name}}
			volume.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}}}
			claim := &corev1.PersistentVolumeClaim{ObjectMeta: named(p.Name), Spec: corev1.PersistentVolumeClaimSpec{VolumeName: volume.Name}}
			s.others = append(s.others, volume, claim)
		}
	}
}

var (
	ownerless = eachPod(func(p *corev1.Pod) { p.OwnerReferences = nil })
	mirrored  = eachPod(func(p *corev1.Pod) { p.Annotations = map[string]string{corev1.MirrorPodAnnotationKey: "x"} })
	tolerant  = eachPod(func(p *corev1.Pod) { p.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}} })
	finalized = eachPod(func(p *corev1.Pod) { p.Finalizers = []string{"example.com/keep"} })
	deleted   = eachPod(func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.Unix(1, 0)) })
	repelling = eachPod(func(p *corev1.Pod) {
		terms := []corev1.PodAffinityTerm{{LabelSelector: selectsDB(), TopologyKey: corev1.LabelHostname}}
		p.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
	})
)

func noBudget(s *scene) { s.budget.Spec.Selector = nil }

func alwaysAllow(s *scene) { s.budget.Spec.UnhealthyPodEvictionPolicy = new(policyv1.AlwaysAllow) }

func lastFailed(s *scene) { s.pods[len(s.pods)-1].Status.Phase = corev1.PodFailed }

func lastDeleted(s *scene) { s.pods[len(s.pods)-1].DeletionTimestamp = new(metav1.Unix(1, 0)) }

func bareMetal(s *scene) {
	for _, n := range s.nodes {
		n.Spec.ProviderID = "metal3://" + n.Name
	}
}

func namedAfterMachines(s *scene) {
	for _, n := range s.nodes {
		n.Annotations = map[string]string{"cluster.x-k8s.io/machine": n.Name}
	}
}

func uncounted(s *scene) {
	s.budget.Spec.MinAvailable = nil
	s.budget.Spec.MaxUnavailable = new(intstr.FromInt32(1))
	s.budget.Status = policyv1.PodDisruptionBudgetStatus{}
}

func failsToSync(s *scene) {
	s.budget.Status.Conditions = []metav1.Condition{{Type: policyv1.DisruptionAllowedCondition, Reason: policyv1.SyncFailedReason}}
}
