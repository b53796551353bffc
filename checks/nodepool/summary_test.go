package nodepool_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// What a report leads with holds in every remaining state, and for what the simulated operator really does.
func TestSummaryHoldsInEveryState(t *testing.T) {
	seen := map[secretstate.Outcome]bool{}
	nodepool.WithLessEvidence(t, func(t *testing.T, full, less *nodepool.Pool, what string) {
		t.Helper()
		summary := secretstate.Of(less)
		seen[summary.Outcome] = true
		what = summary.String() + "\n" + what

		require.True(t, payloadHolds(summary, full.Explanation), "really %s: %s", full.State, what)
		if summary.Outcome == secretstate.Created {
			require.NotEqual(t, secretstate.Kept, secretstate.Of(full).Outcome, what)
		}
		for _, v := range full.Verdicts {
			if v.Role == nodepool.TokenSecret && slices.Contains(summary.Expiring, v.Hash) {
				require.NotContains(t, []nodepool.Fate{nodepool.Kept, nodepool.Created}, v.Fate, what)
			}
		}

		if summary.Outcome != secretstate.Unknown || len(summary.Expiring) > 0 {
			for _, world := range nodepool.Worlds(less) {
				require.True(t, payloadHolds(summary, world), "in %s: %s", world.State, what)
				require.True(t, fatesHold(summary, world), "in %s: %s", world.State, what)
			}
		}

		// A marked state promises that the real one maintains the same payload.
		if summary.Alike && less.EffectiveHash != "" && full.EffectiveHash != "" {
			require.Equal(t, full.EffectiveHash, less.EffectiveHash, what)
		}

		for _, missing := range less.NotEvaluated {
			require.NotContains(t, missing.How, "HASH", "nobody can look up a hash")
		}
	})

	for _, outcome := range []secretstate.Outcome{secretstate.Unknown, secretstate.Kept, secretstate.Created, secretstate.KeptForNow, secretstate.Requested} {
		assert.True(t, seen[outcome], "no pool has outcome %d", outcome)
	}
}

// payloadHolds reports whether the summary leads with the effective payload, or is hedged.
func payloadHolds(s secretstate.Summary, world nodepool.Explanation) bool {
	replaces := slices.Contains([]nodepool.State{nodepool.NewRollout, nodepool.SupersededRollout, nodepool.WillRoll}, world.State)
	hedged := s.Outcome == secretstate.KeptForNow && strings.Contains(s.String(), " for now")
	switch {
	case s.Outcome == secretstate.Unknown:
		return true
	case s.Payload == "":
		return replaces || slices.Contains([]nodepool.State{nodepool.Rolling, nodepool.Settled, nodepool.Steady}, world.State)
	case s.Payload == world.EffectiveHash:
		return true
	case world.State == nodepool.CompletedDrift:
		return hedged || strings.Contains(s.String(), "not refreshed")
	}
	return replaces && hedged
}

func fatesHold(s secretstate.Summary, world nodepool.Explanation) bool {
	superseded := s.Outcome == secretstate.KeptForNow && world.State == nodepool.WillRoll
	saysKept := strings.HasPrefix(s.String(), "kept for") && !superseded

	for _, v := range world.Verdicts {
		want := v.Fate
		switch {
		case saysKept && v.Hash == s.Payload:
			want = nodepool.Kept
		case v.Role == nodepool.TokenSecret && slices.Contains(s.Expiring, v.Hash):
			want = nodepool.Expiring
		}
		if v.Fate != want {
			return false
		}
	}
	return true
}

