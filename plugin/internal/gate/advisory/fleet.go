package advisory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// pool is an existing pool of Cluster API or HyperShift that the upgrade of a controller may roll.
type pool struct {
	// verdict has the pool's name, size and rollout strategy. Whether it rolls is filled in later.
	verdict rollout.Rollout
	// object is the pool, or the Cluster whose topology defines it.
	object *model.Object
	// subject has the facts that decide whether a known problem of an upgrade concerns this pool, such as
	// whether its spec sets timeoutForControlPlane.
	subject provider.Subject

	// The other fields are for a NodePool.

	// operator is the generation that the pool's objects show.
	operator nodepool.Operator
	// hasBaseline and hasRolloutTarget say whether an operator of generation C has recorded its hash on the
	// NodePool, and on its MachineDeployment or MachineSet.
	hasBaseline, hasRolloutTarget bool
	// unmanaged is true if the operator does not manage the pool's machines.
	unmanaged bool
}

// existingPools lists the selected pools that have machines.
func existingPools(in Input) []*pool {
	all := append(clusterAPIPools(in), nodePools(in)...)
	if in.AdjustSize != nil {
		for _, p := range all {
			in.AdjustSize(&p.verdict)
		}
	}
	return slices.DeleteFunc(all, func(p *pool) bool {
		return p.verdict.Empty() || in.Selects != nil && !in.Selects(p.object)
	})
}

func clusterAPIPools(in Input) []*pool {
	outdated := outdatedControlPlanes(in)
	var out []*pool
	for _, found := range rollout.Inventory(in.Existing, in.Gates) {
		if _, owned := nodepool.Owner(found.Source); owned {
			continue // each hosted control plane runs its own Cluster API
		}
		out = append(out, &pool{verdict: found.Rollout, object: found.Source, subject: provider.Subject{
			Kinds: found.Kinds, Self: found.Object, Infrastructure: found.Infrastructure, Configs: found.Configs, Outdated: outdated[found.Source],
			MetadataPatch: found.HasMetadataPatch,
		}})
	}
	return out
}

// outdatedControlPlanes finds the live KubeadmControlPlanes whose Machines are up to date for the running
// controller, but outdated for the comparison of a newer Cluster API release. An upgrade may roll
// them. The explain command already detects this, as the finding rollout/engine-newer.
func outdatedControlPlanes(in Input) map[*model.Object]bool {
	out := map[*model.Object]bool{}
	i := slices.IndexFunc(in.Changes, func(c Change) bool { return c.Controller.Name == "control-plane-kubeadm" })
	if i < 0 {
		return out
	}
	runningVersion := in.Changes[i].From.String()
	excludeNone := func(*model.Object) bool { return false }
	for _, p := range pools.Find(pools.Input{Snapshot: in.Existing, Now: in.Parameters.Now, Controllers: runningVersion, Claimed: excludeNone}) {
		isLive := !p.Object.Rendered()
		if p.Object.GroupKind() != model.KubeadmControlPlaneKind || !isLive {
			continue
		}
		p.Explain() // sets p.Findings
		out[p.Object] = slices.ContainsFunc(p.Findings, func(f model.Finding) bool { return f.Rule == "rollout/engine-newer" })
	}
	return out
}

func nodePools(in Input) []*pool {
	var out []*pool
	for _, p := range nodepool.NewFleet(in.Existing, in.Parameters).Pools() {
		o := p.Object
		verdict := rollout.Rollout{
			Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: o.Get("spec", "clusterName").Text(),
			How: rollout.Replace, Machines: poolspec.SizeOf(o).Replicas.Count(),
		}
		if verdict.Machines == nil {
			verdict.Machines = o.Get("status", "replicas").Count()
		}
		verdict.Most = poolspec.SizeOf(o).AutoscalerMaximum()
		if o.Get("spec", "management", "upgradeType").Text() == rollout.InPlace {
			verdict.How = rollout.InPlace
		}
		self := manifest.ToMap(o) // if it cannot be read, conditions on it are unknown
		operator := p.JudgeOperator()
		baseline, _ := o.Annotation(nodepool.AnnotationBaseline)
		out = append(out, &pool{
			verdict: verdict, object: o, operator: operator, unmanaged: !p.ManagesMachines,
			hasBaseline: baseline != "", hasRolloutTarget: p.Workload != nil && p.Workload.Target != "",
			subject: provider.Subject{
				Kinds: []string{o.Kind}, Self: self, HAProxy: predict.HAProxySource(o, p.HostedCluster), ProxyRoute: proxyRoute(p.HostedCluster),
				Release: p.RequestedVersion().Value, PayloadOrigin: payloadOrigin(p, operator),
			},
		})
	}
	return out
}

// proxyRoute says whether the route to the proxy "changes" or "stays". It is empty if that is unknown.
func proxyRoute(hostedCluster *model.Object) string {
	if hostedCluster == nil {
		return ""
	}
	switch changes, known := hosted.ProxyRouteChanges(hostedCluster.Value); {
	case !known:
		return ""
	case changes:
		return "changes"
	}
	return "stays"
}
