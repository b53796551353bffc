package health_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var now = time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)

// Ages are in minutes.
const (
	hour  = 60
	day   = 24 * hour
	month = 30 * day
)

type fields = map[string]any

func ago(minutes int) string {
	return now.Add(-time.Duration(minutes) * time.Minute).Format(time.RFC3339)
}

// cond is a condition written as "Type Status Reason message".
func cond(age int, text string) fields {
	words := append(strings.SplitN(text, " ", 4), "", "")
	return fields{"type": words[0], "status": words[1], "reason": words[2], "message": words[3], "lastTransitionTime": ago(age), "observedGeneration": 1}
}

type machine struct {
	age, deleted int
	old, noNode  bool
	conditions   []fields
}

var healthy = machine{age: month}

// scene is a MachineDeployment of two machines, which can be read with or without a NodePool.
type scene struct {
	// rolling is the age of a second, current MachineSet; 0 for none.
	rolling, deleted int
	machines         []machine
	// deployment and set are the conditions of the MachineDeployment and the current MachineSet.
	deployment, set []fields
	// setAnnotation is put on the current MachineSet.
	setAnnotation string
}

func object(kind, name string, age int, metadata, spec, status fields) fields {
	all := fields{"name": name, "namespace": "clusters-demo", "generation": 1, "creationTimestamp": ago(age)}
	maps.Copy(all, metadata)
	status["observedGeneration"] = 1
	return fields{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": kind, "metadata": all, "spec": spec, "status": status}
}

func machineSpec(old bool) fields {
	hash := map[bool]string{true: "aaaaaaaa", false: "bbbbbbbb"}[old]
	return fields{"clusterName": "demo", "version": "4.19.1", "bootstrap": fields{"dataSecretName": "user-data-workers-" + hash}}
}

func (s scene) objects() []fields {
	var out []fields
	total, available := map[bool]int{}, map[bool]int{}
	for i, m := range s.machines {
		metadata := fields{"ownerReferences": []fields{{"kind": "MachineSet", "name": fmt.Sprint("old-", m.old)}}}
		status := fields{"conditions": m.conditions}
		if m.deleted > 0 {
			metadata["deletionTimestamp"] = ago(m.deleted)
		}
		total[m.old]++
		if !m.noNode {
			status["nodeRef"] = fields{"name": "node"}
			available[m.old]++
		}
		out = append(out, object("Machine", fmt.Sprint("m", i), m.age, metadata, machineSpec(m.old), status))
	}
	for _, old := range []bool{false, true} {
		age, metadata := month, fields{"ownerReferences": []fields{{"kind": "MachineDeployment", "name": "workers"}}}
		status := fields{"replicas": total[old], "availableReplicas": available[old]}
		if !old {
			status["conditions"] = s.set
			metadata["annotations"] = fields{"example.com/a": "", s.setAnnotation: "1"}
			if s.rolling > 0 {
				age = s.rolling
			}
		}
		if !old || s.rolling > 0 {
			out = append(out, object("MachineSet", fmt.Sprint("old-", old), age, metadata, fields{"replicas": total[old], "template": fields{"spec": machineSpec(old)}}, status))
		}
	}
	metadata := fields{}
	if s.deleted > 0 {
		metadata["deletionTimestamp"] = ago(s.deleted)
	}
	return append(out, object("MachineDeployment", "workers", month, metadata,
		fields{"clusterName": "demo", "replicas": 2, "template": fields{"spec": machineSpec(false)}},
		fields{"replicas": len(s.machines), "upToDateReplicas": total[false], "availableReplicas": available[false] + available[true], "conditions": s.deployment}))
}

// nodePool is a NodePool that has completed a payload.
func nodePool(completed string, spec fields, nodes int, conditions ...fields) fields {
	conditions = append(conditions, cond(month, "UpdatingConfig False"), cond(month, "UpdatingVersion False"))
	all := fields{"clusterName": "demo", "platform": fields{"type": "AWS"}, "release": fields{"image": "example.com/ocp-release:4.19.1-multi"}}
	maps.Copy(all, spec)
	o := object("NodePool", "workers", month, fields{"namespace": "clusters", "annotations": fields{nodepool.AnnotationCompleted: completed}},
		all, fields{"version": "4.19.1", "replicas": nodes, "conditions": conditions})
	o["apiVersion"] = "hypershift.openshift.io/v1beta1"
	return o
}

func snapshot(t *testing.T, objects ...fields) *model.Snapshot {
	t.Helper()
	var docs []string
	for _, o := range objects {
		text, err := json.Marshal(o)
		require.NoError(t, err)
		docs = append(docs, string(text))
	}
	s, err := manifests.Read(strings.Join(docs, "\n---\n"))
	require.NoError(t, err)
	return s
}

func explainNodePool(t *testing.T, objects ...fields) *nodepool.Pool {
	t.Helper()
	p := nodepool.NewFleet(snapshot(t, objects...), nodepool.Parameters{Now: now}).Pools()[0]
	hazards.Explain(p)
	return p
}

// warnings lists the rules that warn, and everything that they say.
func warnings(t *testing.T, r model.Result) (rules []string, text string) {
	t.Helper()
	for _, n := range r.NotEvaluated {
		require.NotEqual(t, model.InternalError, n.ID)
	}
	for _, f := range r.Findings {
		if f.Severity != model.Info {
			rules, text = append(rules, f.Rule), text+fmt.Sprintln(f.Message, f.Related)
		}
	}
	return rules, text
}

// The same objects get the same answer as a MachineDeployment and as the workload of a NodePool.
func TestNodePoolsAndMachineDeploymentsAgree(t *testing.T) {
	old := machine{age: month, old: true}
	booting := machine{age: 4, noNode: true, conditions: []fields{cond(4, "NodeHealthy Unknown NodeDoesNotExist")}}
	with := func(m machine, c ...fields) machine { m.conditions = c; return m }
	draining := func(since int, message string) machine {
		return machine{age: month, old: true, deleted: since, conditions: []fields{cond(since, "Deleting True DrainingNode "+message)}}
	}
	notReady := []fields{cond(10*hour, "MachinesReady False NotReady"), cond(10*hour, "RollingOut True RollingOut")}
	const blocked, stuck = "rollout/blocked", "nodepool/machines-stuck"
	for name, test := range map[string]struct {
		scene
		// rule is that of the MachineDeployment, and of the NodePool unless hosted names another.
		rule, hosted, says string
	}{
		"at rest":                {scene: scene{machines: []machine{healthy, healthy}}},
		"a machine boots":        {scene: scene{rolling: 5, machines: []machine{old, old, booting}}},
		"a node restarts":        {scene: scene{machines: []machine{healthy, with(healthy, cond(3, "NodeHealthy False NotHealthy"))}}},
		"a node has no network":  {scene: scene{machines: []machine{healthy, with(machine{age: 5}, cond(1, "NodeHealthy False NotHealthy Network plugin returns error: no CNI"))}}},
		"a drain runs":           {scene: scene{rolling: 20, machines: []machine{old, draining(2, ""), {age: 20}}}},
		"a long rollout goes on": {scene: scene{rolling: 10 * hour, deployment: notReady, machines: []machine{old, {age: 50}, booting}}},
		"a deletion runs":        {scene: scene{deleted: 5, machines: []machine{{age: month, deleted: 5}}}},
		"a replica is added":     {scene: scene{machines: []machine{healthy, booting}, deployment: []fields{cond(4, "MachinesReady False NotReady")}}},
		"a pause has ended":      {scene: scene{rolling: day, machines: []machine{old, old, booting}, deployment: []fields{cond(4, "Paused False NotPaused")}}},
		"a rollback begins": {scene: scene{
			rolling: day, machines: []machine{old, old, booting}, setAnnotation: "machinedeployment.clusters.x-k8s.io/revision-history",
		}},
		"a provider's own condition": {scene: scene{machines: []machine{healthy, with(healthy, cond(day, "Upgrading False Idle"))}}},

		"a drain lasts":       {scene{rolling: 50, machines: []machine{old, draining(16, "pod a"), {age: 50}}}, blocked, "nodepool/drain-blocked", "pod a"},
		"an eviction fails":   {scene{rolling: 20, machines: []machine{old, draining(1, "cannot evict pod a"), {age: 20}}}, blocked, "nodepool/drain-blocked", "cannot evict"},
		"a quota is used up":  {scene{rolling: 15, machines: []machine{old, old, with(machine{age: 15, noNode: true}, cond(15, "InfrastructureReady False NotReady quota exceeded"))}}, blocked, stuck, "quota exceeded"},
		"a preflight check":   {scene{rolling: day, machines: []machine{old, old}, set: []fields{cond(day, "ScalingUp True ScalingUp is blocked because: skew")}}, blocked, stuck, "because: skew"},
		"a paused MachineSet": {scene{rolling: 5, machines: []machine{old, old}, setAnnotation: "cluster.x-k8s.io/paused"}, blocked, stuck, "cluster.x-k8s.io/paused"},
		"a dead node":         {scene{machines: []machine{healthy, with(healthy, cond(day, "NodeHealthy Unknown Gone kubelet stopped"))}}, "rollout/will-block", "", "kubelet stopped"},
		"a dead old node": {
			scene{rolling: 5, machines: []machine{old, with(old, cond(day, "NodeHealthy Unknown Gone kubelet stopped")), booting}},
			"rollout/unhealthy", "", "kubelet stopped",
		},
		"failed health checks": {
			scene{machines: slices.Repeat([]machine{with(healthy, cond(hour, "HealthCheckSucceeded False UnhealthyNode deadlock"))}, 2)},
			"rollout/unhealthy", "", `deadlock \(and the same on 1 more\)`,
		},
		"a provider's failure": {scene{machines: []machine{healthy, with(healthy, cond(day, "DiskAttached False AttachFailed no such disk"))}}, "rollout/unhealthy", "", "AttachFailed"},
		"a machine stays while others come": {
			scene{machines: []machine{{age: month, deleted: day}, healthy, booting}}, "rollout/stalled", "", "deleting for 24h",
		},
		"nothing happens":    {scene{rolling: day, machines: []machine{old, old, {age: day}}}, "rollout/stalled", "", "for 24h"},
		"a remediation loop": {scene{rolling: day, machines: []machine{old, old, booting}}, "rollout/remediation-loop", "", "m2 is only 4m old"},
		"a loop at rest":     {scene{machines: []machine{healthy, booting}, deployment: notReady[:1]}, "rollout/remediation-loop", "", "for 10h"},
		"a deletion stops": {
			scene{deleted: day, machines: []machine{{age: month, deleted: day, conditions: []fields{cond(day, "Deleting True WaitingForPreTerminateHook backup")}}}},
			"rollout/deletion-blocked", "nodepool/deletion-blocked", "deleting for 24h.*backup",
		},
	} {
		t.Run(name, func(t *testing.T) {
			plain := pools.Find(pools.Input{Snapshot: snapshot(t, test.objects()...), Now: now, Claimed: func(*model.Object) bool { return false }})[0]
			plain.Explain()
			rules, text := warnings(t, plain.Result)
			assert.ElementsMatch(t, strings.Fields(test.rule), rules, text)
			assert.Regexp(t, test.says, text)

			owner := nodePool("bbbbbbbb", fields{"replicas": 2}, 2)
			if test.rolling > 0 {
				owner = nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(1, "UpdatingConfig True"))
				delete(owner["status"].(fields)["conditions"].([]fields)[0], "lastTransitionTime")
			}
			if test.deleted > 0 {
				owner["metadata"].(fields)["deletionTimestamp"] = ago(test.deleted)
			}
			rules, text = warnings(t, explainNodePool(t, append(test.objects(), owner)...).Result)
			assert.ElementsMatch(t, strings.Fields(cmp.Or(test.hosted, test.rule)), rules, text)
			assert.Regexp(t, test.says, text)
		})
	}
}

