package check

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	taint    = "{key: gpu, effect: NoSchedule}"
	finishes = `^note: [^:\n]+ can drain[^\n]*$`
	hangs    = "^error: .* 2 pods would be unable to start again"
)

func empty(pool string) string { return replace(pool, "replicas: 2", "replicas: 0") }

// selectiveDump has two Nodes, and on each a pod that selects their tier and zone. The budget needs one pod.
func selectiveDump(owner string) string {
	var dump strings.Builder
	dump.WriteString(`{apiVersion: v1, kind: Namespace, metadata: {name: apps}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: apps}
spec: {maxUnavailable: 1, selector: {}}
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
`)
	for i := range 2 {
		fmt.Fprintf(&dump, `---
apiVersion: v1
kind: Node
metadata:
  name: web-%[1]d
  labels: {tier: front, topology.kubernetes.io/zone: west-1, hypershift.openshift.io/nodePool: shop-web}
  annotations: {cluster.x-k8s.io/owner-kind: MachineSet, cluster.x-k8s.io/owner-name: %[2]s}
---
apiVersion: v1
kind: Pod
metadata: {name: api-%[1]d, namespace: apps, ownerReferences: [{kind: StatefulSet, name: api, controller: true}]}
spec: {nodeName: web-%[1]d, nodeSelector: {tier: front, topology.kubernetes.io/zone: west-1}}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
`, i, owner)
	}
	return dump.String()
}

// joining is a MachineDeployment whose Nodes register with labels and taints.
func joining(name, labels, taints string) string {
	ref := "configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: " + name + "}"
	registration := fmt.Sprintf("kubeletExtraArgs: [{name: node-labels, value: %q}], taints: [%s]", labels, taints)
	return replace(deployment, "shop-web", name, "dataSecretName: web", ref, "version:", "failureDomain: '1', version:") +
		object("bootstrap."+core, "KubeadmConfigTemplate", name, "template: {spec: {joinConfiguration: {nodeRegistration: {"+registration+"}}}}")
}

func TestNodesAfterTheChange(t *testing.T) {
	web := joining("shop-web", "tier=front", "")
	next := joining("shop-next", "tier=front", "")
	autoscaled := replace(empty(next), "prod}", "prod, annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '5'}}")
	hosted := replace(nodePool, "nodeDrainTimeout: 10m", "nodeLabels: {tier: front}")
	zoned := replace(topology, "name: web,", "name: web, failureDomain: west-1,")

	for name, test := range map[string]struct{ before, after, want string }{
		"same Nodes":            {web, upgraded(web), finishes},
		"other zone":            {web, replace(web, "'1'", "'2'"), hangs},
		"any zone":              {web, replace(web, "failureDomain: '1', ", ""), finishes},
		"other label":           {web, upgraded(joining("shop-web", "tier=back", "")), hangs},
		"label removed":         {web, upgraded(joining("shop-web", "a=b", "")), hangs},
		"label set at boot":     {web, upgraded(joining("shop-web", "tier={{ ds.tier }}", "")), finishes},
		"label of the cloud":    {joining("shop-web", "tier=front,topology.kubernetes.io/zone=west-1", ""), upgraded(web), finishes},
		"label of the Machine":  {web, empty(web) + replace(joining("shop-next", "a=b", ""), "{spec: {clusterName", "{metadata: {labels: {tier: front}}, spec: {clusterName"), finishes},
		"hidden bootstrap":      {web, deployment, finishes},
		"new taint":             {web, upgraded(joining("shop-web", "tier=front", taint)), hangs + ".*gpu:NoSchedule"},
		"taint that is lifted":  {joining("shop-web", "tier=front", taint), upgraded(joining("shop-web", "tier=front", taint)), finishes},
		"rolled to zero":        {web, empty(upgraded(web)), hangs},
		"renamed pool":          {cluster + web, cluster + next, finishes},
		"new pool lacks label":  {web, empty(web) + joining("shop-next", "a=b", ""), hangs},
		"pool of other cluster": {web, empty(web) + replace(next, "clusterName: shop", "clusterName: batch"), hangs},
		"other pool grows":      {web + empty(next), empty(web) + next, finishes},
		"huge pool":             {web, empty(web) + replace(next, "replicas: 2", "replicas: 2000000000"), finishes},
		"autoscaler may help":   {web + autoscaled, empty(web) + autoscaled, "^warning: "},
		"new NodePool":          {hosted, empty(hosted) + replace(hosted, "shop-web", "shop-next"), finishes},
		"NodePool's label":      {hosted, upgraded(replace(hosted, "front", "back")), hangs},
		"renamed entry":         {zoned, replace(zoned, "name: web", "name: next"), finishes},
		"entry in other zone":   {zoned, replace(zoned, "name: web", "name: next", "west-1", "west-2"), hangs},
	} {
		t.Run(name, func(t *testing.T) {
			owner := "shop-web-x7k2p"
			if test.before == zoned {
				owner += "-b5z9d"
			}
			inFolder(t, test.before, test.after, selectiveDump(owner))
			assert.Regexp(t, test.want, answers(t, check(t, "--prune", "--workload", "prod/shop=dump.yaml", "-o", "json")))
		})
	}
}

