package pods

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// component is a part of a cluster that a step needs. Nothing but their names marks its pods,
// so a failing system pod with another name is a note, and no cause.
type component struct {
	title string
	// onNode are parts of the names of its pods on each Node, and central of those that serve all Nodes.
	onNode, central []string
}

var (
	networkPlugin = component{
		title: "network plugin",
		onNode: []string{
			"antrea", "aws-node", "azure-cns", "calico", "canal", "cilium", "cni", "flannel", "kindnet",
			"kube-ovn", "kube-proxy", "kube-router", "multus", "ovnkube", "sdn", "weave",
		},
		central: []string{"antrea-controller", "calico-typha", "cilium-operator", "network-operator", "tigera-operator"},
	}
	cloudProvider = component{
		title:   "cloud controller manager",
		onNode:  []string{"cloud-node-manager"},
		central: []string{"ccm", "cloud-controller", "cloud-provider", "cpi"},
	}
	controlPlane  = component{title: "control plane", onNode: []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"}}
	storageDriver = component{title: "CSI driver", onNode: []string{"csi"}, central: []string{"csi-attacher", "csi-controller"}}
	updater       = component{title: "in-place update", onNode: []string{"machine-config-daemon"}}
)

// neededBy is zero if the step does not show which component it waits for.
func neededBy(u *steps.Unmet, n *workloadcluster.Node) component {
	switch {
	case u.Step == steps.DetachVolumes:
		return storageDriver
	case n.Ready().Status == corev1.ConditionUnknown:
		return component{} // the status of its pods is stale
	case u.Situation == steps.InPlaceStall:
		return updater
	case u.Situation == steps.UnhealthyMember:
		return controlPlane
	case u.Cause().Reason == "NoProviderID", u.Step == steps.CreateInstance && n.ProviderID == "":
		return cloudProvider
	case conditions.LacksNetwork(n.Ready().Message), u.Cause().Type == string(corev1.NodeNetworkUnavailable):
		return networkPlugin
	}
	return component{}
}

// addSystemPods looks for the cause among the system pods that the Node of a step needs.
func addSystemPods(e *health.Evidence, in cause.Input, d cause.Diagnosis) {
	c := in.WorkloadCluster().Cluster
	n := nodeOf(c, d)
	if n == nil || e.Cause != "" {
		return
	}

	needed := neededBy(d.Unmet, n)
	var causes []failure
	for _, f := range failuresOnNode(c, n, in.Tree.Pool.Name+"-upgrade") {
		switch {
		case hasPart(f.Name, needed.onNode):
			causes = append(causes, f)
		case f.reason != "NotReady": // that follows from a Node that is down
			e.Notes = append(e.Notes, "on Node "+n.Name+", "+f.note())
		}
	}

	causes = append(causes, centralFailures(c, n, needed)...)
	if len(causes) == 0 {
		return
	}

	f := slices.MinFunc(causes, func(a, b failure) int { return cmp.Compare(a.vagueness(), b.vagueness()) })
	e.Cause = strings.TrimSuffix("Node "+n.Name+" waits for the "+needed.title+", whose "+f.sentence()+": "+f.symptom().Means, ": ")
	e.Fix = f.fix()
	e.Report = f.link()
}

// vagueness orders failures: a pod that crashes or is not ready often needs one that cannot start.
func (f failure) vagueness() int {
	switch {
	case f.reason == "NotReady", f.reason == corev1.PodReasonUnschedulable:
		return 2
	case f.container != "", f.reason == "FailedCreatePodSandBox":
		return 1
	}
	return 0
}

// nodeOf is nil if the step has no Node, or needs none of its pods.
func nodeOf(c *workloadcluster.Cluster, d cause.Diagnosis) *workloadcluster.Node {
	switch u := d.Unmet; {
	case steps.OfDeletion(u.Step) && u.Step != steps.DetachVolumes:
		return nil
	case d.StepCause.Object.Kind == "Node":
		return c.Node(d.StepCause.Object.Name)
	case u.Object.Node != nil:
		return c.Node(u.Object.Node.Name)
	}
	return nil
}

// failuresOnNode looks at DaemonSets, static pods and those of an in-place update.
func failuresOnNode(c *workloadcluster.Cluster, n *workloadcluster.Node, upgradeNamespace string) []failure {
	var failures []failure
	present := map[workloadcluster.Ref]bool{}
	for _, p := range c.Pods {
		ofSystem := p.Controller.Kind == "DaemonSet" || p.Mirror || p.Namespace == upgradeNamespace
		if !ofSystem || intendedNode(p) != n.Name {
			continue
		}

		present[workloadcluster.Ref{Kind: p.Controller.Kind, Namespace: p.Namespace, Name: p.Controller.Name}] = true
		if f, fails := failureOfPod(c, p); fails {
			failures = append(failures, f)
		}
	}

	for _, controller := range c.RefusedControllers() {
		if controller.Kind != "DaemonSet" || present[controller] {
			continue
		}
		if f, refused := refusalOf(c, controller, n.Created); refused {
			failures = append(failures, f)
		}
	}
	return failures
}

// intendedNode also knows the Node of a DaemonSet's pod that is not scheduled.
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

// centralFailures looks at the pods that serve all Nodes. One healthy replica of each is enough.
func centralFailures(c *workloadcluster.Cluster, n *workloadcluster.Node, needed component) []failure {
	var failures []failure
	for _, part := range needed.central {
		parts := []string{part}
		replicas := lists.Filter(c.Pods, func(p *workloadcluster.Pod) bool { return hasPart(p.Name, parts) })
		if slices.ContainsFunc(replicas, (*workloadcluster.Pod).Healthy) {
			continue
		}

		for _, p := range replicas {
			if f, fails := failureOfPod(c, p); fails {
				failures = append(failures, f)
			}
		}
		for _, controller := range c.RefusedControllers() {
			if f, refused := refusalOf(c, controller, n.Created); refused && hasPart(f.Name, parts) {
				failures = append(failures, f)
			}
		}
	}
	return failures
}

// hasPart compares whole words, so that the random end of a name cannot match.
func hasPart(name string, parts []string) bool {
	words := "-" + name + "-"
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(words, "-"+part+"-") })
}
