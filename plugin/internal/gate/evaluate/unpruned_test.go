package evaluate_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

func TestArgoCDLeavesAnOwnedPool(t *testing.T) {
	const (
		capi      = "cluster.x-k8s.io/v1beta2"
		argo      = "argoproj.io/v1alpha1"
		finalizer = "finalizers: [resources-finalizer.argocd.argoproj.io]"
		namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: fleet}}\n"
		deleteWeb = "`kubectl delete machinedeployment.cluster.x-k8s.io web -n fleet`"
	)
	web := workers("MachineDeployment", "", "3", "Docker")
	protected := workers("MachineDeployment", "argocd.argoproj.io/sync-options: Prune=false", "3", "Docker")
	forced := textedit.All(protected, "Prune=false", "'Force=true,Replace=true'")
	other := object("v1", "ConfigMap", "motd", "data: {}")
	cluster := object(capi, "Cluster", "shop", `spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: main}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: network}`)
	controlPlane := object("controlplane."+capi, "KubeadmControlPlane", "main", "spec: {replicas: 3, version: v1.32.1}")
	network := object("infrastructure."+capi, "DockerCluster", "network", "spec: {}")
	machinePool := textedit.All(web, "MachineDeployment", "MachinePool", "DockerMachineTemplate", "AWSMachinePool")
	instances := object("infrastructure."+capi, "AWSMachinePool", "image-1", "spec: {}")

	app := func(name, manifests string) string {
		spec := "  " + finalizer + "\nspec: {source: {path: " + name + "}, syncPolicy: {automated: {prune: true}}}"
		return "-- " + name + ".yaml --\n" + object(argo, "Application", name, spec) + "-- " + name + "/all.yaml --\n" + manifests
	}
	manual := func(manifests string) string {
		return textedit.All(app("a", manifests), "automated: {prune: true}", "")
	}
	withoutPruning := func(manifests string) string { return textedit.All(app("a", manifests), "prune: true", "") }
	chart := func(manifests string) string {
		return textedit.All(app("a", manifests), "a/all.yaml", "a/templates/all.yaml") + "-- a/Chart.yaml --\n{apiVersion: v2, name: a, version: 1.0.0}\n"
	}
	set := func(elements string) string {
		return "-- set.yaml --\n" + object(argo, "ApplicationSet", "all", `spec:
  generators: [{list: {elements: [`+elements+`]}}]
  template: {metadata: {name: '{{dir}}'}, spec: {source: {path: '{{dir}}'}}}`) + "-- a/all.yaml --\n" + cluster
	}
	dump := func(owners string) string {
		tracked := workers("MachineDeployment", "argocd.argoproj.io/tracking-id: 'a:cluster.x-k8s.io/MachineDeployment:fleet/web'", "3", "Docker")
		return "-- dump.yaml --\n" + textedit.First(tracked, "  name: web\n", "  name: web\n  resourceVersion: '1'\n  ownerReferences: ["+owners+"]\n")
	}

	for _, row := range []struct {
		name, before, after string
		// want is the answer for every pool that may be deleted. It is empty if there is none.
		want rollout.Answer
		// note is a part of the notes. It is empty if there are none.
		note string
	}{
		{"a removed pool", app("a", cluster+web), app("a", cluster), rollout.Unknown, deleteWeb},
		{"a renamed pool", app("a", cluster+web), app("a", cluster+textedit.All(web, "web", "www")), rollout.Unknown, "even beside a replacement"},
		{"the cluster is outside the input", app("a", other+web), app("a", other), rollout.Unknown, deleteWeb},
		{"a chart", chart(cluster + web), chart(cluster), rollout.Unknown, deleteWeb},
		{"a manual sync", manual(cluster + web), manual(cluster), rollout.Unknown, deleteWeb},
		{"a removed Application", app("a", cluster) + app("b", web), app("a", cluster), rollout.Unknown, deleteWeb},
		{"a removed element", set("{dir: a}, {dir: b}") + "-- b/all.yaml --\n" + web, set("{dir: a}"), rollout.Unknown, deleteWeb},
		{"a moved pool", app("a", cluster+web) + app("b", other), app("a", cluster) + app("b", other+web), rollout.Unknown, "confirm that it has"},
		{"a control plane", app("a", cluster+controlPlane), app("a", cluster), rollout.Unknown, "Restore its manifest, or remove Cluster shop"},
		{"an infrastructure cluster", app("a", cluster+network+machinePool+instances), app("a", cluster+machinePool+instances), rollout.Unknown, "Restore its manifest"},
		{"a MachinePool with its instances", app("a", cluster+machinePool+instances), app("a", cluster), rollout.Unknown, "delete machinepool."},
		{"only its instances", app("a", cluster+machinePool+instances), app("a", cluster+machinePool), rollout.Unknown, "or remove MachinePool web"},
		{"a name that is no shell word", app("a", other+textedit.First(web, "name: web", "name: a;b")), app("a", other), rollout.Unknown, "delete it by hand."},
		{"a stored pool with an owner", dump("{apiVersion: " + capi + ", kind: Cluster, name: shop}"), app("a", cluster), rollout.Unknown, deleteWeb},
		{"pruning is off", withoutPruning(cluster + web), withoutPruning(cluster), "", "still be deleted by `kubectl delete`, or by removing Cluster shop"},

		{"a stored pool without an owner", dump(""), app("a", cluster), rollout.Yes, ""},
		{"with its cluster", app("a", other+cluster+controlPlane+network+web), app("a", other), rollout.Yes, ""},
		{"with its cluster in another Application", app("a", other+web) + app("b", cluster), app("a", other), rollout.Yes, ""},
		{"with its cluster, despite Prune=false", app("a", other+cluster+protected), app("a", other), rollout.Yes, ""},
		{"a forced replacement", app("a", forced), app("a", textedit.All(forced, "image-1", "image-2")), rollout.Yes, ""},
		{"with its Namespace", app("a", other+namespace+web), app("a", other), rollout.Yes, ""},
		{"its Namespace moves", app("a", service+namespace+web) + app("b", other), app("a", service) + app("b", other+namespace), rollout.Yes, ""},
		{"with its cluster in a manual sync", manual(other + cluster + web), manual(other), rollout.Unknown, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			result := judge(t, row.before, row.after, noRollout)

			deleted := 0
			for _, p := range result.Pools() {
				if p.How == rollout.Deleted {
					deleted++
					assert.Equal(t, row.want, p.Rolls, p.Name)
				}
			}
			assert.Equal(t, row.want != "", deleted > 0, "whether a deletion is reported")
			assert.Equal(t, row.want != "", strings.Contains(errorsOf(result), "rollout/not-"), errorsOf(result))
			assert.Equal(t, row.note == "", len(result.Notes) == 0, result.Notes)
			assert.Contains(t, strings.Join(result.Notes, "\n"), row.note)
		})
	}
}

