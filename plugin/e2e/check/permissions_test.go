package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// permitting returns settings with one permission.
func permitting(rule, pool, actions string) edits {
	return edits{".rollout-pin.yaml": "ignore: [{rule: '" + rule + "', object: {name: " + pool + "}, actions: [" + actions + "], reason: agreed}]\n"}
}

func TestPermissionsAndTheLimitOnMachines(t *testing.T) {
	const web, api = "pools/web.yaml", "pools/api.yaml"
	autoscaled := func(name, maximum string) string {
		return textedit.All(hookPool, "  replicas: 3\n", "", "{name: web, namespace: prod}", "{name: "+name+", namespace: prod, annotations: {"+
			"cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '1', cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '"+maximum+"'}}")
	}
	upgrade := func(file string) replacement { return replacement{file, "v1.32.4", "v1.32.9"} }
	oneCluster := prunedFolder.and(edits{web: autoscaled("web", "50"), api: autoscaled("api", "4"), "pools/template.yaml": hookTemplate})
	twoClusters := oneCluster.and(edits{
		"argo/other.yaml": strings.NewReplacer("pools", "other", "kubernetes.default.svc", "other.example.com").Replace(argoApplication),
		"other/all.yaml":  hookPool + "---\n" + hookTemplate,
	})

	for _, tc := range []struct {
		name, rule, action string
		change             []replacement
		flag               string
		// blockedBy is empty if the change passes.
		blockedBy string
	}{
		{name: "every rule", rule: "rollout/*", action: "replace", change: []replacement{upgrade(web)}, flag: "--require-approval"},
		{name: "a pool of unknown size keeps the limit", rule: "rollout/not-*", action: "replace", change: []replacement{upgrade(web)}, flag: "--require-approval", blockedBy: "rollout/too-many"},
		{name: "another action", rule: "rollout/*", action: "scale-down", change: []replacement{upgrade(web)}, flag: "--require-approval=false", blockedBy: "rollout/not-known"},
		{name: "another pool fits the limit", rule: "rollout/*", action: "replace", change: []replacement{upgrade(web), upgrade(api)}, flag: "--require-approval=false"},
		{name: "another pool needs its approval", rule: "rollout/*", action: "replace", change: []replacement{upgrade(web), upgrade(api)}, flag: "--require-approval", blockedBy: "rollout/not-allowed"},
	} {
		for layout, files := range map[string]edits{"one management cluster": oneCluster, "two management clusters": twoClusters} {
			t.Run(tc.name+" with "+layout, func(t *testing.T) {
				enterHistory(t, files.and(permitting(tc.rule, "web", tc.action)))
				applyReplacements(t, tc.change...)
				got := program.Run(t, "check", "--base-ref", "HEAD", "--max-machines", "5", tc.flag)
				assert.Equal(t, tc.blockedBy != "", got.Code != 0, got)
				assert.Contains(t, got.Stdout, tc.blockedBy)
			})
		}
	}
}

func TestAPermissionMustCoverEachDefinitionOfAPool(t *testing.T) {
	const first, second = "pools/a.yaml", "pools/b.yaml"
	for kind, pool := range map[string]struct{ manifest, others, old, upgraded string }{
		"MachineDeployment": {hookPool, hookTemplate, "v1.32.4", "v1.32.9"},
		"NodePool":          {orchardPool, orchardCluster, "cores: 4", "cores: 8"},
	} {
		rolled, emptied := textedit.All(pool.manifest, pool.old, pool.upgraded), textedit.All(pool.manifest, "replicas: 3", "replicas: 0")
		for name, change := range map[string]edits{"the first rolls": {first: rolled, second: emptied}, "the second rolls": {first: emptied, second: rolled}} {
			for _, action := range []string{"replace", "scale-down"} {
				t.Run(kind+", "+name+", with "+action, func(t *testing.T) {
					enterHistory(t, edits{first: pool.manifest, second: pool.manifest, "pools/others.yaml": pool.others}.and(permitting("rollout/*", "'*'", action)))
					change.write(t)
					assert.Contains(t, gateSince(t, "HEAD", 1), "rollout/not-")
				})
			}
		}
	}
}

