package gitops

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// folderMove is a commit that moves a Cluster and its pool into a subfolder, adds a machine, and updates the path of
// their Application. Argo CD gets the commit while the Application still has the old path.
type folderMove struct {
	name string
	// automated and sourceOptions are added to these sections of the Application.
	automated, sourceOptions string
	// wantCondition is the type of the condition with which Argo CD declines to sync, or "" if it deletes the pool.
	wantCondition string
	wantVerdict   string
}

var folderMoves = []folderMove{
	{name: "empty-sync-allowed", automated: ", allowEmpty: true", wantVerdict: "unknown"},
	{name: "empty-sync-skipped", wantCondition: "SyncError", wantVerdict: "no"},
	{
		name:      "empty-without-kustomization",
		automated: ", allowEmpty: true", sourceOptions: ", kustomize: {namespace: clusters}",
		wantCondition: "ComparisonError", wantVerdict: "no",
	},
}

// TestArgoCDEmptiedFolder compares the verdict on a move with what Argo CD does with the folder that it empties.
func TestArgoCDEmptiedFolder(t *testing.T) {
	p, _ := startArgoCD(t)
	for _, c := range folderMoves {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.test(t, argoCD{newRepo(t, p), c.name})
		})
	}
}

func (c folderMove) test(t *testing.T, a argoCD) {
	source := func(fields string) string {
		return `source: {repoURL: "file://` + a.dir + `", targetRevision: main, ` + fields + "}"
	}
	commitIn := func(folder, replicas string) string {
		child := argoApplication(a.name, source("path: "+folder+c.sourceOptions))
		a.write(t, "apps/child.yaml", strings.Replace(child, "prune: true", "prune: true"+c.automated, 1))
		a.write(t, folder+"/kustomization.yaml", "resources: [cluster.yaml, pool.yaml]")
		a.write(t, folder+"/cluster.yaml", cluster("of-"+a.name))
		a.write(t, folder+"/pool.yaml", inCluster("of-"+a.name, pool(a.name, approvedVersion, replicas)))
		return a.commit(t)
	}
	// The parent is not applied, so the Application keeps its old path.
	a.write(t, "apps/parent.yaml", argoApplication("parent", source("path: apps")))
	first := commitIn("clusters", "1")
	a.shell(t, "kubectl apply -f apps/child.yaml")
	require.True(t, a.await(t, first))
	a.awaitOwner(t, a.name)
	original := a.poolIdentity(t, a.name)

	a.shell(t, "rm clusters/*.yaml")
	commitIn("clusters/moved", "2")
	a.refresh(t)

	if c.wantCondition == "" {
		eventually(t, "the deletion", func() bool { return a.poolIdentity(t, a.name) != original })
	} else {
		eventually(t, "Argo CD to decline the sync", func() bool {
			return slices.ContainsFunc(a.status(t).Conditions, func(found condition) bool { return found.Type == c.wantCondition })
		})
		assert.Equal(t, original, a.poolIdentity(t, a.name))
	}
	verdicts := (&flux{repo: a.repo}).verdicts(t, "check -f apps --base-ref HEAD^")
	assert.Equal(t, c.wantVerdict, cmp.Or(verdicts[namespace+"/"+a.name], "no"))
}
