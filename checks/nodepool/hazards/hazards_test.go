package hazards

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// hazardCase is one input of a rule and what the rule says about it.
type hazardCase struct {
	name     string
	manifest string
	// edits are pairs of text to replace in the manifest.
	edits []string
	// assume holds KEY=VALUE separated by spaces.
	assume     string
	generation nodepool.Generation
	payloads   bool
	// want lists "severity subject" of findings and "skip id" of missing
	// evidence, in report order.
	want []string
}

// testRule runs the cases of one rule.
func testRule(t *testing.T, rule model.Rule[*nodepool.Pool], cases []hazardCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			p := c.pool(t)
			var got []string
			for _, f := range p.Findings {
				if f.Rule != rule.ID {
					continue
				}
				got = append(got, strings.TrimSpace(string(f.Severity)+" "+f.Subject))
				assert.Equal(t, p.Object.Ref(), f.Object, "findings are about the pool")
				assert.NotZero(t, f.Line, "findings about files have a position")
				assert.NotContains(t, f.Message, "\n")
			}
			for _, n := range p.NotEvaluated {
				if slices.Contains(n.Rules, rule.ID) {
					got = append(got, "skip "+n.ID)
					assert.NotEmpty(t, n.Because)
					assert.NotEmpty(t, n.How)
				}
			}
			assert.Equal(t, c.want, got)
		})
	}
}

// pool explains the only pool of the case's manifest.
func (c hazardCase) pool(t *testing.T) *nodepool.Pool {
	t.Helper()
	params := nodepool.Parameters{Now: time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC), Generation: c.generation, Payloads: c.payloads}
	for _, text := range strings.Fields(c.assume) {
		a, err := nodepool.ParseAssumption(text)
		require.NoError(t, err)
		params.Assume = append(params.Assume, a)
	}
	for i := 0; i+1 < len(c.edits); i += 2 {
		require.Contains(t, c.manifest, c.edits[i], "the edit must hit something")
	}
	fleet := nodepool.NewFleet(manifestSnapshot(t, strings.NewReplacer(c.edits...).Replace(c.manifest)), params).Pools()
	require.Len(t, fleet, 1)
	Explain(fleet[0])
	return fleet[0]
}

// finding returns the first finding of a rule, which must have one.
func (c hazardCase) finding(t *testing.T, rule string) model.Finding {
	t.Helper()
	findings := c.pool(t).Findings
	i := slices.IndexFunc(findings, func(f model.Finding) bool { return f.Rule == rule })
	require.NotEqual(t, -1, i, "no finding of %s", rule)
	return findings[i]
}

func manifestSnapshot(t testing.TB, text string) *model.Snapshot {
	t.Helper()
	s, err := manifests.Read(text)
	require.NoError(t, err)
	return s
}

// noMachines proves that the pool has no machine.
const noMachines = machineList + "- metadata: {name: other, namespace: clusters-demo}\n---\n"

// The hashes of a pool whose user changed the configuration, and of one whose
// management content drifted.
const (
	editAssumed  = "hash=8d3fc104 rolloutHash=d9e31f2f rolloutHashWithoutVersion=35c29f14 version=4.18.5"
	driftAssumed = "hash=1319b33c rolloutHash=9db67280 rolloutHashWithoutVersion=38c2a3cd version=4.18.5"
	sameAssumed  = "hash=c3481e6f rolloutHash=9db67280 rolloutHashWithoutVersion=38c2a3cd version=4.18.5"
)

// Edits that many cases share.
var (
	deployedB = []string{"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-8d3fc104"}
	rolling   = []string{"upToDateReplicas: 2", "upToDateReplicas: 1", "replicas: 2, availableReplicas: 2", "replicas: 3, availableReplicas: 2"}
	pausedNow = []string{"  clusterName: demo", "  clusterName: demo\n  pausedUntil: \"true\""}
	deleted   = []string{"  generation: 4\n", "  generation: 4\n" + deletionLine}
	inPlace   = []string{"kind: MachineDeployment", "kind: MachineSet", "  platform: {type: Azure}", "  platform: {type: Azure}\n  management: {upgradeType: InPlace}"}
	drift     = []string{"ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"}
)

func addCondition(typ, status, reason, message string) []string {
	return []string{"  conditions:\n", "  conditions:\n" + conditionItem(typ, status, reason, message)}
}

func TestSettledPoolHasNoFindings(t *testing.T) {
	p := hazardCase{manifest: sampleCluster + samplePool + sampleWorkload + noMachines + sampleSecrets}.pool(t)
	assert.Equal(t, nodepool.Steady, p.State)
	assert.Empty(t, p.Findings)
	assert.Empty(t, p.NotEvaluated, "nothing is missing either")
}

func TestEveryHazardIsListedOnce(t *testing.T) {
	seen := map[string]bool{}
	for _, r := range Rules() {
		assert.False(t, seen[r.ID], r.ID)
		seen[r.ID] = true
		assert.True(t, strings.HasPrefix(r.ID, "nodepool/"), r.ID)
	}
	assert.Len(t, seen, 44)
}

// A rule that panics becomes an internal error; the inputs of the conformance
// cases hold pools in all states, with all kinds of evidence missing.
func TestHazardsNeverFailInside(t *testing.T) {
	for _, file := range casetest.NodePoolDumps(t) {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		s, err := manifests.Read(string(text))
		if err != nil || strings.Contains(file, "alias-bomb") {
			continue // of cases about files that cannot be read
		}
		for _, g := range []nodepool.Generation{"", nodepool.GenerationA, nodepool.GenerationC} {
			for _, p := range nodepool.NewFleet(s, nodepool.Parameters{Now: time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC), Generation: g, Payloads: true}).Pools() {
				Explain(p)
				for _, n := range p.NotEvaluated {
					require.NotEqual(t, model.InternalError, n.ID, "%s: %s", file, n.Because)
				}
			}
		}
	}
}

// findingOf shortens signatures of predicates.
type findingOf = model.Finding

func TestAssumedFindingsSaySo(t *testing.T) {
	p := hazardCase{manifest: sampleSettled + secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z"), assume: "workers:hash=c3481e6f"}.pool(t)
	i := slices.IndexFunc(p.Findings, func(f findingOf) bool { return f.Rule == orphanSecret.ID })
	require.GreaterOrEqual(t, i, 0)
	assert.True(t, p.Findings[i].Assumed)
	assert.Contains(t, p.Findings[i].Message, "--assume")
}
