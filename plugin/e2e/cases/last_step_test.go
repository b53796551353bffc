package cases

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
)

// dumpEdit merges a patch into an object of a dump, or adds the object. The patch null removes it.
type dumpEdit struct{ kind, name, patch string }

const (
	deadWorker     = "shop-md-0-f4j4d-m75hs"
	deleteWorker   = `kubectl delete machine\.cluster\.x-k8s\.io ` + deadWorker + ` -n default$`
	stepsInWords   = `(?s)do not revert.*\n4\. .*etcdctl .* member list\n5\. .*endpoint health --cluster.*\n7\. .*member remove.*\n8\. .*delete the Machine`
	checkOfWorkers = `{apiVersion: cluster.x-k8s.io/v1beta2, spec: {clusterName: shop, selector: {matchLabels: {cluster.x-k8s.io/deployment-name: shop-md-0}},
		checks: {unhealthyNodeConditions: [{type: Ready, status: Unknown, timeoutSeconds: %d}]}}}`
)

// TestLastStep edits recorded dumps, and matches the last line of the advice, or all of it if that has steps.
func TestLastStep(t *testing.T) {
	const worker, member = "within-limit-guard/worker.yaml", "stranded-member-a/retries.yaml"
	threeMembers := []dumpEdit{{"Machine", "shop-cp-prvff", "null"}, {"KubeadmControlPlane", "shop-cp", "{status: {replicas: 3}}"}}
	const onlyMember, deadMember = "only-member-guard/input.yaml", "dead-host-a/input.yaml"
	const sinceLong = "lastTransitionTime: '2027-01-04T19:20:00Z'"
	// stop gives the Machine's instance a failure, and its Node the status and reason.
	stop := func(name, node string) []dumpEdit {
		const stopped = "status: 'False', reason: InstanceStopped, " + sinceLong
		return []dumpEdit{
			{"DockerMachine", name, "{status: {conditions: [{type: Ready, " + stopped + "}]}}"},
			{"Machine", name, "{status: {conditions: [{type: InfrastructureReady, " + stopped + "}, {type: NodeReady, " + node + ", " + sinceLong + "}]}}"},
		}
	}

	for _, row := range []struct {
		name, dump, pool string
		edits            []dumpEdit
		want             string
	}{
		{name: "a dead worker is deleted", dump: worker, pool: "md/shop-md-0", want: deleteWorker},
		{
			name: "a health check has yet to replace it", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{{"MachineHealthCheck", "workers", fmt.Sprintf(checkOfWorkers, 86400)}},
			want:  "check the console and kubelet logs",
		},
		{
			name: "the timeout of the health check is over", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{{"MachineHealthCheck", "workers", fmt.Sprintf(checkOfWorkers, 300)}},
			want:  deleteWorker,
		},
		{
			name: "kubeadm's version check would block the replacement", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{{"KubeadmControlPlane", "shop-cp", "{spec: {version: v1.33.0}, status: {version: v1.33.0}}"}},
			want:  `^deleting Machine \S+ does not help, .*KubeadmVersionSkew would block its replacement: upgrade the pool to the control plane's version, v1\.33\.0`,
		},
		{
			name: "the control plane has yet to reach that version", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{{"KubeadmControlPlane", "shop-cp", "{spec: {version: v1.33.0}}"}},
			want:  `the control plane is still upgrading; once it has finished, upgrade the pool`,
		},
		{
			name: "the pool skips that check", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{
				{"KubeadmControlPlane", "shop-cp", "{spec: {version: v1.33.0}}"},
				{"MachineDeployment", "shop-md-0", "{metadata: {annotations: {machineset.cluster.x-k8s.io/skip-preflight-checks: KubeadmVersionSkew}}}"},
			},
			want: deleteWorker,
		},
		{
			name: "the Node in the input is Ready again", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{{"Node", deadWorker, "{apiVersion: v1, status: {conditions: [{type: Ready, status: 'True'}]}}"}},
			want:  "check the console and kubelet logs",
		},
		{
			name: "the Machine is paused", dump: worker, pool: "md/shop-md-0",
			edits: []dumpEdit{{"Machine", deadWorker, "{metadata: {annotations: {cluster.x-k8s.io/paused: ''}}}"}},
			want:  `has the annotation cluster\.x-k8s\.io/paused, .* is over$`,
		},
		{
			name: "the instance of a worker has stopped, and the cluster is unreachable", dump: worker, pool: "md/shop-md-0",
			edits: stop(deadWorker, "status: Unknown, reason: ConnectionDown"),
			want:  "reason at the provider; delete no Machine while",
		},
		{
			name: "the only member has stopped, so the cluster is unreachable", dump: onlyMember, pool: "kcp/shop-cp",
			edits: stop("shop-cp-nbftp", "status: Unknown, reason: ConnectionDown"),
			want:  "reason at the provider; do not delete Machine shop-cp-nbftp, because etcd cannot spare it$",
		},
		{
			name: "the only member has stopped, and the status of its Node is stale", dump: onlyMember, pool: "kcp/shop-cp",
			edits: stop("shop-cp-nbftp", "status: 'True', reason: NodeReady"),
			want:  "do not delete Machine shop-cp-nbftp, because etcd cannot spare it$",
		},
		{
			name: "the Node of a second member is down, which its Machine does not show yet", dump: deadMember, pool: "kcp/shop-cp",
			edits: []dumpEdit{{"Node", "shop-cp-2v9tg", "{apiVersion: v1, status: {conditions: [{type: Ready, status: Unknown}]}}"}},
			want:  stepsInWords,
		},
		{name: "two healthy members remain", dump: member, pool: "kcp/shop-cp", edits: threeMembers, want: `kubectl delete \S+ shop-cp-6dfqs -n default$`},
		{
			name: "two healthy members remain, but etcd lists others", dump: member, pool: "kcp/shop-cp",
			edits: append(slices.Clone(threeMembers), dumpEdit{"KubeadmControlPlane", "shop-cp", "{status: {conditions: [{type: EtcdClusterHealthy, status: 'False', reason: NotHealthy}]}}"}),
			want:  stepsInWords,
		},
		{
			name: "a quorum of all that etcd lists is no proof", dump: member, pool: "kcp/shop-cp",
			edits: append(slices.Clone(threeMembers), dumpEdit{
				"KubeadmControlPlane", "shop-cp", "{status: {conditions: [{type: EtcdClusterHealthy, status: 'False', reason: NotHealthy}, {type: Available, status: 'True'}]}}",
			}),
			want: stepsInWords,
		},
		{
			name: "the control plane is being scaled down to one replica", dump: deadMember, pool: "kcp/shop-cp",
			edits: []dumpEdit{{"KubeadmControlPlane", "shop-cp", "{spec: {replicas: 1}}"}},
			want:  stepsInWords,
		},
		{
			name: "the only other member is being deleted", dump: "stranded-member-a/input.yaml", pool: "kcp/shop-cp",
			edits: []dumpEdit{{"Machine", "shop-cp-ld2l7", "{metadata: {deletionTimestamp: '2027-01-04T20:00:00Z'}}"}},
			want:  "^do not delete Machine shop-cp-tslns, because etcd cannot spare it",
		},
		{
			name: "the controller has not seen the last edit", dump: deadMember, pool: "kcp/shop-cp",
			edits: []dumpEdit{{"KubeadmControlPlane", "shop-cp", "{metadata: {generation: 99}}"}},
			want:  stepsInWords,
		},
		{
			name: "a member without proof is paused", dump: deadMember, pool: "kcp/shop-cp",
			edits: []dumpEdit{{"KubeadmControlPlane", "shop-cp", "{spec: {replicas: 1}}"}, {"Machine", "shop-cp-nbftp", "{metadata: {annotations: {cluster.x-k8s.io/paused: ''}}}"}},
			want:  `has the annotation cluster\.x-k8s\.io/paused, .* is over$`,
		},
		{
			name: "a member is paused, and the spec has been corrected", dump: "stranded-member-a/input.yaml", pool: "kcp/shop-cp",
			edits: []dumpEdit{{"Machine", "shop-cp-tslns", "{metadata: {annotations: {cluster.x-k8s.io/paused: ''}}}"}},
			want:  `has the annotation cluster\.x-k8s\.io/paused, .* is over$`,
		},
		{
			name: "the instance of a spare member has stopped, and its Node still seems Ready", dump: deadMember, pool: "kcp/shop-cp",
			edits: stop("shop-cp-nbftp", "status: 'True', reason: NodeReady"),
			want:  "; delete only Machine shop-cp-nbftp, and then run explain again",
		},
		{
			name: "one replica has an external etcd", dump: "stranded-member-a/input.yaml", pool: "kcp/shop-cp",
			edits: []dumpEdit{{"KubeadmControlPlane", "shop-cp", "{spec: {kubeadmConfigSpec: {clusterConfiguration: {etcd: {external: {endpoints: [etcd]}}}}}}"}},
			want:  `\n3\. .*take no break\.\n5\. .*API server on each host\. Go on only if one answers on another Machine.*\n8\. .*delete the Machine.*$`,
		},
		{
			name: "the instance of an exempt worker has stopped, and its Node still seems Ready", dump: worker, pool: "md/shop-md-0",
			edits: append(stop(deadWorker, "status: 'True', reason: NodeReady"), dumpEdit{"Machine", deadWorker, "{metadata: {annotations: {cluster.x-k8s.io/skip-remediation: ''}}}"}),
			want:  `reason at the provider; Machine \S+ has the annotation cluster\.x-k8s\.io/skip-remediation, so find out why before you have it replaced$`,
		},
		{
			name: "the instance of a member without proof has stopped, and its Node still seems Ready", dump: deadMember, pool: "kcp/shop-cp",
			edits: append(stop("shop-cp-nbftp", "status: 'True', reason: NodeReady"), dumpEdit{"KubeadmControlPlane", "shop-cp", "{spec: {replicas: 1}}"}),
			want:  "do not delete Machine shop-cp-nbftp, because the input does not show that etcd can spare it$",
		},
		{
			name: "a provider's hook stays beside a third party's", dump: "orphan-hook-control/input.yaml", pool: "kcp/shop-cp",
			edits: []dumpEdit{{"Machine", "shop-cp-dwhzb", "{metadata: {annotations: {pre-terminate.delete.hook.machine.cluster.x-k8s.io/backup: velero}}}"}},
			want:  `from the Machine; .* shop-cp-dwhzb -n default pre-terminate\S+/backup-$`,
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			var report struct{ Overview []struct{ Advice []string } }
			require.NoError(t, json.Unmarshal(explainEdited(t, row.dump, row.edits, row.pool, "-o", "json"), &report))
			advice := report.Overview[0].Advice
			require.NotEmpty(t, advice)
			ending := advice[len(advice)-1]
			if numberedStep.MatchString(ending) {
				ending = strings.Join(advice, "\n")
			}
			assert.Regexp(t, row.want, ending)
		})
	}
}