func TestSummaryOfARollout(t *testing.T) {
	data, err := os.ReadFile("../../testdata/cases/explain-nodepool/np-secrets-from-kubectl-get-a/input.yaml")
	require.NoError(t, err)

	withSecret := func(name string) []string {
		return []string{"items:\n", "items:\n- {apiVersion: v1, kind: Secret, metadata: {name: " + name + ", namespace: clusters-orchard, resourceVersion: '1', " +
			"creationTimestamp: '2026-12-01T10:03:00Z', annotations: {hypershift.openshift.io/nodePool: clusters/plums}}}\n"}
	}
	generationA := []string{"RolloutConfig", "Other", "ConfigUpdatePending", "Other"}
	noRequest := []string{
		"UpdatingVersion", "Other", "InProgressRolloutConfig", "Other", "TargetRolloutConfig", "Other",
		"UpdatingConfig\n    status: 'True'", "UpdatingConfig\n    status: 'False'",
	}

	const (
		certain  = "kept for payload d19f3a58; 6e02b7c4 expires (NewRollout or ContinuedRollout) [NewRollout ContinuedRollout]"
		selected = "kept for payload d19f3a58 for now; 6e02b7c4 expires (possibly NewRollout) [NewRollout ContinuedRollout SupersededRollout]"
	)
	for name, c := range map[string]struct {
		edits      []string
		want, hint string
	}{
		"a SecretList":            {edits: []string{"kind: List", "kind: SecretList"}, want: certain},
		"a List of the namespace": {edits: withSecret("etcd-client-tls"), want: certain},
		"selected Secrets":        {want: selected, hint: "all Secrets"},
		"with the pull secret":    {edits: withSecret("pull-secret"), want: selected},
		"with a newer token": {
			edits: withSecret("token-plums-0000aaaa"),
			want:  "kept or created for the requested payload; 6e02b7c4 expires (SupersededRollout)",
		},
		"an abandoned token beside unrelated Secrets": {
			edits: append(withSecret("etcd-client-tls"), "name: token-plums-d19f3a58", "name: token-plums-0000aaaa"),
			want:  selected,
		},
		"an upgrade without UpdatingVersion": {
			edits: append([]string{"4.22.4-multi", "4.22.5-multi", "dataSecretName: user-data-plums-d19f3a58", "dataSecretName: user-data-plums-6e02b7c4"}, noRequest...),
			want:  "kept or created for the requested payload; 6e02b7c4 expires (NewRollout)",
		},
		"drift without UpdatingVersion": {
			edits: append([]string{"Pending\n    status: 'False'", "Pending\n    status: 'True'"}, noRequest...),
			want:  "[ManagementDrift",
			hint:  "newer objects",
		},
		"generation A, selected Secrets": {
			edits: generationA,
			want:  "kept for payload d19f3a58 for now; 6e02b7c4 expires (possibly Rolling) [Rolling WillRoll]",
		},
		"generation A, the namespace": {
			edits: slices.Concat(generationA, withSecret("etcd-client-tls")),
			want:  "kept for payload d19f3a58; 6e02b7c4 expires (Rolling)",
		},
		"no MachineDeployment": {edits: []string{"kind: MachineDeployment", "kind: Other"}, want: "6e02b7c4 expires; the rest is unknown (possibly NewRollout) [NewRollout", hint: "the MachineDeployment"},
		"no condition":         {edits: []string{"UpdatingConfig", "Other"}, want: " for now", hint: "the condition UpdatingConfig"},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := manifests.Read(textedit.All(string(data), c.edits...))
			require.NoError(t, err)
			p := nodepool.NewFleet(s, nodepool.Parameters{Now: time.Date(2026, 12, 1, 10, 4, 0, 0, time.UTC)}).Pools()[0]
			p.Explain()

			// The brackets have the possible states, which the summary's own text must not list.
			summary := secretstate.Of(p)
			assert.Contains(t, fmt.Sprintf("%s %v", summary, summary.States), c.want)
			if c.hint != "" {
				assert.Contains(t, p.Decider.Fact, c.hint)
			}
		})
	}
}

func TestRolloutShowsWithoutConditionsOrCounters(t *testing.T) {
	data, err := os.ReadFile("../../testdata/cases/explain-nodepool/np-secrets-from-kubectl-get-a/input.yaml")
	require.NoError(t, err)

	for deployed, want := range map[string]nodepool.Answer{"d19f3a58": nodepool.Yes, "6e02b7c4": nodepool.Unknown} {
		trim := strings.NewReplacer(
			"conditions:", "other:",
			"  generation: 2\n", "",
			"status:\n  observedGeneration", "other:\n  observedGeneration",
			"  replicas: 2\n  template:", "  template:",
			"dataSecretName: user-data-plums-d19f3a58", "dataSecretName: user-data-plums-"+deployed)
		s, err := manifests.Read(trim.Replace(string(data)))
		require.NoError(t, err)

		p := nodepool.NewFleet(s, nodepool.Parameters{}).Pools()[0]
		p.Explain()
		assert.Equal(t, want, p.Rollout.Active, deployed)
	}
}
