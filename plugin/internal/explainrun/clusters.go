package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// selectEmptyClusters assesses the clusters that the user named but that have no pools. Their names
// then count as matched.
func (v *view) selectEmptyClusters() {
	v.emptyClusters = nil
	if len(v.unmatchedNames) == 0 {
		return
	}

	all := slices.Concat(v.snapshot.List(pools.ClusterKind, v.namespace), v.snapshot.List(nodepool.HostedClusterKind, v.namespace))
	var found []poolname.Ref
	for _, cluster := range all {
		names := lists.Filter(v.unmatchedNames, func(n poolname.Ref) bool { return selectsAllPoolsOf(n, cluster) })
		ofHostedCluster := cluster.GroupKind() == pools.ClusterKind && pools.Hosted(cluster)
		if len(names) == 0 || ofHostedCluster || v.hasPools(cluster) {
			continue
		}

		found = append(found, names...)
		v.emptyClusters = append(v.emptyClusters, health.AssessCluster(v.snapshot, cluster, v.Parameters.Now, v.Parameters.Clock))
	}
	v.unmatchedNames = lists.Filter(v.unmatchedNames, func(n poolname.Ref) bool { return !slices.Contains(found, n) })
}

// selectsAllPoolsOf reports whether a name would select every pool that the cluster creates.
func selectsAllPoolsOf(n poolname.Ref, cluster *model.Object) bool {
	// Test with an imaginary pool whose name is invalid, so that only its cluster can select it.
	future := poolname.Pool{Kind: pools.MachineDeploymentKind.Kind, Namespace: cluster.Namespace, Cluster: cluster.Name, Name: "/"}
	if cluster.GroupKind() == nodepool.HostedClusterKind {
		future.Kind = nodepool.NodePoolKind.Kind
	}

	resolved, selects := n.Resolve([]poolname.Pool{future})
	return selects && resolved.NamesCluster()
}

func (v *view) hasPools(cluster *model.Object) bool {
	return slices.ContainsFunc(v.inputPools, func(p poolname.Pool) bool { return p.Namespace == cluster.Namespace && p.Cluster == cluster.Name })
}

// clusterFindings returns the findings that a pool of the cluster would get, so that --fail-on treats both alike.
func clusterFindings(r *health.Report) []model.Finding {
	findings := model.Run(health.Rules(), r).Findings

	rule, _ := catalog.Lookup("rollout/topology-not-reconciled")
	for _, problem := range r.Ruled(health.ApplyClass, health.LifecycleHooks) {
		f := r.Finding(problem, "its topology is not reconciled, so no pool is created")
		f.Rule = rule.ID
		f.Severity = rule.Severity
		findings = append(findings, f)
	}
	return findings
}
