package check

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	core           = "cluster.x-k8s.io/v1beta2"
	infrastructure = "infrastructure." + core

	blocked = "error: MachineDeployment prod/shop-web will hang while draining: PodDisruptionBudget billing/ledger allows no eviction, because it requires 1 available pod, and Deployment ledger has only 1"
	drains  = "note: MachineDeployment prod/shop-web can drain: no obstacle on its 2 Nodes."
)

func object(apiVersion, kind, name, spec string) string {
	return fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {name: %s, namespace: prod}\nspec: {%s}\n", apiVersion, kind, name, spec)
}

func poolOf(kind, infrastructureKind string) string {
	return object(core, kind, "shop-web", "clusterName: shop, replicas: 2, template: {spec: {clusterName: shop, version: v1.33.1, bootstrap: {dataSecretName: web}, "+
		"infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: "+infrastructureKind+", name: web}}}")
}

func machinePool(kind, spec string) string {
	return withTimeout(poolOf("MachinePool", kind)) + object(infrastructure, kind, "web", spec)
}

func replace(text string, pairs ...string) string { return textedit.All(text, pairs...) }

// replaceAny takes pairs for several kinds of pool, and panics unless one of them matches.
func replaceAny(text string, pairs ...string) string {
	edited := strings.NewReplacer(pairs...).Replace(text)
	if edited == text {
		panic("no replacement matches this text:\n" + text)
	}
	return edited
}

func upgraded(text string) string { return replaceAny(text, "v1.33.1", "v1.34.1", "4.18.1", "4.18.2") }

func withTimeout(text string) string {
	return replace(text, "bootstrap:", "deletion: {nodeDrainTimeoutSeconds: 600}, bootstrap:")
}

var (
	cluster    = object(core, "Cluster", "shop", "paused: false")
	deployment = replace(poolOf("MachineDeployment", "DockerMachineTemplate"), "replicas:", "selector: {}, replicas:")
	skipRule   = object(core, "MachineDrainRule", "skip", "drain: {behavior: Skip}, machines: [{selector: {matchLabels: {cluster.x-k8s.io/deployment-name: shop-web}}}]")
	nodePool   = object("hypershift.openshift.io/v1beta1", "NodePool", "shop-web", "clusterName: shop, replicas: 2, nodeDrainTimeout: 10m, "+
		"release: {image: 'quay.io/openshift-release-dev/ocp-release:4.18.1-multi'}, management: {upgradeType: Replace}, platform: {type: Agent}")
	controlPlane = object(core, "Cluster", "shop", "controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: plane}") +
		object("controlplane."+core, "KubeadmControlPlane", "plane", "replicas: 3, version: v1.33.1, "+
			"machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: plane}}}")
	topology = object(core, "Cluster", "shop", "topology: {classRef: {name: general}, version: v1.33.1, workers: {machineDeployments: "+
		"[{name: web, class: worker, replicas: 2}, {name: cache, class: worker, replicas: 2}]}}")
)

func class(worker string) string {
	return object(core, "ClusterClass", "general", "workers: {machineDeployments: [{class: worker, "+worker+"}]}")
}

// damagedDump fails a run that reads past its first object, which only shows that it is not empty.
const damagedDump = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n---\nbroken: [\n"

// sampleDump has a blocked pod on one of the two Nodes of shop-web.
func sampleDump(t *testing.T) string {
	t.Helper()
	return fixture.Read(t, "../../../examples/drain/workload.yaml")
}

// answers returns a line for everything that a JSON report says about drains.
func answers(t *testing.T, got program.Result) string {
	t.Helper()
	var report struct {
		Findings     []model.Finding
		NotEvaluated []model.NotEvaluated
		Notes        []string
	}
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &report), got.Stderr)

	var lines []string
	for _, f := range report.Findings {
		if strings.HasPrefix(f.Rule, "rollout/drain-") {
			assert.NotZero(t, f.Line, f.Message)
			lines = append(lines, string(f.Severity)+": "+f.Message)
		}
	}
	for _, n := range report.NotEvaluated {
		if n.ID == "workload-cluster" {
			lines = append(lines, "not evaluated: "+n.Because+"; "+n.How)
		}
	}
	for _, note := range report.Notes {
		if strings.Contains(note, "drain") {
			lines = append(lines, "note: "+note)
		}
	}
	return strings.Join(lines, "\n")
}