// A user who corrects the spec runs explain again at once, and must not read the advice that they have just followed.
func TestAdviceSoonAfterTheCorrection(t *testing.T) {
	const dump = "stranded-member-a/input.yaml"

	t.Run("the Machine is within its limit", func(t *testing.T) {
		report := string(explainEdited(t, dump, nil, "kcp/shop-cp", "--now", "2027-01-04T19:40:00Z"))
		assert.Contains(t, report, "does not reach Machine shop-cp-tslns, which has no Node, and the controller waits for it; if it still has none")
		assert.NotContains(t, report, "name one that exists")
		assert.NotContains(t, report, "kubectl delete")
	})
	t.Run("the control plane is within its limit", func(t *testing.T) {
		const blocked = "{status: {deprecated: null, conditions: [{type: Available, status: 'True'}, " +
			"{type: ScalingDown, status: 'True', reason: ScalingDown, lastTransitionTime: '2027-01-04T22:59:00Z'}]}}"
		report := string(explainEdited(t, dump, []dumpEdit{{"KubeadmControlPlane", "shop-cp", blocked}}, "kcp/shop-cp"))
		assert.Contains(t, report, "Progressing")
		assert.Contains(t, report, "Machine shop-cp-tslns has no ready instance")
		assert.Contains(t, report, "member remove ID")
		assert.NotContains(t, report, "name one that exists")
	})
	t.Run("both are within their limits", func(t *testing.T) {
		report := string(explainEdited(t, "abandoned-member-control/input.yaml", nil, "kcp/shop-cp", "--now", "2027-01-04T18:26:00Z"))
		assert.Contains(t, report, "does not reach Machine shop-cp-w2fbg")
		assert.NotContains(t, report, "starts a rollout")
	})
	t.Run("a second member is down", func(t *testing.T) {
		const down = "status: Unknown, reason: NodeReadyUnknown, message: 'Kubelet stopped posting node status.', lastTransitionTime: '2027-01-04T22:00:00Z'"
		edit := dumpEdit{"Machine", "shop-cp-prvff", "{status: {deprecated: null, conditions: [{type: NodeHealthy, " + down + "}, {type: NodeReady, " + down + "}]}}"}
		report := string(explainEdited(t, "stranded-member-a/retries.yaml", []dumpEdit{edit}, "kcp/shop-cp"))
		assert.Contains(t, report, "o controller replaces Machine shop-cp-prvff", "the dead member must leave etcd first")
		assert.NotContains(t, report, "name one that exists")
		assert.NotContains(t, report, "kubectl delete")
	})
}

