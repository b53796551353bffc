package pools

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var now = time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)

// explained reads a sample after replacements, given as pairs, and explains its
// pool. Every replacement has to change something.
func explained(t *testing.T, sample string, changes ...string) *Pool {
	t.Helper()
	for i := 0; i < len(changes); i += 2 {
		require.Contains(t, sample, changes[i])
		sample = strings.ReplaceAll(sample, changes[i], changes[i+1])
	}
	b := model.NewBuilder()
	for i, doc := range strings.Split(sample, "---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node), doc)
		b.Add(model.NewObject(&node, model.Origin{File: "f.yaml", Document: i}))
	}
	pools := Find(Input{Snapshot: b.Snapshot(), Now: now, Claimed: func(*model.Object) bool { return false }})
	i := slices.IndexFunc(pools, func(p *Pool) bool { return p.Name == "md-0" || p.Name == "cp" })
	require.GreaterOrEqual(t, i, 0)
	pools[i].Explain()
	return pools[i]
}

// summary is what the tables compare: the state, then what explains it.
func summary(p *Pool) string {
	parts := []string{string(p.State)}
	for _, c := range p.Why {
		parts = append(parts, c.Path)
	}
	for _, b := range p.BlockedBy {
		parts = append(parts, b.Reason+":"+b.Object)
	}
	parts = append(parts, p.WaitingFor...)
	for _, n := range p.NotEvaluated {
		parts = append(parts, "?"+n.ID)
	}
	return strings.Join(parts, " ")
}

const (
	byVersion = "spec.template.spec.version"
	oldSet    = "version: v1.32.1, bootstrap"
	newSet    = "version: v1.33.1, bootstrap"
	oldSpec   = "spec: {clusterName: shop, version: v1.32.1}\nstatus: {conditions: []}"
	newSpec   = "spec: {clusterName: shop, version: v1.33.1}\nstatus: {conditions: []}"
	oldName   = "name: md-0-a-0\n"
	newName   = "name: md-0-b-0\n"
	deletion  = "  deletionTimestamp: \"2026-09-20T09:05:00Z\"\n"

	justDeleted = "  deletionTimestamp: \"2026-09-20T10:29:00Z\"\n"
	draining    = "{type: Deleting, status: 'True', reason: DrainingNode, message: \"Drain not completed yet (started at 2026-09-20T10:29:00Z):\\n* Pod a/b:"
)

// with gives a Machine of the sample a condition.
func with(spec, condition string) []string {
	return []string{spec, textedit.First(spec, "conditions: []", "conditions: ["+condition+"]")}
}

