package explainrun

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// noPoolsMessage says why a report has no pools.
func noPoolsMessage(req *Request, sc scope, search namespaceSearch) string {
	namespace := sc.query.namespace
	refusals := lists.Filter(sc.snapshot.Problems(), live.IsManagedControlPlaneRefusal)
	switch {
	case sc.totalPools > 0:
		return "No pool matches the filters; the input has " + poolCount(sc.totalPools) + "."
	case !req.readsCluster():
		return "No pools found in the input." + incompleteDumpHint(sc.snapshot)
	case len(refusals) > 0:
		return "No pools found, but the kind " + refusals[0].Kind.Kind + " could not be read."
	case namespace != "":
		return fmt.Sprintf("No pools found in namespace %s.%s", namespace, asSentence(noPoolsHint(namespace, search)))
	}
	return "No pools found." + asSentence(noPoolsHint(namespace, search))
}

// noPoolsError says why a live cluster has no pool for a command that needs one.
func noPoolsError(sc scope, search namespaceSearch) error {
	namespace := sc.query.namespace
	if search.provesNoPools() {
		return errors.New("no pool matches: the cluster has no pools: " + live.ManagementClusterHint)
	}
	if sc.totalPools == 0 && namespace != "" {
		return fmt.Errorf("no pool matches: namespace %s has no pools; %s", namespace, noPoolsHint(namespace, search))
	}
	if namespace == "" {
		return fmt.Errorf("no pool matches: the cluster has %s", poolCount(sc.totalPools))
	}
	return fmt.Errorf("no pool matches: namespace %s has %s; choose another with -n, or all with -A", namespace, poolCount(sc.totalPools))
}

// incompleteDumpHint says what to add to a dump that has Machines, MachineSets or a Cluster, but no
// pool.
func incompleteDumpHint(s *model.Snapshot) string {
	for _, gk := range []model.GroupKind{model.MachineDeploymentKind, model.MachineSetKind, machineKind} {
		for _, o := range s.List(gk, "") {
			if _, ok := nodepool.Owner(o); ok {
				return " " + missingNodePoolMessage(o)
			}
		}
	}

	for _, gk := range []model.GroupKind{machineKind, model.MachineSetKind} {
		for _, o := range s.List(gk, "") {
			if !provablyHasNoPool(s, o) {
				return fmt.Sprintf(" %ss are explained together with their pools. To add the pools, run: %s", gk.Kind, dumpCommand(o))
			}
		}
	}

	for _, cluster := range s.List(model.ClusterKind, "") {
		if isFromAPIServer(cluster) {
			return clusterWithoutPoolsHint(s, cluster)
		}
	}
	return ""
}

// clusterWithoutPoolsHint asks for a Cluster's pools, unless the dump shows that the Cluster has
// standalone MachineSets or Machines instead.
func clusterWithoutPoolsHint(s *model.Snapshot, cluster *model.Object) string {
	hint := " For the health of the Cluster itself, name cluster/" + cluster.Name + "."
	standalone := slices.Concat(s.List(model.MachineSetKind, cluster.Namespace), s.List(machineKind, cluster.Namespace))
	if slices.ContainsFunc(standalone, func(o *model.Object) bool { return clusterNameOf(o) == cluster.Name }) {
		return hint
	}
	return hint + " To add its pools, run: " + dumpCommand(cluster)
}

// provablyHasNoPool reports whether no fuller dump could have a pool for a MachineSet or Machine. A Machine
// that was not saved whole from a cluster may merely have lost the references to its owners.
func provablyHasNoPool(s *model.Snapshot, o *model.Object) bool {
	root := standaloneRoot(s, o)
	if root == nil {
		return false
	}
	return root.GroupKind() == model.MachineSetKind || ownership.IsFromCluster(root)
}

// dumpCommand returns the command that saves the Cluster API objects in an object's namespace.
func dumpCommand(o *model.Object) string {
	return shell.Command("kubectl get cluster-api -n %s -o yaml --show-managed-fields", cmp.Or(o.Namespace, "default")) + model.ContextFlag(o)
}

func poolCount(n int) string {
	switch n {
	case 0:
		return "no pools"
	case 1:
		return "1 pool"
	}
	return fmt.Sprintf("%d pools", n)
}

// asSentence turns a hint into a sentence with a leading space. The hint may be empty, or a question.
func asSentence(hint string) string {
	if hint == "" {
		return ""
	}
	text := " " + strings.ToUpper(hint[:1]) + hint[1:]
	if strings.HasSuffix(text, "?") {
		return text
	}
	return text + "."
}
