package livetest

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// gatePath is one of the ways to gate a change.
type gatePath string

const (
	viaGit    gatePath = "--base-ref"
	viaLive   gatePath = "--base live"
	viaFlux   gatePath = "the Flux preflight"
	viaArgoCD gatePath = "the Argo CD preflight"
)

var (
	preflights   = []gatePath{viaFlux, viaArgoCD}
	clusterPaths = []gatePath{viaLive, viaFlux, viaArgoCD}
)

const (
	notAllowed = "rollout/not-allowed"
	notKnown   = "rollout/not-known"
)

// beforeWindow is the answer to a commit whose window has not opened. The repository of the test has no Job.
var beforeWindow = answer{"rollout/window-not-open", exception{paths: preflights, blockedBy: notAllowed, because: "a preflight refuses the approval itself"}}

// parityRow is one commit. The zero value of an answer means that all paths pass.
type parityRow struct {
	name string
	// part is added to the part "common" of testdata/parity.txtar.
	part string
	// before edits the last commit and the cluster. change and remove make the new commit.
	before, change fileEdits
	remove         []string
	// readsInstallers adds get on ManifestWorks and the like to the shipped roles.
	readsInstallers bool
	// holderWasApproved gives the last commit the approval with which clusters/holder.yaml was added.
	holderWasApproved bool
	// mountsSettings gives the Jobs the settings of the last commit, as preflight init advises.
	mountsSettings bool
	// pausedByScript pauses the Cluster of the part "topology" by a server-side apply of another manager.
	pausedByScript bool
	// ownedPool is a removed file whose pool has its cluster as an owner, so that Argo CD no longer lists it.
	ownedPool string

	// approvedFirst has the arguments with which the author approves the commit before any gate sees it.
	approvedFirst []string

	want answer
	// If CI blocks the commit, it is approved from git with the arguments approve, and gated again.
	approve      []string
	wantApproved answer
}

// fileEdits has pairs of an old and a new text for each file.
type fileEdits map[string][]string

const neverPruned = "argocd.argoproj.io/sync-options: Prune=false, kustomize.toolkit.fluxcd.io/prune: disabled"

// withClusterOfItsOwn adds a Cluster to the file of the pool batch.
func withClusterOfItsOwn(poolAnnotations, clusterAnnotations string) []string {
	return []string{
		"name: batch,", "name: batch, annotations: {" + poolAnnotations + "},",
		"clusterName: shop", "clusterName: lab",
		"name: small}", `name: small}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: shop, annotations: {` + clusterAnnotations + `}}
spec: {paused: false}`,
	}
}

type answer struct {
	// blockedBy is a rule that must report an error.
	blockedBy string
	except    exception
}

// exception is the other answer of some paths.
type exception struct {
	paths     []gatePath
	blockedBy string
	// notEvaluated is the id of the note by which these paths say what they could not see.
	notEvaluated string
	// says is a text that these paths print.
	says    string
	because string
}

var (
	rolls   = answer{blockedBy: notAllowed}
	unknown = answer{blockedBy: notKnown}

	newVersion      = fileEdits{"clusters/web.yaml": {"v1.33.1", "v1.33.2"}}
	withoutHeldPool = fileEdits{"clusters/holder.yaml": {"cluster.x-k8s.io", "example.com", "MachineDeployment", "Dashboard", "DockerMachineTemplate", "Panel"}}
	holder          = []string{"clusters/holder.yaml"}
)

func withSetting(line string) fileEdits {
	return fileEdits{".rollout-pin.yaml": {"approvalsDir:", line + "\napprovalsDir:"}}
}

