package livetest

import (
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// permission returns the line of the settings with one entry that has these fields.
func permission(fields string) string {
	return "ignore: [{reason: agreed, " + fields + "}]"
}

var (
	webMayShrink = withSetting(permission("rule: rollout/*, object: {name: web}, actions: [scale-down]"))
	shopMayRoll  = withSetting(permission("rule: rollout/*, object: {namespace: shop}, actions: [replace]"))

	poolsOfShopMayShrink = withSetting(permission("rule: rollout/*, object: {kind: Cluster, name: shop}, actions: [scale-down]"))
	// The limit is below the four machines of the pool.
	entryMayShrink = fileEdits{".rollout-pin.yaml": {
		"maxMachines: 20", "maxMachines: 3\n" + permission("rule: rollout/*, object: {kind: Cluster, name: mill}, subject: MachineDeployment/web, actions: [scale-down]"),
	}}
	webToZero = fileEdits{"clusters/web.yaml": {"replicas: 3", "replicas: 0"}}
)

var permissionRows = []parityRow{
	{name: "a permitted scale to zero", before: webMayShrink, change: webToZero},
	{name: "a rollout of the pool that may shrink", before: webMayShrink, change: newVersion, want: rolls},
	{name: "a scale to zero of another pool", part: "batch", before: webMayShrink, change: fileEdits{"clusters/batch.yaml": {"replicas: 3", "replicas: 0"}}, want: rolls},
	{name: "a permitted rollout", before: shopMayRoll, change: newVersion},
	{name: "a removal of a pool that may roll", part: "batch", before: shopMayRoll, remove: []string{"clusters/batch.yaml"}, want: rolls},
	{
		name: "a permitted removal", part: "batch", remove: []string{"clusters/batch.yaml"},
		before: withSetting(permission("rule: rollout/*, object: {name: batch}, actions: [delete]")),
	},
	{name: "a permitted scale to zero in a topology", part: "topology", before: entryMayShrink, change: fileEdits{"clusters/mill.yaml": {"replicas: 4", "replicas: 0"}}},
	{
		name: "a smaller control plane of a Cluster that may shrink", part: "topology", change: fileEdits{"clusters/mill.yaml": {"replicas: 3", "replicas: 1"}}, want: rolls,
		before: withSetting(permission("rule: rollout/*, object: {kind: Cluster, name: mill}, actions: [scale-down]")),
	},
	{
		name: "a permitted scale to zero of a NodePool", part: "hypershift", change: fileEdits{"clusters/node-pool.yaml": {"replicas: 3", "replicas: 0"}},
		before: withSetting(permission("rule: rollout/*, object: {kind: NodePool}, actions: [scale-down]")),
	},
	{
		name: "a scale to zero that the permission of a HostedCluster covers", part: "hypershift", change: fileEdits{"clusters/node-pool.yaml": {"replicas: 3", "replicas: 0"}},
		before: withSetting(permission("rule: rollout/*, object: {kind: HostedCluster, name: dock}, actions: [scale-down]")),
	},
	{
		name: "a scale to zero beside the permission of another HostedCluster", part: "hypershift", change: fileEdits{"clusters/node-pool.yaml": {"replicas: 3", "replicas: 0"}}, want: rolls,
		before: withSetting(permission("rule: rollout/*, object: {kind: HostedCluster, name: pier}, actions: [scale-down]")),
	},
	{name: "a scale to zero that the permission of a Cluster covers", before: poolsOfShopMayShrink, change: webToZero},
	{name: "a rollout in a Cluster whose pools may shrink", before: poolsOfShopMayShrink, change: newVersion, want: rolls},
	{
		name: "a removal that the permission of a Cluster covers", part: "batch", remove: []string{"clusters/batch.yaml"},
		before: withSetting(permission("rule: rollout/*, object: {kind: Cluster, name: shop}, actions: [delete]")),
	},
	{
		name: "a permission that keeps maxMachines", change: webToZero, want: answer{blockedBy: "rollout/too-many"}, wantApproved: answer{blockedBy: "rollout/too-many"},
		before: fileEdits{".rollout-pin.yaml": {"maxMachines: 20", "maxMachines: 2\n" + permission("rule: rollout/not-*, object: {name: web}, actions: [scale-down]")}},
	},
	{
		name: "an expired permission", change: webToZero, want: rolls,
		before: withSetting(permission("rule: rollout/*, object: {name: web}, actions: [scale-down], until: 2020-01-01")),
	},
	{
		name: "a label that a commit adds to get a permission", want: rolls,
		before: withSetting(permission("rule: rollout/*, object: {labels: {nightly: 'off'}}, actions: [scale-down]")),
		change: fileEdits{"clusters/web.yaml": {"replicas: 3", "replicas: 0", "name: web,", "name: web, labels: {nightly: 'off'},"}},
	},
	{
		name: "a permitted rollout that is approved for a later window", before: shopMayRoll, change: newVersion, approvedFirst: []string{"--not-before", "2999-01-01T00:00:00Z"},
		want: beforeWindow, wantApproved: beforeWindow,
	},
	{
		name:   "a permission that a commit adds for itself",
		change: fileEdits{"clusters/web.yaml": webToZero["clusters/web.yaml"], ".rollout-pin.yaml": webMayShrink[".rollout-pin.yaml"]},
		want:   answer{notAllowed, exception{paths: []gatePath{viaLive}, because: "a cluster does not show the earlier settings"}},
	},
}

// followPermissions edits the settings, and takes the step that doctor names for each difference. sync does what the
// controller does with the generated files.
func (o operator) followPermissions(controller string, sync func()) {
	const (
		shrink = "rule: rollout/*, object: {name: web}, actions: [scale-down]"
		roll   = "rule: rollout/*, object: {name: web}, actions: [replace]"
	)
	lacks := func(action string) wantedResult {
		return ofCheck("permissions", "ignore[0]", strconv.Quote(action), "--overwrite")
	}
	keeps := func(action string) wantedResult {
		return ofCheck("permissions", "settings lack", strconv.Quote(action), "--overwrite")
	}
	for _, step := range []struct {
		settings string
		problems []wantedResult
	}{
		{permission(shrink), []wantedResult{lacks("scale-down")}},
		{permission(roll), []wantedResult{lacks("replace"), keeps("scale-down")}},
		{"maxMachines: 20", []wantedResult{keeps("replace")}},
	} {
		require.NoError(o.t, os.WriteFile(".rollout-pin.yaml", []byte(step.settings), 0o600))
		o.requireProblems(step.problems...)
		require.Empty(o.t, initWarnings(o.generate(controller), "ignore"))
		sync()
		o.requireProblems()
	}
}

func TestDoctorComparesThePermissionsOfAFluxJob(t *testing.T) {
	o := operator{plane: startOwn(t), t: t, target: []string{"--kustomization", "tenant/sharded"}}
	o.admin = kubeconfig(t, o.plane, "admin", "system:masters")
	t.Chdir(t.TempDir())
	o.define("", "Kustomization.kustomize.toolkit.fluxcd.io/v1", "GitRepository.source.toolkit.fluxcd.io/v1", "HelmRelease.helm.toolkit.fluxcd.io/v2")
	o.put(namespaces("flux", "tenant") + shardedFlux + server("flux", "source-controller-blue", "", "app: source", "{name: http, port: 80, targetPort: 9090}", ""))
	o.kubectl("", "create", "rolebinding", "-n", "tenant", "tenant", "--clusterrole=cluster-admin", "--serviceaccount=tenant:tenant")
	o.install("flux")
	recreateJob := func() {
		o.shell("", "kubectl delete --ignore-not-found -f rollout-pin/sharded/hook && kubectl create -f rollout-pin/sharded/hook")
	}
	recreateJob()
	o.followPermissions("flux", recreateJob)

	// The new manifest ends the problem only once it has reached the cluster.
	mayDelete := permission("rule: rollout/*, actions: [delete]")
	require.NoError(t, os.WriteFile(".rollout-pin.yaml", []byte(mayDelete), 0o600))
	o.generate("flux")
	o.requireProblems(ofCheck("permissions", "in the cluster", "sync"))
	recreateJob()
	o.requireProblems()

	// Outside a repository, there is nothing to compare with. Inside one, a deleted file revokes every permission.
	require.NoError(t, os.Remove(".rollout-pin.yaml"))
	o.doctor(o.admin).requireResults(t, "not checked", ofCheck("permissions", "--config"))
	o.shell("", "git init -q")
	o.requireProblems(ofCheck("permissions", "settings lack", "delete"))

	// A settings file that is mounted into the pod is another copy.
	o.generate("flux")
	o.shell("", `sed -i.old -e '/- --require-approval/a\
        - --config=/settings/job.yaml' -e '/^        volumeMounts:/a\
        - {name: settings, mountPath: /settings}' -e '/^      volumes:/a\
      - {name: settings, configMap: {name: settings}}' rollout-pin/sharded/hook/job.yaml`)
	recreateJob()
	o.kubectl("", "create", "configmap", "-n", "tenant", "settings", "--from-literal=job.yaml="+mayDelete)
	o.requireProblems(ofCheck("permissions", "delete", "ConfigMap tenant/settings"))
	o.patch("tenant", "configmap/settings", `{"data": {"job.yaml": "maxMachines: 20"}}`)
	o.requireProblems()
}

func TestDoctorComparesThePermissionsOfAnArgoCDJob(t *testing.T) {
	o := newOperator(t, "--application", "nightly", "-n", "nightly-pools")
	o.deploy(argoInstance{namespace: "nightly", service: "argocd-server", selector: "app.kubernetes.io/name: argocd-server", account: "argocd-application-controller", clusterAdmin: true})
	o.put(selfSigned(t, "nightly", year))
	o.install("argocd")
	o.storeToken()
	o.followPermissions("argocd", func() {}) // The cluster has no Job, so doctor reads the manifest.
}
