package explain

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

type bootstrap struct {
	Bootstrap struct{ DataSecretName string }
}

// recorded is what this file reads of a Secret, Machine, MachineSet or MachineDeployment.
type recorded struct {
	Kind     string
	Metadata struct{ Name, UID string }
	Spec     struct {
		bootstrap
		Template struct{ Spec bootstrap }
	}
}

func (r recording) parsed(t *testing.T) []recorded {
	t.Helper()
	objects := make([]recorded, len(r.Objects))
	for i, text := range r.Objects {
		require.NoError(t, json.Unmarshal(text, &objects[i]))
	}
	return objects
}

func payloadSecrets(objects []recorded, at moment) []recorded {
	var secrets []recorded
	for _, i := range at.Objects {
		o := objects[i]
		if o.Kind == "Secret" && (strings.HasPrefix(o.Metadata.Name, "token-") || strings.HasPrefix(o.Metadata.Name, "user-data-")) {
			secrets = append(secrets, o)
		}
	}
	return secrets
}

// inUse reports whether that very Secret exists at a moment, while something boots from its payload.
func inUse(objects []recorded, at moment, secret recorded) bool {
	if !slices.ContainsFunc(payloadSecrets(objects, at), func(o recorded) bool { return o.Metadata == secret.Metadata }) {
		return false
	}

	userData := strings.Replace(secret.Metadata.Name, "token-", "user-data-", 1)
	return slices.ContainsFunc(at.Objects, func(i int) bool {
		spec := objects[i].Spec
		return spec.Bootstrap.DataSecretName == userData || spec.Template.Spec.Bootstrap.DataSecretName == userData
	})
}

// deletable asks a cluster under the shipped role, which proves more than a dump, and so says yes more often.
func (r recording) deletable(t *testing.T, at moment, secrets []recorded) []recorded {
	t.Helper()
	args := append([]string{"explain", "--now", at.Now, "-o", "json"}, r.fromCluster(t, "explain", at)...)
	for _, s := range secrets {
		args = append(args, "secret/"+s.Metadata.Name)
	}

	result := program.Run(t, args...)
	var got struct{ Secrets []struct{ Deletable string } }
	require.NoError(t, json.Unmarshal([]byte(result.Stdout), &got), result.Stderr)
	require.Len(t, got.Secrets, len(secrets))

	var safe []recorded
	for i, answer := range got.Secrets {
		if answer.Deletable == "yes" {
			safe = append(safe, secrets[i])
		}
	}
	return safe
}

func TestNoDeletableSecretIsUsedLater(t *testing.T) {
	files, err := filepath.Glob("testdata/hypershift/*.json.gz")
	require.NoError(t, err)

	asked, safe := 0, 0
	for _, file := range sweep.Sample(t, files, filepath.Base) {
		r := readRecording(t, file)
		objects := r.parsed(t)

		for i, s := range r.Snapshots {
			secrets := payloadSecrets(objects, s.moment)
			if len(secrets) == 0 {
				continue
			}

			asked += len(secrets)
			for _, secret := range r.deletable(t, s.moment, secrets) {
				safe++
				for _, later := range r.Snapshots[i:] {
					assert.False(t, inUse(objects, later.moment, secret), "%s at %s is in use at %s", secret.Metadata.Name, s.Name, later.Name)
				}
			}
		}
	}

	t.Logf("%d of %d answers were yes", safe, asked)
	if sweep.IsWhole() {
		assert.Positive(t, safe)
	}
}