func TestAdviceForAMemberWhoseNodeIsUnmatched(t *testing.T) {
	const dump = "other-id-a/input.yaml"
	withOtherID := filepath.Join(casetest.Dir(t, "other-id-a"), "nodes.yaml")
	advice := func(t *testing.T, nodes string, edits ...dumpEdit) string {
		t.Helper()
		var report struct{ Overview []struct{ Advice []string } }
		require.NoError(t, json.Unmarshal(explainEdited(t, dump, edits, "kcp/shop-cp", "--workload", "shop="+nodes, "--now", "2027-01-05T01:31:51Z", "-o", "json"), &report))
		return strings.Join(report.Overview[0].Advice, "\n")
	}

	t.Run("the Node has no ID", func(t *testing.T) {
		content, err := os.ReadFile(withOtherID)
		require.NoError(t, err)
		withoutID := filepath.Join(t.TempDir(), "nodes.yaml")
		require.NoError(t, os.WriteFile(withoutID, []byte(strings.ReplaceAll(string(content), "providerID:", "podCIDR:")), 0o600))

		got := advice(t, withoutID)
		assert.Regexp(t, `(?s)^Do not delete.*do not revert.*\n1\. .*repair that controller\. Only if none is, set spec\.providerID of Node .*run explain again[^\n]*$`, got)
		assert.NotContains(t, got, "member remove")
	})
	t.Run("the Node has another ID, and the spec has been corrected", func(t *testing.T) {
		got := advice(t, withOtherID, dumpEdit{"KubeadmControlPlane", "shop-cp", "{spec: {version: v1.32.9}}"})
		assert.Regexp(t, `^The pool's edit does not reach Machine shop-cp-5j9xg.*`+stepsInWords, got)
		assert.NotContains(t, got, "without spec.providerID")
	})
}