func inFolder(t *testing.T, before, after, dump string) {
	t.Helper()
	t.Chdir(t.TempDir())
	fixture.Unpack(t, ".", "-- base.yaml --\n"+before+"-- new.yaml --\n"+after+"-- dump.yaml --\n"+dump)
}

func check(t *testing.T, flags ...string) program.Result {
	t.Helper()
	return program.Run(t, append([]string{"check", "-f", "new.yaml", "--base", "base.yaml"}, flags...)...)
}

func TestWhoDrains(t *testing.T) {
	dump := sampleDump(t)
	ofMachinePool := replace(dump, "MachineSet", "MachinePool", "-x7k2p", "")
	ofTopology := replace(dump, "-x7k2p", "-b5z9d-x7k2p")
	ofNodePool := replace(dump, "namespace: prod", "namespace: prod-shop", "    name: web-", "    labels: {hypershift.openshift.io/nodePool: shop-web}\n    name: web-")
	long := strings.Repeat("w", 58)
	inPlace := replace(nodePool, "Replace", "InPlace")
	marked := replace(object(core, "Machine", "m2", "clusterName: shop"), "prod}", "prod, annotations: {cluster.x-k8s.io/delete-machine: ''}}")
	aws := machinePool("AWSMachinePool", "minSize: 1, maxSize: 3")
	gcp := machinePool("GCPMachinePool", "")
	const timesOut = "will wait for its drain timeout of 10m"

	// Without after, the change is an upgrade.
	for name, test := range map[string]struct{ before, after, dump, want string }{
		"rollout":               {deployment, "", dump, blocked},
		"timeout added":         {deployment, withTimeout(upgraded(deployment)), dump, timesOut},
		"timeout removed":       {withTimeout(deployment), upgraded(deployment), dump, blocked},
		"timeout of zero":       {replace(withTimeout(deployment), "600", "0"), "", dump, blocked},
		"OnDelete":              {replace(deployment, "replicas:", "rollout: {strategy: {type: OnDelete}}, replicas:"), "", dump, "warning: MachineDeployment prod/shop-web may hang while draining once"},
		"excluded":              {replace(deployment, "template: {", "template: {metadata: {annotations: {machine.cluster.x-k8s.io/exclude-node-draining: ''}}, "), "", damagedDump, "without a drain"},
		"drain rule":            {deployment + skipRule, "", dump, drains},
		"rule of another pool":  {deployment + replace(skipRule, "shop-web", "other"), "", dump, blocked},
		"rule removed":          {deployment + skipRule, upgraded(deployment), dump, blocked},
		"rule needs a Cluster":  {deployment + replace(skipRule, "{selector", "{clusterSelector"), "", dump, "but the Cluster is not in the input"},
		"deleted pool":          {cluster + deployment, cluster, dump, blocked},
		"scale-down":            {deployment, replace(deployment, "replicas: 2", "replicas: 1"), dump, "warning: MachineDeployment prod/shop-web may hang while draining, depending on which machine is deleted"},
		"marked machine":        {deployment + marked, replace(deployment, "replicas: 2", "replicas: 1") + marked, replace(dump, "web-2\n    annotations:", "web-2\n    annotations:\n      cluster.x-k8s.io/machine: m2"), "no obstacle on its 1 Node."},
		"scaled to zero":        {deployment, replace(deployment, "replicas: 2", "replicas: 0"), dump, blocked},
		"long name":             {replace(deployment, "shop-web", long+"-a"), "", replace(dump, "shop-web-", long), "-a will hang"},
		"long namesakes":        {replace(deployment, "shop-web", long+"-a") + replace(deployment, "shop-web", long+"-b"), "", replace(dump, "shop-web-", long), "match another pool too"},
		"no matching Node":      {deployment, "", replace(dump, "shop-web-", "shop-web-store-"), "not evaluated: the drain of MachineDeployment prod/shop-web is not forecast: no Node"},
		"no budgets":            {deployment, "", replace(dump, "PodDisruptionBudget", "Other"), "no PodDisruptionBudgets were seen"},
		"no Namespaces":         {deployment, "", replace(dump, "kind: Namespace", "kind: Other"), "the dump lacks Namespaces"},
		"control plane":         {controlPlane, "", replace(dump, "MachineSet", "KubeadmControlPlane"), "error: KubeadmControlPlane prod/plane will hang"},
		"unknown Cluster":       {replace(controlPlane, "name: plane}}\n", "name: other}}\n"), "", dump, "which Cluster the pool belongs to"},
		"topology":              {topology, "", ofTopology, "error: MachineDeployment/web of Cluster prod/shop will hang"},
		"removed entry":         {topology, replace(topology, "{name: web, class: worker, replicas: 2}, ", ""), ofTopology, "error: MachineDeployment/web of Cluster prod/shop will hang"},
		"timeout of the class":  {topology + class("deletion: {nodeDrainTimeoutSeconds: 600}"), "", ofTopology, timesOut},
		"names of the class":    {topology + class("naming: {template: '{{.cluster.name}}-{{ .machineDeployment.topologyName }}'}"), "", dump, "error: MachineDeployment/web of Cluster prod/shop will hang"},
		"NodePool":              {nodePool, "", ofNodePool, timesOut},
		"deleted NodePool":      {cluster + nodePool, cluster, ofNodePool, timesOut},
		"in place":              {inPlace, "", ofNodePool, replace(blocked, "MachineDeployment", "NodePool")},
		"in place, scaled down": {inPlace, replace(inPlace, "replicas: 2", "replicas: 0"), ofNodePool, timesOut},
		"Azure":                 {replace(machinePool("AzureMachinePool", "location: a"), infrastructure, "infrastructure.cluster.x-k8s.io/v1beta1"), "", ofMachinePool, replace(blocked, "MachineDeployment", "MachinePool")},
		"AWS":                   {aws, "", damagedDump, "without a drain"},
		"EKS":                   {machinePool("AWSManagedMachinePool", "amiType: AL2023_x86_64_STANDARD"), "", ofMachinePool, "error: MachinePool prod/shop-web will fail while EKS drains it"},
		"ROSA":                  {machinePool("ROSAMachinePool", "version: 4.18.1, nodeDrainGracePeriod: 30m"), "", ofMachinePool, "drain timeout of 30m"},
		"other provider":        {cluster + gcp, cluster, damagedDump, "unknown whether the pool's provider drains"},
	} {
		t.Run(name, func(t *testing.T) {
			if test.after == "" {
				test.after = upgraded(test.before)
			}
			inFolder(t, test.before, test.after, test.dump)
			assert.Contains(t, answers(t, check(t, "--prune", "--workload", "prod/shop=dump.yaml", "-o", "json")), test.want)
		})
	}
}