func TestMachineDeployments(t *testing.T) {
	for name, test := range map[string]struct {
		changes []string
		want    string
	}{
		"rolling":                  {nil, "RollingOut " + byVersion},
		"two sets of one template": {[]string{oldSet, newSet}, "RollingOut"},
		"paused pool":              {[]string{"{name: md-0, namespace: default, ", "{name: md-0, namespace: default, annotations: {cluster.x-k8s.io/paused: \"\"}, "}, "Paused " + byVersion},
		"paused":                   {[]string{"{paused: false}", "{paused: true}"}, "Paused " + byVersion},
		"deleted with its Cluster": {
			[]string{"{name: shop, namespace: default, ", "{name: shop, namespace: default, deletionTimestamp: \"2026-09-20T09:05:00Z\", "},
			"Deleting " + byVersion,
		},
		"on delete":                        {[]string{"RollingUpdate", "OnDelete"}, "Waiting " + byVersion + " OnDelete"},
		"drain":                            {append(with(oldSpec, "{type: Deleting, status: 'True', reason: DrainingNode}"), oldName, oldName+deletion), "Blocked " + byVersion + " drain:Machine/md-0-a-0"},
		"drain, older API":                 {append(with(oldSpec, "{type: DrainingSucceeded, status: 'False', reason: Draining}"), oldName, oldName+deletion), "Blocked " + byVersion + " drain:Machine/md-0-a-0"},
		"volumes":                          {append(with(oldSpec, "{type: Deleting, status: 'True', reason: WaitingForVolumeDetach}"), oldName, oldName+deletion), "Blocked " + byVersion + " drain:Machine/md-0-a-0"},
		"drain that goes on":               {append(with(oldSpec, draining+" deletionTimestamp set, but still not removed from the Node\"}"), oldName, oldName+justDeleted), "RollingOut " + byVersion},
		"drain that is refused at once":    {append(with(oldSpec, draining+" cannot evict pod as it would violate the pod's disruption budget. The disruption budget b needs 1 healthy pods and has 1 currently\"}"), oldName, oldName+justDeleted), "Blocked " + byVersion + " drain:Machine/md-0-a-0"},
		"machine that stays":               {append(with(oldSpec, "{type: Deleting, status: 'True', reason: WaitingForInfrastructureDeletion, message: Waiting for AWSMachine to be deleted}"), oldName, oldName+deletion), "Blocked " + byVersion + " infrastructure:Machine/md-0-a-0"},
		"hook":                             {append(with(oldSpec, "{type: Deleting, status: 'True', reason: WaitingForPreTerminateHook}"), oldName, oldName+deletion), "Blocked " + byVersion + " hook:Machine/md-0-a-0"},
		"hook without condition":           {[]string{oldName, oldName + deletion + "  annotations: {pre-drain.delete.hook.machine.cluster.x-k8s.io/backup: me}\n"}, "Blocked " + byVersion + " hook:Machine/md-0-a-0"},
		"hook of a healthy machine":        {[]string{oldName, oldName + "  annotations: {pre-drain.delete.hook.machine.cluster.x-k8s.io/backup: me}\n"}, "RollingOut " + byVersion},
		"infrastructure":                   {with(newSpec, "{type: InfrastructureReady, status: 'False', message: no answer}"), "Blocked " + byVersion + " infrastructure:Machine/md-0-b-0"},
		"infrastructure of an old machine": {with(oldSpec, "{type: InfrastructureReady, status: 'False', message: no answer}"), "RollingOut " + byVersion},
		"quota":                            {with(newSpec, "{type: InfrastructureReady, status: 'False', message: vCPU quota used up}"), "Blocked " + byVersion + " quota:Machine/md-0-b-0"},
		"final failure":                    {append([]string{newSpec, strings.Replace(newSpec, "conditions: []", "failureMessage: no such image", 1)}, "2026-09-20T09:00:00Z", "2026-09-20T10:28:00Z"), "Blocked " + byVersion + " infrastructure:Machine/md-0-b-0"},
		"bootstrap":                        {with(newSpec, "{type: BootstrapConfigReady, status: 'False'}"), "Blocked " + byVersion + " bootstrap:Machine/md-0-b-0"},
		"bootstrap, older API":             {with(newSpec, "{type: BootstrapReady, status: 'False'}"), "Blocked " + byVersion + " bootstrap:Machine/md-0-b-0"},
		"node":                             {with(newSpec, "{type: NodeHealthy, status: Unknown}"), "Blocked " + byVersion + " node:Machine/md-0-b-0"},
		"node that still starts":           {append(with(newSpec, "{type: NodeHealthy, status: Unknown}"), "2026-09-20T09:00:00Z", "2026-09-20T10:28:00Z"), "RollingOut " + byVersion},
		"young machine that failed":        {append(with(newSpec, "{type: InfrastructureReady, status: 'False', severity: Error, message: quota exceeded}"), "2026-09-20T09:00:00Z", "2026-09-20T10:28:00Z"), "Blocked " + byVersion + " quota:Machine/md-0-b-0"},
		"remediation":                      {with(oldSpec, "{type: OwnerRemediated, status: 'False', reason: WaitingForRemediation}"), "Blocked " + byVersion + " remediation:Machine/md-0-a-0"},
		"updated in place":                 {with(newSpec, "{type: UpToDate, status: 'False', reason: Updating}"), "RollingOut " + byVersion},
		"failed in place":                  {append(with(newSpec, "{type: UpToDate, status: 'False', reason: Updating}, {type: Updating, status: 'True', reason: InPlaceUpdateFailed}"), oldSet, newSet), "Blocked update:Machine/md-0-b-0"},
		"preflight":                        {[]string{"status: {replicas: 1, availableReplicas: 1}", "status: {replicas: 1, availableReplicas: 1, conditions: [{type: ScalingUp, status: 'True', message: 'is blocked because: preflight check failed'}]}"}, "Blocked " + byVersion + " preflight:MachineSet/md-0-a preflight:MachineSet/md-0-b"},
		"preflight, older API":             {[]string{"status: {replicas: 2}", "status: {replicas: 2, conditions: [{type: MachinesCreated, status: 'False', reason: PreflightCheckFailed}]}"}, "Blocked " + byVersion + " preflight:MachineDeployment/md-0"},
		"nothing matches":                  {[]string{"}}\nstatus: {replicas: 2}", ", failureDomain: b}}\nstatus: {replicas: 2}"}, "WillRoll spec.template.spec.failureDomain"},
		"rollout.after has passed":         {[]string{oldSet, newSet, "rollout: {", "rollout: {after: \"2026-09-20T10:00:00Z\", "}, "WillRoll spec.rollout.after"},
		"rollout.after is to come":         {[]string{"rollout: {", "rollout: {after: \"2026-09-21T10:00:00Z\", "}, "RollingOut " + byVersion},
		"no Machines":                      {[]string{"kind: Machine\n", "kind: Other\n"}, "Undetermined " + byVersion + " ?pool-machines"},
		"MachineSets that nobody counted":  {[]string{"status: {replicas: 1, availableReplicas: 1}\n", "status: {}\n", "status: {replicas: 2}", "status: {replicas: 0}"}, "RollingOut " + byVersion},
		"no MachineSets":                   {[]string{"kind: MachineSet\n", "kind: Other\n"}, "Undetermined ?pool-machinesets"},
		"not all MachineSets":              {[]string{"status: {replicas: 2}", "status: {replicas: 3}"}, "Undetermined " + byVersion + " ?pool-machinesets"},
		"no Cluster":                       {[]string{"kind: Cluster\n", "kind: Other\n"}, "RollingOut " + byVersion + " ?pool-cluster"},
		"labels and timeouts are not":      {[]string{"spec: {clusterName: shop, version: v1.33.1, bootstrap", "metadata: {labels: {a: b}}, spec: {clusterName: shop, deletion: {nodeDrainTimeoutSeconds: 5}, version: v1.33.1, bootstrap"}, "RollingOut " + byVersion},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, test.want, summary(explained(t, samplePool, test.changes...)))
		})
	}
}

