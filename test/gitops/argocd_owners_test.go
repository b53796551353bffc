package gitops

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// removal is a commit to an Application that has a Cluster in cluster.yaml, and its pool NAME in pool.yaml.
type removal struct {
	name string
	// prepare edits the first commit, and edit makes the second one. Both run in the Application's folder.
	prepare, edit string
	// unowned is true if the pool's Cluster never exists.
	unowned bool
	// wantDeleted is what Argo CD does to the pool, and wantVerdict what `check` says from git.
	wantDeleted bool
	wantVerdict string
}

const (
	clusterAppliedByHand = "kubectl apply -n clusters -f cluster.yaml; rm cluster.yaml"
	removeApplication    = "rm ../apps/child.yaml"
	addLabel             = "sed -i 's/{labels: {/&team: blue, /' pool.yaml"
	// markHealthy lets a sync end, which waits for the health of its hooks.
	markHealthy = "sed -i '/^kind: MachineDeployment/a status: {phase: Running}' pool.yaml"
)

func annotatePool(annotation string) string {
	return `sed -i '0,/^metadata:/s||metadata:\n  annotations: {` + annotation + `}|' pool.yaml`
}

var removals = []removal{
	{name: "pool", edit: "rm pool.yaml", wantVerdict: "unknown"},
	{name: "renamed-pool", edit: "sed -i 's/^  name: NAME$/&-2/; s/name: NAME}/name: NAME-2}/' pool.yaml", wantVerdict: "unknown"},
	{name: "pool-of-external-cluster", prepare: clusterAppliedByHand, edit: "rm pool.yaml", wantVerdict: "unknown"},
	{name: "pool-without-owner", unowned: true, prepare: "rm cluster.yaml", edit: "rm pool.yaml", wantDeleted: true, wantVerdict: "unknown"},
	{name: "pool-and-cluster", edit: "rm pool.yaml cluster.yaml", wantDeleted: true, wantVerdict: "deleted"},
	{
		name:    "protected-pool-and-cluster",
		prepare: annotatePool("argocd.argoproj.io/sync-options: Prune=false"), edit: "rm pool.yaml cluster.yaml",
		wantDeleted: true, wantVerdict: "deleted",
	},
	{name: "application-with-cluster", edit: removeApplication, wantDeleted: true, wantVerdict: "deleted"},
	{name: "application-without-cluster", prepare: clusterAppliedByHand, edit: removeApplication, wantVerdict: "unknown"},
	{
		name:    "forced-replacement",
		prepare: annotatePool(`argocd.argoproj.io/sync-options: "Force=true,Replace=true"`), edit: addLabel,
		wantDeleted: true, wantVerdict: "deleted",
	},
	{
		name:    "hook",
		prepare: annotatePool("argocd.argoproj.io/hook: Sync") + "; " + markHealthy, edit: addLabel,
		wantDeleted: true, wantVerdict: "deleted",
	},
}

// TestArgoCDOwners compares the verdict on a removed pool with what Argo CD does to a pool that has an owner.
func TestArgoCDOwners(t *testing.T) {
	p, _ := startArgoCD(t)
	for _, c := range removals {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.test(t, argoCD{newRepo(t, p), c.name})
		})
	}
}

func (c removal) test(t *testing.T, a argoCD) {
	source := func(path string) string {
		return `source: {repoURL: "file://` + a.dir + `", targetRevision: main, path: ` + path + "}"
	}
	// Each commit also edits a ConfigMap, so Argo CD syncs even if it sees nothing to prune.
	commit := func(script, note string) string {
		a.shell(t, "cd clusters; "+strings.ReplaceAll(script, "NAME", a.name))
		a.writeNote(t, a.name, note)
		return a.commit(t)
	}
	// The parent is not applied. It tells `check` that a removed Application is pruned, and the test deletes it.
	a.write(t, "apps/parent.yaml", argoApplication("parent", source("apps")))
	a.write(t, "apps/child.yaml", strings.Replace(argoApplication(a.name, source("clusters")),
		"namespace: argocd", "namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]", 1))
	a.write(t, "clusters/cluster.yaml", cluster("of-"+a.name))
	a.write(t, "clusters/pool.yaml", inCluster("of-"+a.name, pool(a.name, approvedVersion, "1")))
	first := commit(c.prepare, "first")
	a.shell(t, "kubectl apply -f apps/child.yaml")
	require.True(t, a.await(t, first))
	if !c.unowned {
		a.awaitOwner(t, a.name)
	}
	original := a.poolIdentity(t, a.name)

	second := commit(c.edit, "second")
	if c.edit == removeApplication {
		a.shell(t, "kubectl delete application "+a.name)
	} else {
		a.refresh(t)
		require.True(t, a.await(t, second))
	}

	if c.wantDeleted {
		eventually(t, "the deletion", func() bool { return a.poolIdentity(t, a.name) != original })
	} else {
		letCacheCatchUp()
		assert.Equal(t, original, a.poolIdentity(t, a.name))
	}
	verdicts := (&flux{repo: a.repo}).verdicts(t, "check -f apps --base-ref HEAD^")
	assert.Equal(t, c.wantVerdict, cmp.Or(verdicts[namespace+"/"+a.name], "no"))
	assert.Contains(t, a.check(t, 1, "-f apps --base-ref HEAD^ --require-approval").deletedPools(), namespace+"/"+a.name+" (1)")
}

// poolIdentity changes as soon as a pool is deleted, even if a finalizer holds it or it is created again.
func (p *plane) poolIdentity(t *testing.T, name string) string {
	t.Helper()
	return p.run(t, "", p.kubectl, "get", "machinedeployment", name, "-n", namespace, "--ignore-not-found", "-o", "jsonpath={.metadata.uid} {.metadata.deletionTimestamp}")
}

// awaitOwner waits until a pool has its owner, and Argo CD has seen that.
func (p *plane) awaitOwner(t *testing.T, name string) {
	t.Helper()
	p.run(t, "", p.kubectl, "wait", "machinedeployment", name, "-n", namespace, "--timeout=5m", "--for=jsonpath={.metadata.ownerReferences[0].kind}=Cluster")
	letCacheCatchUp()
}