var editRows = []parityRow{
	{name: "an unchanged pool and CRD", part: "crd"},
	{name: "an unchanged child Kustomization", part: "child"},
	{name: "an unchanged ConfigMap with a pool", part: "config-map"},
	{
		name: "an unchanged ManifestWork with a pool", part: "manifest-work",
		want: answer{except: exception{paths: clusterPaths, blockedBy: notKnown, notEvaluated: "embedded-pools", because: "the shipped roles cannot read the kind"}},
	},
	{name: "an unchanged and readable ManifestWork", part: "manifest-work", readsInstallers: true},
	{
		name: "a new version in a readable ManifestWork", part: "manifest-work", readsInstallers: true,
		change: fileEdits{"clusters/holder.yaml": {"v1.33.1", "v1.33.2"}}, want: unknown,
	},
	{
		name: "a readable ManifestWork that loses its pool", part: "manifest-work", readsInstallers: true,
		change: withoutHeldPool, want: unknown,
	},
	{
		name: "a readable ManifestWork that keeps only a ConfigMap", part: "manifest-work", readsInstallers: true,
		before: fileEdits{"clusters/holder.yaml": {"manifests:", "manifests:\n    - {apiVersion: v1, kind: ConfigMap, metadata: {name: motd, namespace: shop}}"}},
		change: withoutHeldPool, want: unknown,
	},
	{
		name: "a ManifestWork without a pool that loses a Namespace", part: "namespace-work",
		change: fileEdits{"clusters/holder.yaml": {"{name: shop}", "{name: tools}"}},
		want:   answer{notKnown, exception{paths: clusterPaths, notEvaluated: "embedded-pools", because: "the shipped roles cannot read the kind"}},
	},
	{name: "a scale-up", change: fileEdits{"clusters/web.yaml": {"replicas: 3", "replicas: 5"}}},
	{name: "a scale to zero", change: fileEdits{"clusters/web.yaml": {"replicas: 3", "replicas: 0"}}, want: rolls},
	{name: "a new version", change: newVersion, want: rolls},
	{
		name:   "a rotated template",
		change: fileEdits{"clusters/web.yaml": {"small", "large"}, "clusters/small.yaml": {"small", "large", "os-a", "os-b"}},
		want:   rolls,
	},
	{
		name: "more machines than maxMachines", before: fileEdits{".rollout-pin.yaml": {"maxMachines: 20", "maxMachines: 2"}}, change: newVersion,
		want: rolls, wantApproved: answer{blockedBy: "rollout/too-many"},
	},
	{
		name: "an approval for a later window", change: newVersion, want: rolls, approve: []string{"--not-before", "2999-01-01T00:00:00Z"},
		wantApproved: beforeWindow,
	},
	{name: "a scale-up of a topology", part: "topology", change: fileEdits{"clusters/mill.yaml": {"replicas: 4", "replicas: 6"}}},
	{name: "an upgrade of a topology", part: "topology", change: fileEdits{"clusters/mill.yaml": {"v1.33.2", "v1.33.3"}}, want: rolls},
	{name: "a new image in a topology", part: "topology", change: fileEdits{"clusters/mill.yaml": {"os-a", "os-b"}}, want: rolls},
	{name: "a scale-up of a NodePool", part: "hypershift", change: fileEdits{"clusters/node-pool.yaml": {"replicas: 3", "replicas: 5"}}},
	{name: "a new release of a HostedCluster", part: "hypershift", change: fileEdits{"clusters/hosted-cluster.yaml": {"4.19.5", "4.19.7"}}},
	{name: "a new configuration of a NodePool", part: "hypershift", change: fileEdits{"clusters/kubelet.yaml": {"250", "500"}}, want: rolls},
	{
		name: "a renamed configuration of a NodePool", part: "hypershift",
		change: fileEdits{"clusters/kubelet.yaml": {"name: kubelet", "name: pod-limit"}, "clusters/node-pool.yaml": {"name: kubelet", "name: pod-limit"}},
	},
	{
		name: "a new SSH key", part: "hypershift", change: fileEdits{"clusters/ssh.yaml": {"first", "second"}},
		want: answer{notAllowed, exception{paths: []gatePath{viaArgoCD}, notEvaluated: "secret-value", because: "Argo CD masks the values of Secrets"}},
	},
	{
		name: "a new chart inside a ManifestWork", part: "embedded-release", change: fileEdits{"clusters/holder.yaml": {"1.0.0", "2.0.0"}},
		want: answer{notKnown, exception{paths: preflights, notEvaluated: "nested-release", because: "a Job cannot read the sources of an embedded release"}},
	},
	{
		name: "an edit of a kind in machineKinds", part: "in-house", before: withSetting("machineKinds: [WorkerGroup.platform.example.com]"),
		mountsSettings: true, readsInstallers: true, change: fileEdits{"clusters/holder.yaml": {"os-a", "os-b"}}, want: unknown,
	},
	{
		name: "the same edit if the Jobs get machineKinds as a flag", part: "in-house", before: withSetting("machineKinds: [WorkerGroup.platform.example.com]"),
		readsInstallers: true, change: fileEdits{"clusters/holder.yaml": {"os-a", "os-b"}},
		want: unknown,
	},
}

