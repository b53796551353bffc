package workload

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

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
	const (
		taint    = "{key: gpu, effect: NoSchedule}"
		finishes = `^note: \S+ can drain[^\n]*$`
		hangs    = "^error: .* 2 cannot come back"
	)
	empty := func(pool string) string { return replace(pool, "replicas: 2", "replicas: 0") }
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
