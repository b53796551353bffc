package text

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// placeholderMark begins each placeholder. Package shell escapes it, so a name such as "{logs}" cannot be taken
// for a placeholder, whose text would end the quotes around that name.
const placeholderMark = "\x00"

// Placeholders in advice, which expandPlaceholders fills in, so that advice says exactly where to look.
const (
	// logsPlaceholder is the command that shows the logs of the responsible controller.
	logsPlaceholder = placeholderMark + "{logs}"
	// coreLogsPlaceholder is the same for Cluster API itself.
	coreLogsPlaceholder = placeholderMark + "{core logs}"
	clusterPlaceholder  = placeholderMark + "{cluster}"
	// subjectPlaceholder is "the pool" or, in the report of a cluster without pools, that cluster.
	subjectPlaceholder = placeholderMark + "{subject}"
	// hostPlaceholder names the instance of the Machine.
	hostPlaceholder = placeholderMark + "{host}"
	// nodePlaceholder narrows a list of pods to the Node of the Machine.
	nodePlaceholder = placeholderMark + "{node}"
	// timeoutHint says whether and how to limit a step of a deletion.
	timeoutHint = placeholderMark + "{timeout}"
	// deletionCaution says what to make sure of before deleting the Machine.
	deletionCaution = placeholderMark + "{deletion caution}"
	// raiseStartupPlaceholder says how a new machine gets more time from its health check.
	raiseStartupPlaceholder = placeholderMark + "{raise startup}"
	// unprovisionedPlaceholder says what the provider has not made ready.
	unprovisionedPlaceholder = placeholderMark + "{unprovisioned}"
	// quorumPlaceholder names a lost quorum among the causes, if the pool runs etcd.
	quorumPlaceholder = placeholderMark + "{quorum}"
)

// expandPlaceholders fills in the placeholders of a step's advice. Each value is computed only if
// needed, because finding a controller or a host is slow in a large fleet.
func expandPlaceholders(t *tree.Tree, unmet steps.Unmet, advice string) string {
	expand := func(placeholder string, value func() string) {
		if strings.Contains(advice, placeholder) {
			advice = strings.ReplaceAll(advice, placeholder, value())
		}
	}

	machineOwner := cmp.Or(t.ClusterAPIPool, unmet.Object)
	expand(subjectPlaceholder, func() string { return subjectOf(t) })
	expand(logsPlaceholder, func() string { return logsOfStep(t, unmet) })
	expand(clusterPlaceholder, func() string { return clusterNameOf(machineOwner) })
	expand(coreLogsPlaceholder, func() string {
		return logsOf(t, model.Reference{GroupKind: tree.ClusterAPIKind("Machine"), Namespace: machineOwner.Namespace})
	})
	expand(raiseStartupPlaceholder, func() string { return raiseStartupTimeout(t, unmet.Object) })
	expand(quorumPlaceholder, func() string { return lostQuorumClause(t) })
	expand(unprovisionedPlaceholder, func() string { return whatIsUnprovisioned(t, unmet.Object) })
	expand(hostPlaceholder, func() string { return hostOf(unmet.Object) })
	expand(nodePlaceholder, func() string { return nodeSelector(unmet.Object) })
	expand(timeoutHint, func() string { return adviceOnTimeout(t, unmet, namesOperatorBudget(unmet)) })
	expand(deletionCaution, func() string { return cautionBeforeDeleting(t, unmet.Object) })
	return advice
}

// whatIsUnprovisioned speaks of no machine if the provider reports on a whole pool, whose instances may all be running.
func whatIsUnprovisioned(t *tree.Tree, o *tree.Object) string {
	if t.ProviderReplacesInstances() && t.IsPoolLevel(o) {
		return "the provider does not report the pool as ready"
	}
	return "the provider has not provisioned the machine"
}

func cautionBeforeDeleting(t *tree.Tree, o *tree.Object) string {
	if t.IsMember(o) {
		return "; first make sure that etcd has a backup"
	}

	machine := "the Machine"
	if o.IsMachine() {
		machine = "Machine " + o.Namespace + "/" + o.Name
	}
	return "; first make sure that " + machine + " holds no data that you need"
}

// subjectOf names what is assessed. That is a pool, or a cluster that has none.
func subjectOf(t *tree.Tree) string {
	if t.Pool.Kind == "Cluster" || t.Pool.Kind == "HostedCluster" {
		return "the " + t.Pool.Kind
	}
	return "the pool"
}

// clusterNameOf returns the name of an object's Cluster, or a word for the user to replace.
func clusterNameOf(o *tree.Object) string {
	return cmp.Or(model.Clusters{}.Of(o.Object), "CLUSTER")
}

// IsShellSafeName reports whether a name is safe in a command that a user pastes into a shell.
func IsShellSafeName(name string) bool { return len(validation.IsDNS1123Subdomain(name)) == 0 }

func nodeSelector(m *tree.Object) string {
	node := m.Find("status", "nodeRef", "name").Text()
	if !IsShellSafeName(node) {
		return ""
	}
	return shell.Command(" --field-selector spec.nodeName=%s", node)
}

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
	return "host " + chain.Sanitize(strings.Join(names, " at "))
}

// timeoutFieldOfMachine returns the path of a deletion timeout in the pool's Machines.
func timeoutFieldOfMachine(t *tree.Tree, field string) string {
	inV1beta1, inV1beta2 := "spec."+field, "spec.deletion."+field+"Seconds"
	switch {
	case len(t.Machines) == 0:
		return inV1beta2 + ", or " + inV1beta1 + " in v1beta1,"
	case t.Machines[0].Version() == "v1beta2":
		return inV1beta2
	}
	return inV1beta1
}

// timeoutField returns the path at which the user sets a deletion timeout for this pool.
func timeoutField(t *tree.Tree, field string) string {
	switch {
	case t.Pool.Deleting:
		return timeoutFieldOfMachine(t, field) + " on each Machine (a pool that is being deleted does not pass it on)"
	case t.IsNodePool():
		return "spec." + field
	}

	isV1beta2 := t.Pool.Version() == "v1beta2"
	if isV1beta2 {
		field = "deletion." + field + "Seconds"
	}

	_, inTopology := t.Pool.Label(wellknown.TopologyOwnedLabel)
	switch {
	case t.IsMachinePool():
		return "spec." + field + " on the Machine itself, because a MachinePool does not pass it on"
	case inTopology:
		return field + " in the Cluster's topology"
	case t.Manager != tree.ManagedByControlPlane:
		return "spec.template.spec." + field
	case isV1beta2:
		return "spec.machineTemplate.spec." + field
	}
	return "spec.machineTemplate." + field
}