var removalRows = []parityRow{
	{name: "a removed add-on", part: "add-on", remove: []string{"clusters/add-on.yaml"}},
	{name: "a removed pool", part: "batch", remove: []string{"clusters/batch.yaml"}, want: rolls},
	{
		name: "a removed pool that opts out of pruning", part: "batch", remove: []string{"clusters/batch.yaml"},
		before: fileEdits{"clusters/batch.yaml": {"name: batch", "name: batch, annotations: {kustomize.toolkit.fluxcd.io/prune: disabled, argocd.argoproj.io/sync-options: Prune=false}"}},
	},
	{name: "a removed Cluster with a topology", part: "topology", remove: []string{"clusters/mill.yaml"}, want: rolls},
	{name: "a removed NodePool", part: "hypershift", remove: []string{"clusters/node-pool.yaml"}, want: rolls},
	{name: "a removed HostedCluster", part: "hypershift", remove: []string{"clusters/node-pool.yaml", "clusters/hosted-cluster.yaml", "clusters/ssh.yaml", "clusters/kubelet.yaml"}, want: rolls},
	{
		name: "a removed pool with an owner", part: "batch", remove: []string{"clusters/batch.yaml"}, ownedPool: "clusters/batch.yaml",
		want: answer{notAllowed, exception{paths: []gatePath{viaArgoCD}, says: "kubectl delete machinedeployment.cluster.x-k8s.io batch -n shop", because: "Argo CD does not prune it"}},
	},
	{
		name: "a NodePool that is removed with its owner", part: "hypershift", ownedPool: "clusters/node-pool.yaml",
		remove: []string{"clusters/node-pool.yaml", "clusters/hosted-cluster.yaml"}, want: rolls,
	},
	{
		name: "few machines are removed with their owner", part: "batch", ownedPool: "clusters/batch.yaml",
		before: fileEdits{"clusters/batch.yaml": withClusterOfItsOwn("", "")},
		remove: []string{"clusters/batch.yaml"}, want: rolls,
	},
	{
		name: "a protected pool is removed with its owner", part: "batch", ownedPool: "clusters/batch.yaml",
		before: fileEdits{"clusters/batch.yaml": withClusterOfItsOwn(neverPruned, "")},
		remove: []string{"clusters/batch.yaml"}, want: rolls,
	},
	{
		name: "a pool is removed with its protected owner", part: "batch", ownedPool: "clusters/batch.yaml",
		before: fileEdits{"clusters/batch.yaml": withClusterOfItsOwn("", neverPruned)},
		remove: []string{"clusters/batch.yaml"},
		want:   answer{notAllowed, exception{paths: []gatePath{viaArgoCD}, says: "keeps running", because: "Argo CD prunes neither"}},
	},
	{
		name: "too many machines are removed with their owner", part: "batch", ownedPool: "clusters/batch.yaml",
		before: fileEdits{
			".rollout-pin.yaml":   {"maxMachines: 20", "maxMachines: 2"},
			"clusters/batch.yaml": withClusterOfItsOwn("", ""),
		},
		remove: []string{"clusters/batch.yaml"}, want: rolls, wantApproved: answer{blockedBy: "rollout/too-many"},
	},
	{
		name: "a removed SSH key", part: "hypershift", remove: []string{"clusters/ssh.yaml"},
		want: answer{notKnown, exception{paths: clusterPaths, notEvaluated: "pruned-object", because: "a Secret is never read, and may opt out of pruning"}},
	},
	{
		name: "a removed Secret that new machines read", part: "mirror", remove: []string{"clusters/mirror.yaml"}, approve: []string{"rollout/missing-secret"},
		before: fileEdits{"clusters/web.yaml": {"dataSecretName: boot", "configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: web}"}},
		want:   answer{"rollout/missing-secret", exception{paths: clusterPaths, says: "warning  rollout/missing-secret", because: "a Secret is never read, and may opt out of pruning"}},
	},
	{name: "a removed Namespace", part: "namespace", remove: []string{"clusters/namespace.yaml"}, want: rolls},
	{
		name: "a removed Namespace with a pool that was made by hand", part: "manual", remove: []string{"clusters/team.yaml"},
		want: answer{except: exception{paths: clusterPaths, blockedBy: notAllowed, because: "the pool is only in the cluster"}},
	},
	{name: "a removed CRD of Cluster API", part: "crd", remove: []string{"clusters/crd.yaml"}, want: rolls},
	{name: "a removed child that installs that CRD", part: "child", remove: []string{"clusters/child.yaml", "capi/crd.yaml"}, want: rolls},
	{name: "the same child if its folder stays", part: "child", remove: []string{"clusters/child.yaml"}, want: rolls},
	{name: "a removed ConfigMap with a pool", part: "config-map", remove: holder, want: unknown},
	{
		name: "a removed ManifestWork with a pool", part: "manifest-work", remove: holder,
		want: answer{notKnown, exception{paths: preflights, says: "ManifestWork", because: "it has no approval, so no Job can have let a pool in it sync"}},
	},
	{name: "a removed ManifestWork that was approved", part: "manifest-work", holderWasApproved: true, remove: holder, want: unknown},
	{name: "an approved ManifestWork that loses its pool", part: "manifest-work", holderWasApproved: true, change: withoutHeldPool, want: unknown},
	{name: "a removed ResourceSet with a pool", part: "resource-set", remove: holder, want: unknown},
	{name: "a removed Giant Swarm App", part: "app", remove: holder, want: unknown},
	{name: "a removed and readable ManifestWork", part: "manifest-work", readsInstallers: true, remove: holder, want: unknown},
	{name: "a removed and readable ResourceSet", part: "resource-set", readsInstallers: true, remove: holder, want: unknown},
	{name: "a removed and readable App", part: "app", readsInstallers: true, remove: holder, want: unknown},
	{name: "a removed App that is unrelated", part: "app", before: withSetting("unrelated: [cluster-aws]"), mountsSettings: true, readsInstallers: true, remove: holder},
	{
		name: "a removed kind in machineKinds", part: "in-house", before: withSetting("machineKinds: [WorkerGroup.platform.example.com]"),
		mountsSettings: true, remove: holder, want: unknown,
	},
}