func TestNodePoolWithoutItsMachines(t *testing.T) {
	two, scaled := fields{"replicas": 2}, fields{"autoScaling": fields{"min": 0, "max": 3}}
	for name, test := range map[string]struct {
		spec       fields
		nodes      int
		conditions []fields
		rule, says string
	}{
		"settings":                  {two, 2, []fields{cond(day, "AutorepairEnabled False AsExpected"), cond(day, "KubeVirtNodesLiveMigratable False No")}, "", ""},
		"scaled to zero":            {fields{"replicas": 0}, 0, []fields{cond(day, "AllMachinesReady False AsExpected NodePool set to no replicas")}, "", ""},
		"autoscaled to zero":        {scaled, 0, []fields{cond(day, "AllMachinesReady False NotFound No Machines are created")}, "", ""},
		"scaling from zero":         {two, 0, []fields{cond(day, "AllNodesHealthy False WaitingForNodeRef"), cond(3, "Ready False Waiting")}, "", ""},
		"no platform":               {fields{"replicas": 2, "platform": fields{"type": "None"}}, 0, []fields{cond(day, "AllMachinesReady False NotFound")}, "", ""},
		"a node is being repaired":  {two, 1, []fields{cond(20, "AllNodesHealthy False NodeConditionsFailed")}, "", ""},
		"a slow rollout":            {two, 2, []fields{cond(9*hour, "UpdatingConfig True"), cond(40, "AllMachinesReady False WaitingForInfrastructure")}, "", ""},
		"a rollout that is unseen":  {two, 2, []fields{cond(9*hour, "UpdatingConfig True")}, "", ""},
		"a rollout of days":         {two, 2, []fields{cond(2*day, "UpdatingConfig True")}, "rollout/stalled", "UpdatingConfig is True"},
		"no machine changes":        {two, 2, []fields{cond(3*hour, "UpdatingConfig True"), cond(month, "AllMachinesReady True")}, "rollout/stalled", "for 3h"},
		"a node is down":            {two, 1, []fields{cond(40, "AllNodesHealthy False NodeConditionsFailed Machine a")}, "rollout/unhealthy", "Machine a"},
		"no capacity":               {scaled, 0, []fields{cond(35, "AllMachinesReady False InstanceProvisionFailed InsufficientInstanceCapacity")}, "rollout/unhealthy", "Capacity"},
		"a negative condition":      {two, 2, []fields{cond(hour, "ClusterNetworkCIDRConflict True InvalidConfiguration collides")}, "rollout/unhealthy", "collides"},
		"a setting that is invalid": {scaled, 0, []fields{cond(hour, "AutoscalingEnabled False ValidationFailed not supported")}, "rollout/unhealthy", "not supported"},
		"a condition with its rule": {two, 2, []fields{cond(day, "ValidMachineConfig False ValidationFailed bad file")}, "nodepool/blocked", "bad file"},
	} {
		t.Run(name, func(t *testing.T) {
			rules, text := warnings(t, explainNodePool(t, nodePool("aaaaaaaa", test.spec, test.nodes, test.conditions...)).Result)
			assert.ElementsMatch(t, strings.Fields(test.rule), rules, text)
			assert.Contains(t, text, test.says)
		})
	}
}

