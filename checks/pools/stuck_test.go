package pools

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// incident describes a pool of two machines in a Cluster with a topology. The zero value
// is a healthy v1beta2 MachineDeployment. Conditions are YAML flow maps.
type incident struct {
	v1beta1, controlPlane bool
	// lagging makes the MachineSet count one machine too few.
	lagging, noSet, noCounters, upgrade, deleting, noNode, unlabelled bool
	cluster, pool, machine, annotation, setAnnotation                 string
}

func cond(typ, status, reason, message string) string {
	return fmt.Sprintf("{type: %s, status: %q, reason: %s, message: %q, lastTransitionTime: '2026-09-20T07:00:00Z'}", typ, status, reason, message)
}

func pick(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

func (in incident) String() string {
	version := pick(in.v1beta1, "v1beta1", "v1beta2")
	object := func(kind, name, metadata, spec, status string) string {
		return fmt.Sprintf("apiVersion: %s/%s\nkind: %s\nmetadata: {name: %s, namespace: default, generation: 2, creationTimestamp: '2026-09-20T07:00:00Z', %s}\nspec: {%s}\nstatus: {observedGeneration: 2, %s}\n",
			pick(kind == "KubeadmControlPlane", wellknown.ControlPlaneGroup, wellknown.ClusterAPIGroup), version, kind, name, metadata, spec, status)
	}
	const template = "clusterName: shop, replicas: 2, selector: {matchLabels: {pool: a}}, template: {spec: {clusterName: shop, version: v1.33.1}}"
	available := pick(in.noCounters, "", "availableReplicas: 2, ")
	status := available + "replicas: 2, " + pick(in.v1beta1, "updatedReplicas", "upToDateReplicas") + ": 2, conditions: [" + in.pool + "]"
	docs := []string{object("Cluster", "shop", "", "topology: {version: "+pick(in.upgrade, "v1.34.0", "v1.33.1")+"}", "conditions: ["+in.cluster+"]")}
	owner := "{kind: MachineSet, name: set}"
	if in.controlPlane {
		owner = "{kind: KubeadmControlPlane, name: cp}"
		docs = append(docs, object("KubeadmControlPlane", "cp", "labels: {cluster.x-k8s.io/cluster-name: shop}", "replicas: 2, version: v1.33.1", status))
	} else {
		docs = append(docs, object("MachineDeployment", "md-0", "labels: {"+wellknown.TopologyOwnedLabel+": ''}", template, status))
	}
	if !in.controlPlane && !in.noSet {
		docs = append(docs, object("MachineSet", "set", "ownerReferences: [{kind: MachineDeployment, name: md-0}], annotations: {"+in.setAnnotation+"}",
			template, available+"replicas: "+pick(in.lagging, "1", "2")))
	}
	for i, m := range []incident{in, {}} {
		metadata := "ownerReferences: [" + owner + "], labels: {" + pick(m.unlabelled, "", "pool: a, ") + wellknown.MachineDeploymentNameLabel + ": md-0}, annotations: {" + m.annotation + "}" +
			pick(m.deleting, ", deletionTimestamp: '2026-09-20T07:00:00Z'", "")
		docs = append(docs, object("Machine", fmt.Sprint("m", i), metadata, "clusterName: shop, version: v1.33.1", pick(m.noNode, "", "nodeRef: {name: node}, ")+"conditions: ["+m.machine+"]"))
	}
	return strings.Join(docs, "---\n")
}

func rulesOf(p *Pool) []string {
	return lists.Map(p.Findings, func(f model.Finding) string { return f.Rule })
}

const (
	pause            = wellknown.PausedAnnotation + ": ''"
	preDrainHook     = "pre-drain.delete.hook.machine.cluster.x-k8s.io"
	preTerminateHook = "pre-terminate.delete.hook.machine.cluster.x-k8s.io"
)

// faults each put one blocker, or a failing topology, into an incident.
var faults = []func(*incident){
	func(in *incident) {
		in.deleting, in.machine = true, pick(in.v1beta1, cond("DrainingSucceeded", "False", "Draining", ""), cond("Deleting", "True", "DrainingNode", ""))
	},
	func(in *incident) {
		in.deleting, in.machine = true, pick(in.v1beta1, cond("VolumeDetachSucceeded", "False", "Waiting", ""), cond("Deleting", "True", "WaitingForVolumeDetach", ""))
	},
	func(in *incident) { in.deleting, in.annotation = true, preDrainHook+"/backup: me" },
	func(in *incident) {
		in.noNode, in.machine = true, cond("InfrastructureReady", "False", "NotReady", "quota exceeded")
	},
	func(in *incident) { in.machine = cond("NodeHealthy", "Unknown", "NodeConditionsFailed", "") },
	func(in *incident) { in.machine = cond("OwnerRemediated", "False", "WaitingForRemediation", "") },
	func(in *incident) { in.annotation = pause },
	func(in *incident) { in.controlPlane, in.noSet, in.setAnnotation = false, false, pause },
	func(in *incident) { in.controlPlane, in.noSet, in.lagging, in.unlabelled = false, false, true, true },
	func(in *incident) {
		in.controlPlane, in.pool = true, cond("EtcdClusterHealthy", "Unknown", "InspectionFailed", "")
	},
	func(in *incident) {
		in.controlPlane, in.machine = true, cond("APIServerPodHealthy", "Unknown", "InspectionFailed", "")
	},
	func(in *incident) { in.pool = cond("RollingOut", "True", "RolloutBlocked", "") },
	func(in *incident) {
		in.cluster = cond("TopologyReconciled", "False", pick(in.v1beta1, "TopologyReconcileFailed", "ReconcileFailed"), "")
	},
	func(in *incident) { in.cluster = cond("TopologyReconciled", "False", "ClusterClassNotReconciled", "") },
	func(in *incident) { in.cluster = cond("TopologyReconciled", "False", "LifecycleHookBlocking", "") },
}

// Whatever the counters say and whatever the input lacks, a blocker or a failing topology
// gives a finding. In particular, the pool is never Settled without one.
func TestNoStuckPoolIsSettledWithoutAFinding(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	sometimes := func() bool { return r.IntN(4) == 0 }
	settled := 0
	for range 1000 {
		in := incident{v1beta1: r.IntN(2) == 0, controlPlane: sometimes(), lagging: sometimes(), noSet: sometimes(), noCounters: sometimes(), upgrade: sometimes()}
		require.Empty(t, explained(t, in.String()).Findings, "without a fault:\n%s", in)
		for range 1 + r.IntN(2) {
			faults[r.IntN(len(faults))](&in)
		}
		p := explained(t, in.String())
		require.NotEmpty(t, p.Findings, "%s:\n%s", p.State, in)
		if in.deleting || in.noNode {
			require.NotContains(t, p.Candidates, Settled, "%s", in)
		}
		if p.State == Settled {
			settled++
		}
	}
	assert.Greater(t, settled, 50, "the generator must reach pools whose counters look fine")
}

func TestIncidents(t *testing.T) {
	drain := cond("Deleting", "True", "DrainingNode", "cannot evict pod")
	topology := func(reason, message string) string { return cond("TopologyReconciled", "False", reason, message) }
	for name, test := range map[string]struct {
		in          incident
		state       State
		rules, says string
	}{
		"healthy":                           {incident{}, Settled, "", "nothing rolls"},
		"absent v1beta1 counter is zero":    {incident{v1beta1: true, noCounters: true}, Scaling, "", "0 of 2 are available"},
		"absent v1beta2 counter is unknown": {incident{noCounters: true}, Undetermined, "", ""},
		"drain with lagging counters":       {incident{lagging: true, deleting: true, machine: drain}, Blocked, blocked.ID, "cannot evict"},
		"drain without the MachineSet":      {incident{noSet: true, deleting: true, machine: drain}, Blocked, blocked.ID, "cannot evict"},
		"preflight without the MachineSet":  {incident{v1beta1: true, noSet: true, noCounters: true, pool: cond("MachineSetReady", "False", "PreflightCheckFailed", "")}, Blocked, blocked.ID, "preflight"},
		"volume":                            {incident{deleting: true, machine: cond("Deleting", "True", "WaitingForVolumeDetach", "")}, Blocked, blocked.ID, "nodeVolumeDetachTimeout"},
		"selector":                          {incident{lagging: true, unlabelled: true}, Blocked, blocked.ID, "selector pool=a does not match 1 of the 2"},
		"paused Machine at rest":            {incident{annotation: pause}, Settled, "rollout/will-block", "Machine/m0"},
		"failing topology at rest":          {incident{cluster: topology("ReconcileFailed", "bad patch")}, Settled, topologyNotReconciled.ID, "bad patch"},
		"failing topology in an upgrade":    {incident{upgrade: true, cluster: topology("ReconcileFailed", "bad patch")}, Blocked, blocked.ID, "bad patch"},
		"hook named only in the message":    {incident{upgrade: true, cluster: topology("ClusterUpgrading", "* Following hooks are blocking upgrade: BeforeClusterUpgrade")}, Blocked, blocked.ID, "lifecycle hook"},
		"a newer reason at rest":            {incident{cluster: topology("SomethingNew", "a new phase")}, Settled, topologyNotReconciled.ID, "a new phase"},
		"a newer reason in an upgrade":      {incident{upgrade: true, cluster: topology("SomethingNew", "a new phase")}, Waiting, topologyNotReconciled.ID, "a new phase"},
		"another pool upgrades":             {incident{cluster: topology("ClusterUpgrading", "")}, Settled, "", ""},
		"upgrade on hold":                   {incident{upgrade: true, cluster: topology("MachineDeploymentsUpgradePending", "")}, Waiting, "", "on hold"},
		"no known cause":                    {incident{deleting: true, machine: cond("Custom", "False", "Odd", "")}, Scaling, "rollout/stalled", "for 3h30m.*Custom is False .Odd."},
	} {
		t.Run(name, func(t *testing.T) {
			p := explained(t, test.in.String())
			assert.Equal(t, test.state, p.State)
			assert.ElementsMatch(t, strings.Fields(test.rules), rulesOf(p))
			assert.Regexp(t, test.says, fmt.Sprint(p.Headline(), p.Next, p.Findings))
		})
	}
}

func TestProviderHooksGetTimeToFinish(t *testing.T) {
	for hook, want := range map[string]State{
		preTerminateHook + "/rke2-cleanup: ''": Scaling,
		preTerminateHook + ": k3s":             Scaling,
		preTerminateHook + "/rke2-cleanup: '', " + preDrainHook + "/rke2-lb-exclusion: ''": Scaling,
		preTerminateHook + "/rke2-cleanup: '', " + preTerminateHook + "/backup: ''":        Blocked,
	} {
		text := incident{controlPlane: true, deleting: true, annotation: hook, machine: cond("Deleting", "True", "WaitingForPreTerminateHook", "")}.String()
		assert.Equal(t, want, explained(t, text, "T07:00", "T10:29").State, hook)
		assert.Equal(t, Blocked, explained(t, text).State, hook)
	}
}