func TestStepsFitTheProvider(t *testing.T) {
	for _, row := range []struct{ kind, want string }{
		{"RKE2ControlPlane", `(?s)never run these steps on RKE2.*/rancher/rke2/.*: note the .*member remove.*list the members again.*delete the Machine`},
		{"KThreesControlPlane", `(?s)never run these steps on k3s.*/rancher/k3s/.*Restart=no for its k3s service.*member remove.*list the members again.*delete the Machine`},
		{"TalosControlPlane", `(?s)never run these steps on Talos.*etcd members.*-n NODE etcd status.*etcd remove-member ID.*delete the Machine`},
		{"K0sControlPlane", `(?s)never run these steps on k0s.*k0s etcd member-list.*k0s etcd leave --peer-address ADDRESS.*delete the Machine`},
		{"OtherControlPlane", `(?s)never run these steps on this kind of control plane.*--cacert CA-FILE.*member remove.*delete the Machine`},
	} {
		t.Run(row.kind, func(t *testing.T) {
			content, err := os.ReadFile(filepath.Join(casetest.Dir(t, "dead-host-a"), "input.yaml"))
			require.NoError(t, err)

			report := string(explainDump(t, []byte(strings.ReplaceAll(string(content), "KubeadmControlPlane", row.kind)), row.kind+"/shop-cp", "-o", "json"))
			assert.Regexp(t, row.want, report)
			assert.NotContains(t, report, "kubectl delete")
		})
	}
}

func TestAdviceForADeletedNodeOfAMember(t *testing.T) {
	const deleted = "status: 'False', reason: NodeDeleted, lastTransitionTime: '2027-01-04T19:20:00Z'"
	edit := dumpEdit{"Machine", "shop-cp-nbftp", "{status: {deprecated: null, conditions: [{type: NodeHealthy, " + deleted + "}, {type: NodeReady, " + deleted + "}]}}"}

	report := string(explainEdited(t, "dead-host-a/input.yaml", []dumpEdit{edit}, "kcp/shop-cp"))

	assert.Regexp(t, `(?s)Restart the kubelet.*label and taint node-role\.kubernetes\.io/control-plane.*kubectl delete \S+ shop-cp-nbftp -n default\n`, report)
}