func TestUnhealthyMachinesSayWhyTheyGo(t *testing.T) {
	changes := with(oldSpec, "{type: Deleting, status: 'True', reason: DrainingNode, message: 'Drain'}, {type: HealthCheckSucceeded, status: 'False', message: 'the node does not report'}")
	p := explained(t, samplePool, append(changes, oldName, oldName+deletion)...)
	require.Len(t, p.BlockedBy, 1)
	assert.Equal(t, "Drain; the Machine is being deleted because its health check failed: the node does not report", p.BlockedBy[0].Message)
}

func TestScalingSaysHowManyMachinesAreAwaited(t *testing.T) {
	for replicas, want := range map[string]string{"1": "1 machine to be deleted", "3": "1 machine to be created"} {
		p := explained(t, settled(), "replicas: 2\n  rollout:", "replicas: "+replicas+"\n  rollout:")
		require.Equal(t, Scaling, p.State)
		assert.Contains(t, p.nextSteps(), "the pool waits for "+want)
	}
}

// settled is the sample with all machines in the new MachineSet.
func settled() string {
	docs := strings.Split(samplePool, "---\n")
	set := strings.ReplaceAll(docs[3], "eplicas: 1", "eplicas: 2")
	return strings.Join([]string{docs[0], docs[1], set, docs[5], strings.ReplaceAll(docs[5], "md-0-b-0", "md-0-b-1")}, "---\n")
}