const releaseRefused = "pin/nodepool-release-refused"

var (
	invalidSurge = fileEdits{"clusters/web.yaml": {"v1.33.1", "v1.33.2", "selector: {}", "selector: {}\n  rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: many}}}"}}
	olderMinor   = fileEdits{"clusters/node-pool.yaml": {"4.19.5", "4.18.9"}}
)

var predictionRows = []parityRow{
	{name: "a predicted refusal with a plain approval", change: invalidSurge, want: answer{blockedBy: "admission/refused"}, wantApproved: answer{blockedBy: "admission/refused"}},
	{name: "a predicted refusal that is accepted by name", change: invalidSurge, want: answer{blockedBy: "admission/refused"}, approve: []string{"admission/refused"}},
	{
		name: "a predicted downgrade that reverts an unfinished upgrade", part: "hypershift", change: olderMinor,
		before:  fileEdits{"controllers/node-pool.yaml": {"4.19.5", "4.18.9", "UpdatingVersion, status: 'False'", "UpdatingVersion, status: 'True'"}},
		want:    answer{releaseRefused, exception{paths: clusterPaths, blockedBy: notAllowed, because: "the status shows that the pool never reached the new release"}},
		approve: []string{releaseRefused},
	},
	{
		name: "a predicted downgrade that is real", part: "hypershift", change: olderMinor, want: answer{blockedBy: releaseRefused}, approve: []string{releaseRefused},
		wantApproved: answer{except: exception{paths: clusterPaths, blockedBy: releaseRefused, because: "the status refutes what was accepted from git"}},
	},
}

