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

// spareBelowRoot has a kustomization that repeats a Flux Kustomization of the root above it. No Flux object applies either.
var spareBelowRoot = edits{
	"mgmt/north/kustomization.yaml":               listing("clusters/sync.yaml", "account.yaml"),
	"mgmt/north/account.yaml":                     account,
	"mgmt/north/clusters/kustomization.yaml":      listing("sync.yaml"),
	"mgmt/north/clusters/sync.yaml":               shopSync(""),
	"mgmt/north/clusters/shop/kustomization.yaml": listing("pool.yaml"),
	"mgmt/west/kustomization.yaml":                listing("sync.yaml"), // Its namesake makes mgmt/north a management cluster.
	"mgmt/west/sync.yaml":                         fluxUnit("shop", "./accounts", ""),
	"accounts/account.yaml":                       account,
	shopPool:                                      poolAt("v1.32.0"),
}

const (
	shopPool  = "mgmt/north/clusters/shop/pool.yaml"
	northRoot = "mgmt/north/kustomization.yaml"
	spareList = "mgmt/north/clusters/kustomization.yaml"
)

func shopSync(more string) string { return fluxUnit("shop", "./mgmt/north/clusters/shop", more) }

func TestASpareKustomizationIsNoManagementCluster(t *testing.T) {
	const (
		countedTwice = "rolls 6 machines in 2 pools"
		setsVersion  = "patches:\n- target: {kind: Kustomization, name: shop}\n  patch: |\n" +
			`    [{"op": "add", "path": "/spec/patches", "value": [{"target": {"kind": "MachineDeployment"},` +
			` "patch": "[{\"op\": \"replace\", \"path\": \"/spec/template/spec/version\", \"value\": \"v1.32.0\"}]"}]}]` + "\n"
		substitutes = "  postBuild: {substitute: {ZONE: eu-1a}}\n"
	)
	zonedPool := func(version string) string { return strings.TrimSuffix(poolAt(version), "a\n") + "${ZONE}\n" }
	withVariable := edits{spareList: listing("shop"), "mgmt/north/clusters/sync.yaml": shopSync(substitutes), shopPool: zonedPool("v1.32.0")}
	shopIsRaised, zonedIsRaised := edits{shopPool: poolAt("v1.32.5")}, edits{shopPool: zonedPool("v1.32.5")}

	for _, tc := range []struct {
		name         string
		base, change edits
		code         int
		verdict      string
	}{
		{name: "it repeats a Flux object of the root", change: shopIsRaised, code: 1, verdict: poolRolls},
		{
			name:   "Flux applies the root",
			base:   edits{northRoot: listing("clusters/sync.yaml", "self.yaml"), "mgmt/north/self.yaml": fluxUnit("flux-system", "./mgmt/north", "")},
			change: shopIsRaised, code: 1, verdict: poolRolls,
		},
		{name: "it lists a folder with variables", base: withVariable, change: zonedIsRaised, code: 1, verdict: poolRolls},
		{name: "it is removed", change: edits{spareList: ""}, verdict: nothingRolls},

		{
			name:   "a sibling cluster borrows its file",
			base:   edits{northRoot: listing("account.yaml"), "mgmt/south/kustomization.yaml": listing("../north/clusters/sync.yaml")},
			change: shopIsRaised, code: 1, verdict: countedTwice,
		},
		{
			name: "the Flux object of a sibling cluster applies its subfolder",
			base: edits{
				northRoot: "", spareList: listing("flux"), "mgmt/north/clusters/sync.yaml": "",
				"mgmt/north/clusters/flux/kustomization.yaml": listing("sync.yaml"),
				"mgmt/north/clusters/flux/sync.yaml":          shopSync(""),
				"mgmt/south/kustomization.yaml":               listing("borrow.yaml"),
				"mgmt/south/borrow.yaml":                      fluxUnit("borrowed", "./mgmt/north/clusters/flux", ""),
			},
			change: shopIsRaised, code: 1, verdict: countedTwice,
		},
		{name: "it sets a namespace", base: edits{spareList: listing("sync.yaml") + "namespace: standby\n"}, change: shopIsRaised, code: 1, verdict: "rolls "},
		{
			name: "the root patches the edit away", base: edits{northRoot: listing("clusters/sync.yaml") + setsVersion},
			change: shopIsRaised, code: 1, verdict: poolRolls,
		},
		{
			name: "the change gives it a patch", base: shopIsRaised,
			change: edits{spareList: listing("sync.yaml") + setsVersion}, code: 1, verdict: "rolls 3 machines",
		},
		{
			name:   "Flux patches the edit away beside a variable",
			base:   withVariable.and(edits{"mgmt/north/clusters/sync.yaml": shopSync(substitutes + patchedVersion)}),
			change: zonedIsRaised, code: 1, verdict: poolRolls,
		},
		{
			name:   "it sets a namespace beside a variable",
			base:   withVariable.and(edits{spareList: listing("shop") + "namespace: standby\n"}),
			change: zonedIsRaised, code: 1, verdict: countedTwice,
		},
		{
			name:   "it drops a Flux object, and the root above may be the spare one",
			base:   edits{northRoot: listing("clusters/sync.yaml", "clusters/other.yaml"), spareList: listing("sync.yaml", "other.yaml"), "mgmt/north/clusters/other.yaml": fluxUnit("other", "./other", ""), "other/account.yaml": account},
			change: edits{spareList: listing("other.yaml")}, code: 1, verdict: "delete",
		},
		{
			name:   "it has a further object beside the pools",
			base:   edits{spareList: listing("sync.yaml", "own.yaml"), "mgmt/north/clusters/own.yaml": strings.ReplaceAll(account, "viewer", "own")},
			change: shopIsRaised, code: 1, verdict: countedTwice,
		},
		{name: "the root drops the Flux object", change: edits{northRoot: listing("account.yaml")}, code: 1, verdict: "delete"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			enterHistory(t, spareBelowRoot.and(tc.base))
			tc.change.write(t)
			gateBothWays(t, tc.code, tc.verdict)
		})
	}
}

func TestAReleaseInASpareKustomizationNeedsOneApproval(t *testing.T) {
	const release = "mgmt/north/tools/dns/release.yaml"
	enterHistory(t, spareBelowRoot.and(edits{
		northRoot:                                 listing("clusters/sync.yaml", "tools/sync.yaml"),
		"mgmt/north/tools/sync.yaml":              fluxUnit("dns", "./mgmt/north/tools/dns", ""),
		"mgmt/north/tools/kustomization.yaml":     listing("dns", "account.yaml"),
		"mgmt/north/tools/account.yaml":           strings.ReplaceAll(account, "viewer", "forgotten"),
		"mgmt/north/tools/dns/kustomization.yaml": listing("release.yaml"),
		release: releaseOfRemoteChart("dns", ""),
	}))
	edits{release: withNextChart(releaseOfRemoteChart("dns", ""))}.write(t)
	assert.NotContains(t, gateBothWays(t, 1, "HelmRelease tools/dns could not be evaluated"), "2 findings")

	approved := program.Run(t, "approve", "-f", ".", "--base-ref", "HEAD", "HelmRelease/tools/dns", "--reason", "it is an add-on")
	require.Zero(t, approved.Code, approved.Stderr)
	files, err := filepath.Glob("rollout-approvals/*")
	require.NoError(t, err)
	assert.Len(t, files, 1)
	gateBothWays(t, 0, "approved")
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
