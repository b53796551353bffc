package pods

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// component is a cluster add-on that a rollout step needs, such as the network plugin. Its pods are
// recognized by name only, so a failing system pod with another name becomes a note, not the cause.
type component struct {
	title string
	// nodePodNames are name parts of its pods on each Node, and centralPodNames of those that serve all Nodes.
	nodePodNames, centralPodNames []string
}

var (
	networkPlugin = component{
		title: "network plugin",
		nodePodNames: []string{
			"antrea", "aws-node", "azure-cns", "calico", "canal", "cilium", "cni", "flannel", "kindnet",
			"kube-ovn", "kube-proxy", "kube-router", "multus", "ovnkube", "sdn", "weave",
		},
		centralPodNames: []string{"antrea-controller", "calico-typha", "cilium-operator", "network-operator", "tigera-operator"},
	}
	cloudProvider = component{
		title:           "cloud controller manager",
		nodePodNames:    []string{"cloud-node-manager"},
		centralPodNames: []string{"ccm", "cloud-controller", "cloud-provider", "cpi"},
	}
	controlPlane  = component{title: "control plane", nodePodNames: []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"}}
	storageDriver = component{title: "CSI driver", nodePodNames: []string{"csi"}, centralPodNames: []string{"csi-attacher", "csi-controller"}}
	updater       = component{title: "in-place update", nodePodNames: []string{"machine-config-daemon"}}
)

// withSystemPods explains a Node that holds up a rollout by the add-on that it waits for. For example, the
// kubelet reports NetworkPluginNotReady, and the Node's calico pod cannot pull its image. That pod becomes
// the cause, unless evidence has one already. Other failing system pods on the Node become notes.
func withSystemPods(evidence health.Evidence, analysis cause.Analysis, diagnosis cause.Diagnosis) health.Evidence {
	c := analysis.Tree.WorkloadCluster().Cluster
	n := nodeOfStep(c, diagnosis)
	if n == nil || evidence.Cause != "" {
		return evidence
	}

	needed := awaitedComponent(diagnosis.Blamed, n)
	upgradeNamespace := analysis.Tree.Pool.Name + "-upgrade" // where HyperShift runs the pods of an in-place update
	var causes []failure
	for _, f := range failuresOnNode(c, n, upgradeNamespace) {
		switch {
		case nameHasAnyPart(f.Name, needed.nodePodNames):
			causes = append(causes, f)
		case f.reason != "NotReady": // that follows from a Node that is down
			evidence.Notes = append(evidence.Notes, "on Node "+n.Name+", "+f.note())
		}
	}

	causes = append(causes, centralFailures(c, n, needed)...)
	if len(causes) == 0 {
		return evidence
	}

	f := slices.MinFunc(causes, func(a, b failure) int { return cmp.Compare(a.vagueness(), b.vagueness()) })
	evidence.Cause = strings.TrimSuffix("Node "+n.Name+" waits for the "+needed.title+", whose "+f.sentence()+": "+f.knownError().Meaning, ": ")
	evidence.Fix = f.fix()
	evidence.Report = f.link()
	return evidence
}

// awaitedComponent returns the component that an unmet step waits for on the Node, or zero if that is unknown.
func awaitedComponent(unmet *steps.Unmet, n *workloadcluster.Node) component {
	switch {
	case unmet.Step == steps.DetachVolumes:
		return storageDriver
	case n.Ready().Status == corev1.ConditionUnknown:
		return component{} // the status of its pods is stale
	case unmet.SpecialCase == steps.InPlaceStall:
		return updater
	case unmet.SpecialCase == steps.UnhealthyControlPlaneMember:
		return controlPlane
	case unmet.RootCause().Reason == "NoProviderID", unmet.Step == steps.CreateInstance && n.ProviderID == "":
		return cloudProvider
	case conditions.LacksNetwork(n.Ready().Message), unmet.RootCause().Type == string(corev1.NodeNetworkUnavailable):
		return networkPlugin
	}
	return component{}
}

// vagueness ranks failures, the likeliest root cause lowest. A pod that crashes or is not ready often
// depends on one that cannot start.
func (f failure) vagueness() int {
	switch {
	case f.reason == "NotReady", f.reason == corev1.PodReasonUnschedulable:
		return 2
	case f.container != "", f.reason == "FailedCreatePodSandBox": // container is set if one exits
		return 1
	}
	return 0
}

// nodeOfStep returns the Node of the diagnosed step. It is nil if there is none, or the step needs none of its pods.
func nodeOfStep(c *workloadcluster.Cluster, diagnosis cause.Diagnosis) *workloadcluster.Node {
	switch unmet := diagnosis.Blamed; {
	case steps.IsDeletion(unmet.Step) && unmet.Step != steps.DetachVolumes:
		return nil
	case diagnosis.StepCause.Object.Kind == "Node":
		return c.Node(diagnosis.StepCause.Object.Name)
	case unmet.Object.Node != nil:
		return c.Node(unmet.Object.Node.Name)
	}
	return nil
}

// failuresOnNode returns the failures of the Node's DaemonSet pods, static pods and in-place update pods.
func failuresOnNode(c *workloadcluster.Cluster, n *workloadcluster.Node, upgradeNamespace string) []failure {
	var failures []failure
	controllersWithPod := map[workloadcluster.Ref]bool{}
	for _, p := range c.Pods {
		isSystemPod := p.Controller.Kind == "DaemonSet" || p.Mirror || p.Namespace == upgradeNamespace
		if !isSystemPod || intendedNode(p) != n.Name {
			continue
		}

		controllersWithPod[workloadcluster.Ref{Kind: p.Controller.Kind, Namespace: p.Namespace, Name: p.Controller.Name}] = true
		if f, fails := failureOfPod(c, p); fails {
			failures = append(failures, f)
		}
	}

	for _, controller := range c.ControllersFailingToCreate() {
		if controller.Kind != "DaemonSet" || controllersWithPod[controller] {
			continue
		}
		if f, refused := creationFailure(c, controller, n.Created); refused {
			failures = append(failures, f)
		}
	}
	return failures
}

// intendedNode returns the pod's Node or, for an unscheduled DaemonSet pod, the Node that its affinity names.
func intendedNode(p *workloadcluster.Pod) string {
	if p.NodeName != "" || p.NodeAffinity == nil {
		return p.NodeName
	}

	for _, term := range p.NodeAffinity.NodeSelectorTerms {
		for _, field := range term.MatchFields {
			if field.Operator == corev1.NodeSelectorOpIn && len(field.Values) == 1 {
				return field.Values[0]
			}
		}
	}
	return ""
}

// centralFailures returns the failures of the component's central workloads that have no healthy replica.
func centralFailures(c *workloadcluster.Cluster, n *workloadcluster.Node, needed component) []failure {
	var failures []failure
	for _, part := range needed.centralPodNames {
		parts := []string{part}
		replicas := lists.Filter(c.Pods, func(p *workloadcluster.Pod) bool { return nameHasAnyPart(p.Name, parts) })
		if slices.ContainsFunc(replicas, (*workloadcluster.Pod).Healthy) {
			continue
		}

		for _, p := range replicas {
			if f, fails := failureOfPod(c, p); fails {
				failures = append(failures, f)
			}
		}
		for _, controller := range c.ControllersFailingToCreate() {
			if f, refused := creationFailure(c, controller, n.Created); refused && nameHasAnyPart(f.Name, parts) {
				failures = append(failures, f)
			}
		}
	}
	return failures
}

// nameHasAnyPart compares whole hyphenated words, so that the random suffix of a name cannot match.
func nameHasAnyPart(name string, parts []string) bool {
	words := "-" + name + "-"
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(words, "-"+part+"-") })
}
