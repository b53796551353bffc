package check

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// listedSites has a kustomization that nothing applies, above two folders that Flux applies.
var listedSites = edits{
	"flux/sync.yaml":                 fluxUnit("north", "./sites/north", "") + "---\n" + fluxUnit("south", "./sites/south", ""),
	"sites/kustomization.yaml":       listing("north", "south"),
	"sites/north/kustomization.yaml": listing("pool.yaml"),
	"sites/north/pool.yaml":          poolAt("v1.32.0"),
	"sites/south/kustomization.yaml": listing("pool.yaml") + "namePrefix: eu-\n",
	"sites/south/pool.yaml":          poolAt("v1.32.0"),
}

var northIsRaised = edits{"sites/north/pool.yaml": poolAt("v1.32.5")}

func TestAKustomizationThatOnlyListsDeliveredFoldersIsLeftOut(t *testing.T) {
	const countedTwice = "rolls 6 machines in 2 pools"
	argoSite := func(name string) string {
		return textedit.First(argoApplication, "name: pools", "name: "+name, "path: pools", "path: sites/"+name)
	}
	for name, tc := range map[string]struct {
		base, change edits
		flags        []string
		code         int
		verdict      string
	}{
		"a pool rolls":             {change: northIsRaised, code: 1, verdict: poolRolls},
		"Argo CD delivers it":      {base: edits{"flux/sync.yaml": argoSite("north") + "---\n" + argoSite("south")}, change: northIsRaised, code: 1, verdict: poolRolls},
		"a pool is removed":        {change: edits{"sites/north/pool.yaml": account}, code: 1, verdict: poolGoes},
		"the listing is removed":   {change: edits{"sites/kustomization.yaml": ""}, verdict: nothingRolls},
		"the listing drops a site": {change: edits{"sites/kustomization.yaml": listing("north")}, verdict: nothingRolls},
		"only the listing is checked": {
			change: northIsRaised, flags: []string{"--ignore", "flux/**"}, code: 1, verdict: poolRolls,
		},
		"Flux patches a pool": {
			base:   edits{"flux/sync.yaml": fluxUnit("north", "./sites/north", "") + "---\n" + fluxUnit("south", "./sites/south", patchedVersion)},
			change: northIsRaised, code: 1, verdict: countedTwice,
		},
		"a folder elsewhere drops a site": {
			base:   edits{"standby/kustomization.yaml": listing("../sites/north", "../sites/south")},
			change: edits{"standby/kustomization.yaml": listing("../sites/south")}, code: 1, verdict: "may delete 3 machines in 1 pool",
		},
		"an overlay only shares a base with the delivered folder": {
			base: edits{
				"flux/sync.yaml":           fluxUnit("prod", "./prod", ""),
				"prod/kustomization.yaml":  listing("../sites/north") + "sortOptions: {order: fifo}\n",
				"spare/kustomization.yaml": listing("../sites/north") + "sortOptions: {order: fifo}\n",
				"sites/kustomization.yaml": "",
			},
			change: northIsRaised, code: 1, verdict: countedTwice,
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, listedSites.and(tc.base))
			tc.change.write(t)
			gateBothWays(t, tc.code, tc.verdict, tc.flags...)
		})
	}
}

func TestAListedPoolNeedsOneApproval(t *testing.T) {
	enterHistory(t, listedSites)
	northIsRaised.write(t)

	approved := program.Run(t, "approve", "-f", ".", "--base-ref", "HEAD", "--reason", "patch release")
	require.Zero(t, approved.Code, approved.Stderr)
	files, err := filepath.Glob("rollout-approvals/*")
	require.NoError(t, err)
	assert.Len(t, files, 1)
	gateBothWays(t, 0, poolRolls)
}

// Up to v0.16.0, a baseline could have the finding only under the folder of the listing.
func TestABaselineForAListingStillMatches(t *testing.T) {
	enterHistory(t, listedSites)
	northIsRaised.write(t)
	file := filepath.Join(t.TempDir(), "baseline.yaml")
	program.Run(t, "check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "--write-baseline", file)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(text), "folder: flux")

	for folder, code := range map[string]int{"sites": 0, "elsewhere": 1} {
		require.NoError(t, os.WriteFile(file, []byte(strings.ReplaceAll(string(text), "folder: flux", "folder: "+folder)), 0o600))
		gateBothWays(t, code, poolRolls, "--baseline", file)
	}
}
