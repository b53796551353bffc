package drain

import (
	"context"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	upstream "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Drainer describes which pods a drain evicts. The zero value is Cluster API without drain rules.
type Drainer struct {
	// Kubectl is true for a drain like kubectl's, as in an in-place update or by a cloud. It
	// knows neither drain rules nor the drain label.
	Kubectl bool
	// AwaitsEmptyNode is true if such a drain also fails on pods that arrive meanwhile, as that of EKS does.
	AwaitsEmptyNode bool
	// SkipsCompletedPods is true from Cluster API v1.15 on, which does not wait for a pod that has finished.
	SkipsCompletedPods bool
	// Rules are those in the namespace of the Machines.
	Rules         []clusterv1.MachineDrainRule
	ClusterLabels map[string]string
	// MachineLabels has the labels of each Node's Machine, by the name of the Node.
	MachineLabels map[string]map[string]string
}

// selection holds the pods that the drains of a plan do not skip.
type selection struct {
	evicted           []*pod
	awaitedToComplete []*pod
	terminating       []*pod
	// byBudget groups the evicted pods that exactly one budget selects.
	byBudget []budgetPods
}

// budgetPods are the pods of one PodDisruptionBudget that a plan evicts.
type budgetPods struct {
	budget *budget
	pods   []*pod
}

func selectPods(c *workloadcluster.Cluster, plan *Plan) (selection, *workloadcluster.UnavailableError) {
	if unavailable := MissingInput(c, plan.Nodes); unavailable != nil {
		return selection{}, unavailable
	}

	var selected selection
	for _, n := range plan.Nodes {
		if err := selected.add(c, n, plan.Drainer); err != nil {
			return selection{}, &workloadcluster.UnavailableError{
				Because: "Cluster API cannot select the pods to evict: " + err.Error(),
				How:     "correct the MachineDrainRule",
			}
		}
	}
	selected.byBudget = groupByBudget(selected.evicted)
	return selected, nil
}

// MissingInput reports the objects that are needed to simulate a drain of the Nodes but were not read.
// It is nil if none.
func MissingInput(c *workloadcluster.Cluster, nodes []*workloadcluster.Node) *workloadcluster.UnavailableError {
	const how = "dump the workload cluster with `" + workloadcluster.DumpCommand + "`"

	kinds := lists.Map(c.MissingKinds(nodes), func(kind workloadcluster.Kind) string { return string(kind) + "s" })
	if len(kinds) > 0 {
		return &workloadcluster.UnavailableError{Because: "the dump lacks " + enumerate(kinds), How: how}
	}

	for _, n := range nodes {
		for _, p := range n.Pods {
			if _, found := c.NamespaceLabels(p.Namespace); !found {
				return &workloadcluster.UnavailableError{Because: "the Namespace of pod " + p.String() + " is missing", How: how}
			}
			if lacksVolume(c, p) {
				return &workloadcluster.UnavailableError{Because: "a PersistentVolumeClaim or PersistentVolume of pod " + p.String() + " is missing", How: how}
			}
		}
	}
	return nil
}

// lacksVolume reports whether a healthy pod with a budget has a volume that was not read, which may tie
// it to its Node.
func lacksVolume(c *workloadcluster.Cluster, p *pod) bool {
	if !p.Healthy() || len(p.Budgets) == 0 {
		return false
	}
	return len(c.Volumes(p)) < len(p.Claims)
}

// add classifies the pods of a Node with Cluster API's own drain code.
func (s *selection) add(c *workloadcluster.Cluster, n *workloadcluster.Node, drainer Drainer) error {
	ctx := logr.NewContext(context.Background(), logr.Discard())
	memory := &memoryClient{cluster: c, node: n, drainer: drainer}
	helper := upstream.Helper{Client: memory, RemoteClient: memory}
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Labels: drainer.ClusterLabels}}
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Labels: drainer.MachineLabels[n.Name]}}

	list, err := helper.GetPodsForEviction(ctx, cluster, machine, n.Name)
	if err != nil {
		return err
	}

	// Only EvictPods tells evicted pods from awaited ones. The client discards its evictions.
	result := helper.EvictPods(ctx, list)
	skipped := nameSet(result.PodsIgnored)
	awaited := nameSet(slices.Concat(result.PodsToWaitCompletedNow, result.PodsToWaitCompletedLater))

	for _, p := range n.Pods {
		name := types.NamespacedName{Namespace: p.Namespace, Name: p.Name}
		switch {
		case skipped[name], awaited[name] && p.Finished() && drainer.SkipsCompletedPods:
			continue
		case p.Terminating():
			s.terminating = append(s.terminating, p)
		case awaited[name]:
			s.awaitedToComplete = append(s.awaitedToComplete, p)
		default:
			s.evicted = append(s.evicted, p)
		}
	}
	return nil
}

func nameSet(pods []*corev1.Pod) map[types.NamespacedName]bool {
	names := map[types.NamespacedName]bool{}
	for _, p := range pods {
		names[types.NamespacedName{Namespace: p.Namespace, Name: p.Name}] = true
	}
	return names
}

// ignoresBudgets reports whether the eviction API deletes the pod without looking at budgets.
func ignoresBudgets(p *pod) bool { return p.Finished() || p.Phase == corev1.PodPending }

func groupByBudget(evicted []*pod) []budgetPods {
	var groups []budgetPods
	indexByBudget := map[*budget]int{}
	for _, p := range evicted {
		if ignoresBudgets(p) || len(p.Budgets) != 1 {
			continue
		}

		b := p.Budgets[0]
		if _, seen := indexByBudget[b]; !seen {
			indexByBudget[b] = len(groups)
			groups = append(groups, budgetPods{budget: b})
		}
		group := &groups[indexByBudget[b]]
		group.pods = append(group.pods, p)
	}
	return groups
}
