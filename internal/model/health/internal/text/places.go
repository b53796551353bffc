package text

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// expand fills in the placeholders of the advice for a step. Most advice has none, and
// finding a controller or a host is slow in a large fleet.
func expand(t *tree.Tree, u steps.Unmet, advice string) string {
	if strings.Contains(advice, logs) {
		advice = strings.ReplaceAll(advice, logs, logsOfStep(t, u))
	}

	machines := cmp.Or(t.Workload, u.Object)
	if strings.Contains(advice, clusterName) {
		label, _ := machines.Label("cluster.x-k8s.io/cluster-name")
		advice = strings.ReplaceAll(advice, clusterName, cmp.Or(machines.Find("spec", "clusterName").Text(), label, "CLUSTER"))
	}
	if strings.Contains(advice, coreLogs) {
		advice = strings.ReplaceAll(advice, coreLogs, logsOf(t, model.Reference{GroupKind: tree.ClusterAPI("Machine"), Namespace: machines.Namespace}))
	}
	if strings.Contains(advice, raiseStartup) {
		advice = strings.ReplaceAll(advice, raiseStartup, raiseStartupTimeout(t, u.Object))
	}
	if strings.Contains(advice, host) {
		advice = strings.ReplaceAll(advice, host, hostOf(u.Object))
	}
	if strings.Contains(advice, onNode) {
		advice = strings.ReplaceAll(advice, onNode, nodeSelector(u.Object))
	}
	if u.AwaitsTimeout() {
		advice = strings.ReplaceAll(advice, limitWait, "; otherwise the timeout ends the wait at "+u.TimesOut.UTC().Format(time.RFC3339))
	}
	if strings.Contains(advice, timeout) {
		advice = strings.ReplaceAll(advice, timeout, timeoutField(t, steps.TimeoutFields[u.Step]))
	}
	return advice
}

// IsName reports whether a text is safe in a command that is meant to be pasted into a shell.
func IsName(name string) bool { return len(validation.IsDNS1123Subdomain(name)) == 0 }

func nodeSelector(m *tree.Object) string {
	node := m.Find("status", "nodeRef", "name").Text()
	if !IsName(node) {
		return ""
	}
	return " --field-selector spec.nodeName=" + node
}

// components are kubeadm's static pods, by the condition that reports each.
var components = map[string]string{
	"APIServerPodHealthy":         "kube-apiserver",
	"ControllerManagerPodHealthy": "kube-controller-manager",
	"SchedulerPodHealthy":         "kube-scheduler",
	"EtcdPodHealthy":              "etcd",
}

// staticPod names the pod that a member of a control plane reports as failed, or is "".
func staticPod(u steps.Unmet) string {
	pod := components[u.Condition.Type] + "-" + u.Object.Find("status", "nodeRef", "name").Text()
	if !u.Condition.False() || !IsName(pod) {
		return ""
	}
	return pod
}

// logsOfStep names a controller only if it wrote the cause. Anybody can add a condition to an object of Cluster API.
func logsOfStep(t *tree.Tree, u steps.Unmet) string {
	cause := u.Cause()
	o := cause.Object
	foreign := cause.Type != "" && tree.Condition{Type: cause.Type}.Role() == conditions.Unlisted
	if !foreign || o.GroupKind() != tree.ClusterAPI(o.Kind) {
		return logsOf(t, responsible(t, u))
	}

	return "; that is not Cluster API, but one of the managers of the status: kubectl get " +
		strings.ToLower(o.Kind) + "." + o.Group() + " " + o.Name + " -n " + o.Namespace + " -o yaml --show-managed-fields"
}

// responsible names the object whose controller knows most about a step. The input need not have it.
func responsible(t *tree.Tree, u steps.Unmet) model.Reference {
	cause := u.Cause().Object.Reference()
	if u.Situation == steps.ControlPlaneHook || u.Situation == steps.UnhealthyMember {
		return t.Pool.Reference() // the control plane's controller writes these on its Machines
	}
	if len(u.Causes) > 0 && cause.GroupKind != tree.ClusterAPI("Cluster") {
		return cause
	}

	// Cluster API and HyperShift only wait at these steps, so their logs do not tell.
	var awaited model.Reference
	switch {
	case u.Step == steps.ClusterInfrastructure:
		awaited = t.ClusterInfrastructureReference()
	case u.Step == steps.InitializeControlPlane:
		awaited = t.ControlPlaneReference()
	case u.Step == steps.BootstrapData:
		awaited = u.Object.BootstrapReference()
	case u.Step == steps.CreateInstance, u.Step == steps.DeleteInstance, u.Situation == steps.HostRelease:
		awaited = t.InstanceReference(u.Object)
	}
	return cmp.Or(awaited, cause)
}

// logsOf continues a sentence with the command that shows the logs of an object's controller
// or, if that is not known, with one that finds it.
func logsOf(t *tree.Tree, o model.Reference) string {
	if controller := t.ControllerOf(o); controller.Name != "" {
		return ": kubectl logs -n " + controller.Namespace + " deployment/" + controller.Name
	}

	find := "kubectl get deployments -A"
	if strings.HasSuffix(o.Group, ".cluster.x-k8s.io") {
		find += " -l cluster.x-k8s.io/provider"
	}
	return ": kubectl logs -n NAMESPACE deployment/NAME, with the names from " + find
}

// hostOf says where to find the instance of a Machine.
func hostOf(o *tree.Object) string {
	var names []string
	if id := o.Find("spec", "providerID").Text(); id != "" {
		names = append(names, id)
	}
	for _, address := range o.Find("status", "addresses").Items() {
		if strings.HasSuffix(address.Find("type").Text(), "IP") {
			names = append(names, address.Find("address").Text())
			break
		}
	}

	if !o.IsMachine() || len(names) == 0 {
		return "the machine's host"
	}
	return "host " + chain.Printable(strings.Join(names, " at "))
}

// timeoutField is the place of a deletion timeout in the pool's own API version.
func timeoutField(t *tree.Tree, field string) string {
	if t.IsNodePool() {
		return "spec." + field
	}

	newer := t.Pool.Version() == "v1beta2"
	if newer {
		field = "deletion." + field + "Seconds"
	}

	_, inTopology := t.Pool.Label("topology.cluster.x-k8s.io/owned")
	switch {
	case t.Manager == tree.Provider:
		return "spec." + field + " on the Machine itself, because a MachinePool does not pass it on"
	case inTopology:
		return field + " in the Cluster's topology"
	case t.Manager != tree.ControlPlane:
		return "spec.template.spec." + field
	case newer:
		return "spec.machineTemplate.spec." + field
	}
	return "spec.machineTemplate." + field
}