func TestOnlyClustersThatDrainAreRead(t *testing.T) {
	for name, sides := range map[string][2]string{
		"unchanged":        {deployment, deployment},
		"scaled up":        {deployment, replace(deployment, "replicas: 2", "replicas: 3")},
		"new pool":         {cluster, cluster + deployment},
		"deleted Cluster":  {cluster + deployment + skipRule, skipRule},
		"deleted topology": {topology + skipRule, skipRule},
	} {
		t.Run(name, func(t *testing.T) {
			inFolder(t, sides[0], sides[1], damagedDump)
			assert.Empty(t, answers(t, check(t, "--prune", "--workload", "shop=dump.yaml", "-o", "json")))
		})
	}

	inFolder(t, deployment, upgraded(deployment), damagedDump)
	assert.Contains(t, check(t, "--workload", "shop=dump.yaml").Stderr, "error: --workload shop=dump.yaml", "a drain reads it all")
}

func TestDrainRuleOfAnUnchangedUnit(t *testing.T) {
	dumps := t.TempDir()
	fixture.Unpack(t, dumps, "-- dump.yaml --\n"+replace(sampleDump(t), "-x7k2p", "-b5z9d-x7k2p"))
	t.Chdir(t.TempDir())
	fixture.Unpack(t, ".", "-- clusters/kustomization.yaml --\nresources: [shop.yaml]\n-- clusters/shop.yaml --\n"+topology+
		"-- rules/kustomization.yaml --\nresources: [skip.yaml]\n-- rules/skip.yaml --\n"+
		replace(skipRule, "cluster.x-k8s.io/deployment-name: shop-web", "topology.cluster.x-k8s.io/deployment-name: web"))
	fixture.CommitOnMain(t, ".")
	fixture.Unpack(t, ".", "-- clusters/shop.yaml --\n"+upgraded(topology))

	for _, flag := range []string{"--changed-only=false", "--changed-only", "--filename=clusters"} {
		got := program.Run(t, "check", "--base-ref", "main", flag, "--workload", "shop="+dumps+"/dump.yaml", "-o", "json")
		assert.Contains(t, answers(t, got), "MachineDeployment/web of Cluster prod/shop can drain", flag)
	}
}