func TestTheApprovalOfAPoolThatKeepsRunning(t *testing.T) {
	const (
		namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: fleet}}\n"
		outdated  = "is for a pool that keeps running"
	)
	cluster := object(clusterAPI, "Cluster", "shop", "spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: main}}")
	controlPlane := object("controlplane."+clusterAPI, "KubeadmControlPlane", "main", "spec: {replicas: 3, version: v1.32.1}")
	pool := removing(synced(service+namespace, ""), web)
	testSequels(t, wholeFolders, map[string]sequel{
		"covers its removal":                   {pool, nil, ""},
		"not that of its Namespace":            {pool, []string{namespace, ""}, outdated},
		"nor that of a NodePool's Namespace":   {removing(synced(service+namespace, ""), nodePool), []string{namespace, ""}, outdated},
		"nor that of its Cluster":              {removing(synced(service+cluster, ""), controlPlane+web), []string{cluster, ""}, outdated},
		"that of a certain deletion covers it": {removing(synced(service, ""), namespace+web), []string{service, service + namespace}, ""},
	})

	// Otherwise the entry would stay in git, and allow the deletion of a pool that is added again.
	assert.False(t, approve(t, wholeFolders, pool)[0].HasInputs())
}

func TestWaitNamesTheManagementClusterOfAPoolToDelete(t *testing.T) {
	change := wholeFolders(t, removing(synced(service, ""), web))
	change.Scopes[0].Folder = "clusters/east"
	result, err := evaluate.Run(change, gateOptions())
	require.NoError(t, err)
	plan, err := arrival.NewPlan(change, result, nil)
	require.NoError(t, err)
	assert.Regexp(t, "In management cluster clusters/east, .*kubectl delete", strings.Join(plan.Notes, "\n"))
}

func TestWaitFollowsAnOwnedPoolUntilItIsDeletedByHand(t *testing.T) {
	change := wholeFolders(t, removing(synced(service, ""), web))
	result, err := evaluate.Run(change, gateOptions())
	require.NoError(t, err)
	plan, err := arrival.NewPlan(change, result, nil)
	require.NoError(t, err)
	assert.Contains(t, strings.Join(plan.Notes, "\n"), "kubectl delete machinedeployment.cluster.x-k8s.io web -n fleet")

	const owned = "ownerReferences: [{kind: Cluster, name: shop}]"
	for name, row := range map[string]struct{ metadata, wantDelay string }{
		"with an owner":    {owned, "Argo CD will not delete it"},
		"without an owner": {"", "it is not deleted yet$"},
		"deleted by hand":  {owned + ", deletionTimestamp: '2030-03-10T00:00:00Z'", "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			var document yaml.Node
			text := "{apiVersion: " + clusterAPI + ", kind: MachineDeployment, metadata: {name: web, namespace: fleet, " + row.metadata + "}}"
			require.NoError(t, yaml.Unmarshal([]byte(text), &document))
			pool := model.NewObject(document.Content[0], model.Origin{})
			cluster := model.NewBuilder().Snapshot().With(pool)

			got, err := arrival.NewFollower(plan, arrival.History{}).Follow(t.Context(), arrival.Input{
				Snapshot: cluster, Now: today, Pools: []propagation.Pool{{Object: pool}},
				Fetch: func(context.Context, []model.Reference, map[model.GroupKind]string) (*model.Snapshot, error) {
					return cluster, nil
				},
			})
			require.NoError(t, err)
			require.Contains(t, got.Pools, pool.Reference())
			assert.Regexp(t, row.wantDelay, got.Pools[pool.Reference()].Delay.Message)
		})
	}
}

func TestAnOwnerExcusesNoError(t *testing.T) {
	web := workers("MachineDeployment", "", "3", "Docker")
	template := object("infrastructure.cluster.x-k8s.io/v1beta2", "DockerMachineTemplate", "image-1", "spec: {template: {spec: {}}}")
	files := synced(web+template, "")
	testEdits(t, gate.Limits{MaxMachines: new(2)}, map[string]edit{
		"the machines count":         {files, web, "", "rollout/too-many: the change may replace or delete 3 machines"},
		"a template is still in use": {files, template, "", "rollout/missing-template: the change removes DockerMachineTemplate image-1"},
	})
}