func TestTopologies(t *testing.T) {
	const hold, later = ", metadata: {annotations: {topology.cluster.x-k8s.io/hold-upgrade-sequence: \"\"}}", ", metadata: {annotations: {topology.cluster.x-k8s.io/defer-upgrade: \"\"}}"
	entries := func(first, own string) string {
		return "topology: {version: v1.34.0, workers: {machineDeployments: [{name: first" + first + "}, {name: workers" + own + "}]}}"
	}
	plane := func(version, runs string) string {
		return "---\napiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nmetadata: {name: plane, namespace: default}\nspec: {version: " + version + "}\nstatus: {version: " + runs + "}\n"
	}
	const ignoresPins = "---\napiVersion: clusterctl.cluster.x-k8s.io/v1alpha3\nkind: Provider\nmetadata: {name: cluster-api, namespace: default}\nversion: v1.15.0-rc.0\n"
	busy := strings.ReplaceAll(strings.Join(strings.Split(samplePool, "---\n")[1:3], "---\n"), "md-0", "first")
	for name, test := range map[string]struct{ cluster, more, want string }{
		"same version":              {"topology: {version: v1.33.1}", "", "Settled"},
		"raised":                    {entries("", ""), "", "WillRoll spec.topology.version"},
		"held":                      {entries("", hold), "", "Waiting spec.topology.version hold"},
		"held by an entry before":   {entries(hold, ""), "", "Waiting spec.topology.version hold"},
		"deferred":                  {entries("", later), "", "Waiting spec.topology.version defer"},
		"another is deferred":       {entries(later, ""), "", "WillRoll spec.topology.version"},
		"pinned":                    {entries("", ", version: v1.33.1"), "", "Settled"},
		"pinned in vain":            {entries("", ", version: v1.33.1"), ignoresPins, "WillRoll spec.topology.version"},
		"control plane is not told": {entries("", ""), plane("v1.33.1", "v1.33.1"), "Waiting spec.topology.version controlPlane"},
		"control plane upgrades":    {entries("", ""), plane("v1.34.0", "v1.33.1"), "Waiting spec.topology.version controlPlane"},
		"control plane is done":     {entries("", ""), plane("v1.34.0", "v1.34.0"), "WillRoll spec.topology.version"},
		"another pool upgrades":     {entries("", ""), "---\n" + busy, "Waiting spec.topology.version concurrency"},
	} {
		t.Run(name, func(t *testing.T) {
			ref := "controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: plane}, "
			p := explained(t, settled()+test.more, "{paused: false}", "{"+ref+test.cluster+"}",
				"{name: md-0, namespace: default, ", "{name: md-0, namespace: default, labels: {topology.cluster.x-k8s.io/deployment-name: workers}, ")
			assert.Equal(t, test.want, summary(p))
		})
	}
}

// cleanup is the hook that the controller of a control plane sets itself.
const cleanup = "  annotations: {pre-terminate.delete.hook.machine.cluster.x-k8s.io/kcp-cleanup: \"\"}\n"

const (
	configRef = "kind: KubeadmConfig, name: cp-0}}\n"
	leaving   = "status: {conditions: [{type: Deleting, status: 'True', reason: WaitingForPreTerminateHook, message: 'Waiting for pre-terminate hooks to succeed (hooks: kcp-cleanup)'}]}\n"
)

// newer asks the control plane of the sample for another version, beside other changes.
func newer(changes ...string) []string {
	return append([]string{"  version: v1.33.1\n  machineTemplate", "  version: v1.33.2\n  machineTemplate"}, changes...)
}

func scalingDown(since string) string {
	return "availableReplicas: 1, conditions: [{type: ScalingDown, status: 'True', lastTransitionTime: \"2026-09-20T" + since +
		":00Z\", message: \"Scaling down from 2 to 1 replicas is blocked because:\\n* waiting for a control plane Machine to complete deletion\"}]}"
}