func TestReadyNodeWithdrawsTheDeletionFromANodePool(t *testing.T) {
	const dump, command = "np-unhealthy-node/input.yaml", "kubectl delete machine"
	nodes := filepath.Join(t.TempDir(), "nodes.yaml")
	const node = "{apiVersion: v1, kind: Node, metadata: {name: pears-a2}, status: {conditions: [{type: Ready, status: 'True'}]}}"
	require.NoError(t, os.WriteFile(nodes, []byte("---\n"+node), 0o600))

	args := []string{"np/pears", "-n", "clusters", "-o", "json"}
	assert.Contains(t, string(explainEdited(t, dump, nil, args...)), command)
	assert.NotContains(t, string(explainEdited(t, dump, nil, append(args, "--workload", "orchard="+nodes)...)), command)
}

func TestNextStepsOfANodePoolFollowItsNodes(t *testing.T) {
	const addresses = "addresses: [{type: InternalIP, address: 192.0.2.7}]"
	nodes := filepath.Join(t.TempDir(), "nodes.yaml")
	require.NoError(t, os.WriteFile(nodes, []byte("---\n{apiVersion: v1, kind: Node, metadata: {name: late}, status: {"+addresses+"}}"), 0o600))

	objects := readRawObjects(t, filepath.Join(casetest.Dir(t, "np-never-joined"), "input.yaml"))
	waiting := slices.IndexFunc(objects, func(o *unstructured.Unstructured) bool {
		return o.GetKind() == "Machine" && textAt(o, "status", "nodeRef", "name") == ""
	})
	var patch map[string]any
	require.NoError(t, yaml.Unmarshal([]byte("status: {"+addresses+"}"), &patch))
	mergeInto(objects[waiting].Object, patch)
	content, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
	require.NoError(t, err)

	var report struct{ Items []struct{ Next []string } }
	require.NoError(t, json.Unmarshal(explainDump(t, content, "np/pears", "-n", "clusters", "--workload", "orchard="+nodes, "-o", "json"), &report))
	require.Len(t, report.Items, 1)
	assert.Contains(t, strings.Join(report.Items[0].Next, "\n"), "a Node gets its provider ID from the cloud controller manager")
}

// explainEdited explains a pool of an edited dump, hours after the dump was recorded.
func explainEdited(t *testing.T, dump string, edits []dumpEdit, args ...string) []byte {
	t.Helper()
	name, file, _ := strings.Cut(dump, "/")
	objects := readRawObjects(t, filepath.Join(casetest.Dir(t, name), file))
	for _, edit := range edits {
		o := objects.find(edit.kind, "default", edit.name)
		if o == nil {
			o = &unstructured.Unstructured{Object: map[string]any{"kind": edit.kind, "metadata": map[string]any{"namespace": "default", "name": edit.name}}}
			objects = append(objects, o)
		}
		var patch map[string]any
		require.NoError(t, yaml.Unmarshal([]byte(strings.ReplaceAll(edit.patch, "\t", "")), &patch))
		if patch == nil {
			objects = slices.DeleteFunc(objects, func(other *unstructured.Unstructured) bool { return other == o })
		}
		mergeInto(o.Object, patch)
	}

	content, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
	require.NoError(t, err)
	return explainDump(t, content, args...)
}

func explainDump(t *testing.T, content []byte, args ...string) []byte {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dump.yaml"), content, 0o600))

	a, err := pool.run(request{Dir: dir, Args: slices.Concat([]string{"explain", "-n", "default", "-f", "dump.yaml", "--now", "2027-01-04T23:00:00Z", "--fail-on", "never"}, args)})
	require.NoError(t, err)
	require.Zero(t, a.Code, "%s", a.Stderr)
	return a.Stdout
}

func mergeInto(object, patch map[string]any) {
	for key, value := range patch {
		inner, isMap := value.(map[string]any)
		if old, hasMap := object[key].(map[string]any); isMap && hasMap {
			mergeInto(old, inner)
		} else {
			object[key] = value
		}
	}
}