func TestCausesOutsideThePoolAreQuoted(t *testing.T) {
	sick := machine{age: month, conditions: []fields{cond(hour, "HealthCheckSucceeded False UnhealthyNode")}}
	check := object("MachineHealthCheck", "workers", month, nil, fields{"clusterName": "demo"},
		fields{"conditions": []fields{cond(hour, "RemediationAllowed False TooManyUnhealthy")}})
	_, text := warnings(t, explainNodePool(t, append(scene{machines: []machine{sick, sick}}.objects(), check, nodePool("bbbbbbbb", fields{"replicas": 2}, 2))...).Result)
	assert.Contains(t, text, "TooManyUnhealthy")

	cluster := object("Cluster", "demo", month, nil, fields{"paused": true}, fields{})
	rules, _ := warnings(t, explainNodePool(t, append(scene{machines: []machine{healthy, healthy}}.objects(), cluster, nodePool("bbbbbbbb", fields{"replicas": 2}, 2))...).Result)
	assert.Empty(t, rules, "a paused Cluster holds nothing at rest")
	_, text = warnings(t, explainNodePool(t, append(scene{machines: []machine{healthy}}.objects(), cluster, nodePool("bbbbbbbb", fields{"replicas": 2}, 1))...).Result)
	assert.Contains(t, text, "Cluster/demo blocks the pool (paused)")

	told := scene{machines: []machine{healthy}, deployment: []fields{cond(5, "Paused True Paused Cluster spec.paused is set to true")}}
	_, text = warnings(t, explainNodePool(t, append(told.objects(), nodePool("bbbbbbbb", fields{"replicas": 2}, 1))...).Result)
	assert.Contains(t, text, "Cluster spec.paused is set to true", "the workload reports it when the Cluster is not in the input")
}