// No Flux or Argo CD object shows whether the removed Cluster is pruned, so the verdict tells only of the rollout.
func TestAPermissionToRollDoesNotCoverAPossibleDeletion(t *testing.T) {
	const cluster = "{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: shop, namespace: prod}, spec: {paused: false}}\n"
	const ofCluster = "- {rule: rollout/*, object: {kind: Cluster}, actions: [delete], reason: agreed}\n"
	for actions, code := range map[string]int{"replace": 1, "replace, delete": 0} {
		t.Run(actions, func(t *testing.T) {
			enterHistory(t, edits{
				"pools/web.yaml": hookPool, "pools/template.yaml": hookTemplate, "pools/cluster.yaml": cluster,
				".rollout-pin.yaml": "ignore:\n" + ofCluster + "- {rule: rollout/*, object: {name: web}, actions: [" + actions + "], reason: agreed}\n",
			})
			edits{"pools/web.yaml": textedit.All(hookPool, "v1.32.4", "v1.32.9"), "pools/cluster.yaml": ""}.write(t)
			gateSince(t, "HEAD", code)
		})
	}
}

func TestAPermissionToRollDoesNotCoverAPoolThatLeavesAnUnknownTopology(t *testing.T) {
	const file, spare = "clusters/lab.yaml", "      - {class: worker, name: spare, replicas: 8}\n"
	before := pacedTopology("image", "", "") + spare
	for name, unknown := range map[string]string{
		"a missing class":         textedit.All(before, "classRef: {name: std}", "classRef: {name: next}"),
		"a version without value": textedit.All(before, "v1.33.2", "${VERSION}"),
	} {
		for _, tc := range []struct {
			name, actions, after string
			code                 int
		}{
			{name: "the pool stays", actions: "replace", after: unknown},
			{name: "the pool goes", actions: "replace", after: textedit.All(unknown, spare, ""), code: 1},
			{name: "the pool may go", actions: "replace, delete", after: textedit.All(unknown, spare, "")},
		} {
			t.Run(name+", and "+tc.name, func(t *testing.T) {
				enterHistory(t, edits{file: before}.and(permitting("rollout/*", "lab", tc.actions)))
				edits{file: tc.after}.write(t)
				gateSince(t, "HEAD", tc.code)
			})
		}
	}
}

func TestAnApprovalOfAnUnknownTopologyDoesNotCoverALaterRemoval(t *testing.T) {
	const file, spare = "clusters/lab.yaml", "      - {class: worker, name: spare, replicas: 8}\n"
	before := pacedTopology("image", "", "") + spare
	unknown := textedit.All(before, "classRef: {name: std}", "classRef: {name: next}")
	enterHistory(t, edits{file: before})
	edits{file: unknown}.write(t)
	approveWorkTree(t)

	edits{file: textedit.All(unknown, spare, "")}.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1), "deletes 8 machines")
}

func TestAPermissionSelectsARemovedPoolByItsOwnLabels(t *testing.T) {
	const settings = "ignore: [{rule: 'rollout/*', object: {labels: {life: short}}, actions: [delete], reason: agreed}]\n"
	for kind, pool := range map[string]struct{ manifest, cluster string }{
		"MachineDeployment": {meadowPool, meadowCluster},
		"NodePool":          {orchardPool, orchardCluster},
	} {
		for life, code := range map[string]int{"short": 0, "long": 1} {
			t.Run(kind+" with a "+life+" life", func(t *testing.T) {
				labelled := textedit.First(pool.manifest, "namespace: farm}", "namespace: farm, labels: {life: "+life+"}}")
				enterHistory(t, prunedFolder.and(edits{"pools/apps.yaml": labelled, "pools/cluster.yaml": pool.cluster, ".rollout-pin.yaml": settings}))
				edits{"pools/apps.yaml": ""}.write(t)
				gateSince(t, "HEAD", code)
			})
		}
	}
}

func TestAJobAsksToApproveOnlyThePoolsWithoutPermission(t *testing.T) {
	const webMayShrink = `--ignore={"rule":"rollout/*","object":{"name":"web"},"actions":["scale-down"],"reason":"agreed"}`
	emptied := func(pool string) string { return textedit.All(pool, "replicas: 3", "replicas: 0") }
	api := textedit.First(hookPool, "{name: web,", "{name: api,")

	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			run := func(manifests ...string) program.Result {
				scene := newHookScene(t, append(manifests, emptied(hookPool), emptied(api))...)
				scene.cluster.Add(t, api)
				return scene.run(t, tool, "pools", "--require-approval", webMayShrink)
			}
			blocked := run()
			require.Equal(t, program.ExitFindings, blocked.Code, blocked)
			assert.NotContains(t, blocked.Stdout, "MachineDeployment/prod/web@")

			approved := run(approvalAskedFor(t, blocked.Stdout))
			assert.Zero(t, approved.Code, approved)
		})
	}
}