func TestOnlyASuppressionCoversABlockedDrain(t *testing.T) {
	_, settings, _ := strings.Cut(fixture.Read(t, "../../../docs/guides/drain.md"), "```yaml\n")
	settings, _, _ = strings.Cut(settings, "```")
	inFolder(t, deployment, upgraded(deployment), sampleDump(t))

	approved := program.Run(t, "approve", "-f", "new.yaml", "--base", "base.yaml", "--reason", "upgrade")
	require.Zero(t, approved.Code, approved.Stderr)
	assert.Zero(t, check(t, "--require-approval").Code)
	assert.Equal(t, 1, check(t, "--require-approval", "--workload", "shop=dump.yaml").Code)

	fixture.Unpack(t, ".", "-- .rollout-pin.yaml --\n"+settings)
	got := check(t, "--require-approval", "--workload", "shop=dump.yaml")
	assert.Zero(t, got.Code, got.Stdout+got.Stderr)
}

func TestBadValues(t *testing.T) {
	inFolder(t, deployment, upgraded(deployment), replace(sampleDump(t), "cluster-name: shop", "cluster-name: batch"))
	for values, says := range map[string]string{
		"dump.yaml":                    "use [NAMESPACE/]CLUSTER=PATH",
		"a/b/c=dump.yaml":              "use [NAMESPACE/]CLUSTER=PATH",
		"shop=absent.yaml":             "write the dump with",
		"shop=context:absent":          `no context "absent"`,
		"shop=dump.yaml":               "belongs to cluster prod/batch, not to prod/shop",
		"shop=dump.yaml shop=new.yaml": "named twice",
	} {
		var flags []string
		for value := range strings.FieldsSeq(values) {
			flags = append(flags, "--workload", value)
		}
		got := check(t, flags...)
		assert.Equal(t, 2, got.Code, values)
		assert.Contains(t, got.Stderr, says)
		assert.Empty(t, got.Stdout)
	}
}

func TestDumpOfOneNamespace(t *testing.T) {
	const caveat = "is forecast from a partial dump: it has no pod of kube-system"
	dump := replace(sampleDump(t), "nodeName: web-", "nodeName: cache-") + object("v1", "Namespace", "kube-system", "")

	inFolder(t, deployment, upgraded(deployment), dump)
	assert.Contains(t, answers(t, check(t, "--workload", "shop=dump.yaml", "-o", "json")), caveat)

	inFolder(t, deployment, upgraded(deployment), dump+"---\n{apiVersion: v1, kind: Pod, metadata: {namespace: kube-system, name: dns}}\n")
	assert.Equal(t, drains, answers(t, check(t, "--workload", "shop=dump.yaml", "-o", "json")))
}

func TestDumpWithoutTheNodeOfAPod(t *testing.T) {
	inFolder(t, deployment, upgraded(deployment), replace(sampleDump(t), "nodeName: web-", "nodeName: other-"))
	assert.Contains(t, answers(t, check(t, "--workload", "shop=dump.yaml", "-o", "json")), "partial dump: the Node of pod billing/ledger")
}
