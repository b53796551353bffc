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

// The verdict of each pool tells only of the permitted action.
func TestAPermissionCoversNoFurtherHarm(t *testing.T) {
	const first, second = "pools/a.yaml", "pools/b.yaml"
	upgraded, emptied := textedit.All(hookPool, "v1.32.4", "v1.32.9"), textedit.All(hookPool, "replicas: 3", "replicas: 0")
	twice := edits{first: hookPool, second: hookPool, "pools/template.yaml": hookTemplate}
	for _, tc := range []struct {
		name, actions string
		files, change edits
	}{
		{name: "the second definition shrinks", actions: "replace", files: twice, change: edits{first: upgraded, second: emptied}},
		{name: "the first definition shrinks", actions: "replace", files: twice, change: edits{first: emptied, second: upgraded}},
		{name: "the second definition rolls", actions: "scale-down", files: twice, change: edits{first: emptied, second: upgraded}},
		{name: "the first definition rolls", actions: "scale-down", files: twice, change: edits{first: upgraded, second: emptied}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			enterHistory(t, prunedFolder.and(tc.files).and(permitting("rollout/*", "web", tc.actions)))
			tc.change.write(t)
			assert.Regexp(t, "error +rollout/not-", gateSince(t, "HEAD", 1))
		})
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