func TestLabelsAndTaintsOfEachProvider(t *testing.T) {
	bootstrapped := func(kind, spec string) string {
		ref := "configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: " + kind + ", name: next}"
		return replace(deployment, "shop-web", "shop-next", "dataSecretName: web", ref) +
			object("bootstrap."+core, kind, "next", "template: {spec: {"+spec+"}}")
	}
	managed := func(kind, spec string) string { return replace(machinePool(kind, spec), "shop-web", "shop-next") }
	const agent = "agentConfig: {nodeLabels: [tier=front], nodeTaints: ['gpu=yes:PreferNoSchedule']}"
	const taints = ", taints: [{key: gpu, value: 'yes', effect: PreferNoSchedule}]"
	web := joining("shop-web", "tier=front", "")

	for name, next := range map[string]string{
		"RKE2":          bootstrapped("RKE2ConfigTemplate", agent),
		"k3s":           bootstrapped("KThreesConfigTemplate", agent),
		"EKS bootstrap": bootstrapped("EKSConfigTemplate", "kubeletExtraArgs: {node-labels: 'a=b,tier=front', register-with-taints: 'gpu=yes:PreferNoSchedule'}"),
		"EKS":           managed("AWSManagedMachinePool", "labels: {tier: front}"+replace(taints, "PreferNoSchedule", "prefer-no-schedule")),
		"AKS":           managed("AzureManagedMachinePool", "nodeLabels: {tier: front}"+taints),
		"ROSA":          managed("ROSAMachinePool", "labels: {tier: front}"+taints),
	} {
		t.Run(name, func(t *testing.T) {
			for want, pool := range map[string]string{
				finishes:                       next,
				hangs + ".*selects none":       replace(next, "front", "back"),
				hangs + ".*gpu=yes:NoSchedule": replaceAny(next, "Prefer", "", "prefer-", ""),
			} {
				inFolder(t, web, empty(web)+pool, selectiveDump("shop-web-x7k2p"))
				assert.Regexp(t, want, answers(t, check(t, "--workload", "prod/shop=dump.yaml", "-o", "json")))
			}
		})
	}
}

func TestPoolOutsideTheInputMayGrow(t *testing.T) {
	dump := `{apiVersion: v1, kind: Namespace, metadata: {name: apps}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: apps}
spec: {maxUnavailable: 1, selector: {}}
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
`
	for i, pool := range []string{"web", "web", "other"} {
		dump += fmt.Sprintf(`---
apiVersion: v1
kind: Node
metadata:
  name: node-%[1]d
  labels: {kubernetes.io/hostname: node-%[1]d}
  annotations: {cluster.x-k8s.io/owner-kind: MachineSet, cluster.x-k8s.io/owner-name: shop-%[2]s-x7k2p}
---
apiVersion: v1
kind: Pod
metadata: {name: api-%[1]d, namespace: apps, ownerReferences: [{kind: StatefulSet, name: api, controller: true}]}
spec:
  nodeName: node-%[1]d
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {}, topologyKey: kubernetes.io/hostname}]}}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
`, i, pool)
	}

	fixed := replace(deployment, "shop-web", "shop-other", "replicas: 2", "replicas: 1")
	for want, other := range map[string]string{hangs: fixed, "^warning: .*anti-affinity": ""} {
		inFolder(t, deployment+other, empty(deployment)+other, dump)
		assert.Regexp(t, want, answers(t, check(t, "--workload", "prod/shop=dump.yaml", "-o", "json")))
	}
}
