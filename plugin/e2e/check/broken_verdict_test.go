package check

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// agentBesideChart is a kustomization with a local manifest and a remote chart.
func agentBesideChart(version string) edits {
	return edits{
		"agent/account.yaml": account,
		"agent/kustomization.yaml": listing("account.yaml") +
			"helmCharts:\n- {name: agent, repo: 'https://charts.example.com', version: " + version + ", releaseName: agent}\n",
	}
}

func TestTheVerdictOfABrokenBuildLeadsToTheRepair(t *testing.T) {
	const url = "https://git.example.com/team/fleet.git"
	withSource := fluxFleet.and(edits{
		"hub/flux-system/kustomization.yaml": listing("sync.yaml", "source.yaml"),
		"hub/flux-system/source.yaml": "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n" +
			"metadata: {name: flux-system, namespace: flux-system}\nspec: {url: '" + url + "', ref: {branch: main}}\n",
	})
	tenants := func(path string) edits {
		return edits{
			"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "tenants.yaml"),
			"hub/tenants.yaml":       fluxUnit("tenants", path, ""),
			"tenants/account.yaml":   account,
		}
	}
	for _, tc := range []struct {
		name                 string
		base, change, repair edits
		verdict, firstStep   string
		codeAfterRepair      int
	}{
		{
			name: "a new Kustomization has a wrong path", change: tenants("./tenant"), repair: tenants("./tenants"),
			verdict:   "Verdict: does not build: Kustomization flux-system/tenants: its path ./tenant does not exist ",
			firstStep: "For Kustomization flux-system/tenants: correct the path",
		},
		{
			name: "a pool rolls too", change: tenants("./tenant").and(raised), repair: tenants("./tenants"), codeAfterRepair: 1,
			verdict:   "Verdict: does not build and needs an approval: Kustomization flux-system/tenants: its path ./tenant does not exist; " + poolRolls,
			firstStep: "For Kustomization flux-system/tenants: correct the path",
		},
		{
			name:   "it was broken before",
			base:   edits{"pools/kustomization.yaml": listing("pool.yaml", "account.yaml"), "pools/account.yaml": invalidYAML},
			change: edits{"pools/account.yaml": invalidYAML + "data: {}\n"}, repair: edits{"pools/account.yaml": account},
			verdict:   "Verdict: does not build: Kustomization flux-system/pools: not valid YAML",
			firstStep: "For Kustomization flux-system/pools: repair the file",
		},
		{
			name: "a file beside a remote chart is not valid YAML", base: agentBesideChart("1.0.0"),
			change: edits{"agent/account.yaml": invalidYAML}, repair: edits{"agent/account.yaml": account + "automountServiceAccountToken: false\n"},
			verdict:   "Verdict: does not build: Kustomize agent: not valid YAML",
			firstStep: "For Kustomize agent: repair the file",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			enterHistory(t, withSource, tc.base)
			runGit(t, "remote", "add", "origin", url)
			tc.change.write(t)
			report := gateBothWays(t, 1, tc.verdict)
			assert.Contains(t, report, " Next "+tc.firstStep)
			assert.Regexp(t, `Only if you mean to merge it without the repair, .* kubectl rollout-pin approve`, report)

			tc.repair.write(t)
			assert.NotContains(t, gateBothWays(t, tc.codeAfterRepair, "Verdict: "), "does not build")
		})
	}
}