var (
	// The control plane is on its way to v1.33.2, and the workers wait for it.
	upgradingTopology = fileEdits{
		"controllers/mill.yaml":    {"upToDateReplicas: 3, observedGeneration: 1, version: v1.33.2", "upToDateReplicas: 1, observedGeneration: 1, version: v1.32.4"},
		"controllers/workers.yaml": {"v1.33.2", "v1.32.4"},
	}
	// As the state before a commit, this is an upgrade that neither status shows as complete.
	raisedTogether = fileEdits{"clusters/hosted-cluster.yaml": {"4.19.5", "4.19.7"}, "clusters/node-pool.yaml": {"4.19.5", "4.19.7"}}
)

var busyRows = []parityRow{
	{name: "an unchanged topology during its upgrade", part: "topology", before: upgradingTopology},
	{name: "a scale-up during that upgrade", part: "topology", before: upgradingTopology, change: fileEdits{"clusters/mill.yaml": {"replicas: 4", "replicas: 6"}}},
	{name: "a pause during that upgrade", part: "topology", before: upgradingTopology, change: fileEdits{"clusters/mill.yaml": {"spec:", "spec:\n  paused: true"}}},
	{name: "a new image during that upgrade", part: "topology", before: upgradingTopology, change: fileEdits{"clusters/mill.yaml": {"os-a", "os-b"}}, want: rolls},
	{name: "an unchanged topology during a pause by another manager", part: "topology", pausedByScript: true},
	{name: "a HostedCluster and its NodePool raised together", part: "hypershift", change: raisedTogether, want: rolls},
	{
		name: "both raised together to the next minor", part: "hypershift", want: rolls,
		change: fileEdits{"clusters/hosted-cluster.yaml": {"4.19.5", "4.20.1"}, "clusters/node-pool.yaml": {"4.19.5", "4.20.1"}},
	},
	{name: "a scale-up during a HostedCluster's upgrade", part: "hypershift", before: raisedTogether, change: fileEdits{"clusters/node-pool.yaml": {"replicas: 3", "replicas: 5"}}},
	{name: "a new configuration during a HostedCluster's upgrade", part: "hypershift", before: raisedTogether, change: fileEdits{"clusters/kubelet.yaml": {"250", "500"}}, want: rolls},
}

// A commit that passes CI must not stop the sync, and a direct push must not get past the Job.
func TestFourPathsAgree(t *testing.T) {
	server := startParityServer(t)
	for _, row := range slices.Concat(editRows, removalRows, predictionRows, busyRows, permissionRows) {
		t.Run(row.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			commit := server.prepare(t, row)
			if row.approvedFirst != nil {
				commit.approve(t, row.approvedFirst)
			}
			commit.expect(t, "as committed", row.want)
			if row.want.blockedBy == "" {
				return
			}

			commit.approve(t, row.approve)
			commit.expect(t, "approved", row.wantApproved)
		})
	}
}

func (c parityCommit) approve(t *testing.T, args []string) {
	t.Chdir(c.repository)
	approved := run(t, append([]string{"approve", "--base-ref", "main", "--reason", "planned"}, args...)...)
	require.Zero(t, approved.code, approved.out+approved.errOut)
}

func (c parityCommit) expect(t *testing.T, stage string, want answer) {
	require.Equal(t, len(want.except.paths) > 0, want.except.because != "", "an exception needs a reason")
	c.publish(t)
	for _, path := range append([]gatePath{viaGit}, clusterPaths...) {
		got := c.gate(t, path)
		context := stage + ", " + string(path) + ":\n" + cmp.Or(got.out, got.errOut)
		rule := want.blockedBy
		if slices.Contains(want.except.paths, path) {
			rule = want.except.blockedBy
			if want.except.says != "" {
				assert.Contains(t, got.out, want.except.says, context)
			}
			if want.except.notEvaluated != "" {
				assert.Contains(t, got.notEvaluated, want.except.notEvaluated, context)
			}
		}
		if rule == "" {
			assert.Zero(t, got.code, context)
		} else if assert.Equal(t, 1, got.code, context) {
			assert.Contains(t, got.errors, rule, context)
		}
	}
}
