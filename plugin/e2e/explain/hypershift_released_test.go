package explain

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestCheckOfRecordedHistories(t *testing.T) {
	eachHistory(t, func(t *testing.T, h recordedHistory) {
		for i, s := range h.Steps {
			want, isScored := map[string]string{"rolls": "yes", "stays": "no"}[s.Edit.Outcome]
			if !isScored {
				continue
			}

			got := program.Run(t, "check", "-f", h.recording.manifests(t, s.Edit.Manifests), "--base", h.recording.dump(t, s.Objects), "--now", s.Now, "-o", "json")
			var report struct{ NodePools []struct{ Rolls, How string } }
			require.NoError(t, json.Unmarshal([]byte(got.Stdout), &report), got.Stderr)
			rolls := "no"
			if pools := report.NodePools; len(pools) > 0 && pools[0].How != "TemplateNewNodesOnly" {
				rolls = pools[0].Rolls
			}
			assert.Equal(t, want, rolls, "step %d: %s", i, s.Edit.Name)
		}
	})
}

// A must-gather has no Secrets. The answers may then be unknown, but never others.
func TestSecretsOfRecordedHistories(t *testing.T) {
	eachHistory(t, func(t *testing.T, h recordedHistory) {
		for i, s := range h.Steps {
			if s.Chosen.State == "" || s.Hidden || s.Unseen {
				continue
			}

			for _, report := range []poolReport{h.report(t, s), h.report(t, h.withoutSecrets(t, s))} {
				assert.Contains(t, report.Candidates, s.Chosen.State, "step %d", i)
				assert.Contains(t, []string{"", s.Chosen.Effective}, report.EffectiveHash, "step %d", i)
				for _, secret := range report.Secrets {
					if fate, existed := s.Secrets[secret.Name]; existed {
						assert.Contains(t, []string{"unknown", fate}, strings.Replace(secret.Verdict, "leftover", "kept", 1), "step %d: %s", i, secret.Name)
					}
				}
			}
		}
	})
}

func (h recordedHistory) withoutSecrets(t *testing.T, s step) step {
	t.Helper()
	s.Objects = slices.DeleteFunc(slices.Clone(s.Objects), func(i int) bool { return kindOf(t, h.recording.Objects[i]) == "Secret" })
	return s
}

func TestDeletableSecretsOfRecordedHistories(t *testing.T) {
	eachHistory(t, func(t *testing.T, h recordedHistory) {
		objects := h.recording.parsed(t)
		for i, s := range h.Steps {
			secrets := payloadSecrets(objects, s.moment)
			if s.Chosen.State == "" || len(secrets) == 0 {
				continue
			}

			// The test server lacks most kinds of the providers, such as AWSMachine and KubevirtMachineTemplate.
			s.Objects = slices.DeleteFunc(slices.Clone(s.Objects), func(i int) bool {
				return strings.Contains(objects[i].Kind, "Machine") && !strings.HasPrefix(objects[i].Kind, "Machine")
			})
			for _, secret := range h.recording.deletable(t, s.moment, secrets) {
				isMaintained := strings.HasSuffix(secret.Metadata.Name, s.Chosen.Effective)
				assert.False(t, isMaintained || inUse(objects, s.moment, secret), "step %d: %s is called safe to delete", i, secret.Metadata.Name)
			}
		}
	})
}