func TestControlPlanes(t *testing.T) {
	const config = "spec.kubeadmConfigSpec.clusterConfiguration.certificatesDir"
	counted := "status: {observedGeneration: 2, replicas: 1, upToDateReplicas: 1, availableReplicas: 1}"
	for name, test := range map[string]struct {
		changes []string
		want    string
	}{
		"settled": {nil, "Settled"},
		"drain that others wait for": {
			newer("name: cp-0\n", "name: cp-0\n"+deletion, configRef, configRef+"status: {conditions: [{type: Deleting, status: 'True', reason: DrainingNode}]}\n",
				"availableReplicas: 1}", strings.TrimSuffix(scalingDown("09:28"), "]}")+", {type: ControlPlaneComponentsHealthy, status: 'False', lastTransitionTime: \"2026-09-20T09:28:00Z\", message: \"* Machine cp-0:\\n  * Control plane components: Machine is deleting\"}]}"),
			"Blocked spec.version drain:Machine/cp-0",
		},
		"updated in place": {[]string{configRef, configRef + "status: {conditions: [{type: UpToDate, status: 'False', reason: Updating, message: '* In-place update in progress'}]}\n"}, "RollingOut"},
		"failed in place": {
			[]string{configRef, configRef + "status: {conditions: [{type: UpToDate, status: 'False', reason: Updating}, {type: Updating, status: 'True', reason: InPlaceUpdateFailed, message: UpdateMachine hook failed}]}\n"},
			"Blocked update:Machine/cp-0",
		},
		"one too many is deleted": {[]string{"name: cp-0\n", "name: cp-0\n" + justDeleted}, "Scaling"},
		"version":                 {[]string{"  version: v1.33.1\n  machineTemplate", "  version: v1.33.2\n  machineTemplate"}, "WillRoll spec.version"},
		"being replaced":          {[]string{"  version: v1.33.1\n  machineTemplate", "  version: v1.33.2\n  machineTemplate", "name: cp-0\n", "name: cp-0\n" + deletion}, "RollingOut spec.version"},
		"member that leaves etcd": {
			newer("name: cp-0\n", "name: cp-0\n"+justDeleted+cleanup, configRef, configRef+leaving),
			"RollingOut spec.version",
		},
		"member that cannot leave etcd": {
			newer("name: cp-0\n", "name: cp-0\n"+deletion+cleanup, configRef, configRef+leaving),
			"Blocked spec.version hook:Machine/cp-0",
		},
		"one step after the other": {newer("availableReplicas: 1}", scalingDown("10:28")), "WillRoll spec.version"},
		"a step that lasts":        {newer("availableReplicas: 1}", scalingDown("09:28")), "Blocked spec.version preflight:KubeadmControlPlane/cp"},
		"configuration":            {[]string{"{clusterConfiguration: {certificatesDir: /etc/pki}}", "{clusterConfiguration: {certificatesDir: /pki}}", counted, strings.Replace(counted, "upToDateReplicas: 1", "upToDateReplicas: 0", 1)}, "WillRoll " + config},
		"seen by this engine only": {[]string{"{clusterConfiguration: {certificatesDir: /etc/pki}}", "{clusterConfiguration: {certificatesDir: /pki}}"}, "Settled"},
		"seen by the controllers too": {
			[]string{"{clusterConfiguration: {certificatesDir: /etc/pki}}", "{clusterConfiguration: {certificatesDir: /pki}}", configRef, configRef + "status: {conditions: [{type: UpToDate, status: 'False', reason: NotUpToDate, message: '* KubeadmConfig is not up-to-date'}]}\n"},
			"WillRoll " + config,
		},
		"edited a moment ago": {[]string{"{clusterConfiguration: {certificatesDir: /etc/pki}}", "{clusterConfiguration: {certificatesDir: /pki}}", "generation: 2}\n", "generation: 3}\n"}, "WillRoll " + config},
		"no Machines":         {[]string{"kind: Machine\n", "kind: Other\n"}, "Undetermined ?pool-machines"},
		"etcd is ill":         {[]string{"  version: v1.33.1\n  machineTemplate", "  version: v1.33.2\n  machineTemplate", "availableReplicas: 1}", "availableReplicas: 1, conditions: [{type: EtcdClusterHealthy, status: 'False', message: no quorum, lastTransitionTime: \"2026-09-20T09:00:00Z\"}]}"}, "Blocked spec.version preflight:KubeadmControlPlane/cp"},
		"no KubeadmConfig":    {[]string{"kind: KubeadmConfig\n", "kind: Other\n"}, "Settled"},
		"nothing counted":     {[]string{"kind: KubeadmConfig\n", "kind: Other\n", counted, "status: {replicas: 1}"}, "Undetermined ?pool-machines"},
		"too few":             {[]string{"  replicas: 1\n", "  replicas: 3\n"}, "Scaling"},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, test.want, summary(explained(t, sampleControlPlane, test.changes...)))
		})
	}
}

// A machine that fails without a rollout is no held rollout.
func TestHeldWithoutARollout(t *testing.T) {
	p := explained(t, settled(), append(with(newSpec, "{type: InfrastructureReady, status: 'False', message: QuotaExceeded}"), "availableReplicas: 2", "availableReplicas: 0")...)
	assert.Equal(t, Blocked, p.State)
	assert.Equal(t, "All machines are up to date, and 0 of 2 are available. Blocked by Machine/md-0-b-0 (quota) and 1 more.", p.Headline())
	require.Len(t, p.Findings, 1)
	assert.Contains(t, p.Findings[0].Message, "the pool is blocked (reason: quota) by 2 objects")
}
