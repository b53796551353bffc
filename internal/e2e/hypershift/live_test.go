package hypershift

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/program"
)

func heldEdit(t *testing.T, name string) (recording, edit) {
	t.Helper()
	r := readRecording(t, "testdata/held.json.gz")
	i := slices.IndexFunc(r.Edits, func(e edit) bool { return e.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return r, r.Edits[i]
}

// The released role cannot read the templates of Agent pools.
func TestRoleWithoutTemplates(t *testing.T) {
	role := slices.DeleteFunc(shippedRole(t, "check"), func(rule rbacv1.PolicyRule) bool {
		return slices.Contains(rule.Resources, "agentmachinetemplates")
	})

	for name, want := range map[string]string{
		"Agent Replace end refused release with selector": "unknown",
		"Agent Replace end refused label with selector":   "unknown",
		"Agent InPlace end pause with selector":           "unknown",
		"Agent InPlace same SSH key":                      "no",
	} {
		t.Run(name, func(t *testing.T) {
			r, e := heldEdit(t, name)
			args := []string{"check", "-f", r.manifests(t, e.Manifests), "--base", "live", "--now", e.Now, "-o", "json"}

			got := program.Run(t, append(args, connect(t, r.cluster(t, e.Objects, role))...)...)
			require.Equal(t, program.ExitOK, got.Code, got.Stdout+got.Stderr)
			require.Contains(t, got.Stdout, fmt.Sprintf(`"rolls": %q`, want))
		})
	}
}

func TestSSHKeyIsComparedWithoutReadingSecrets(t *testing.T) {
	const secret = "{apiVersion: v1, kind: Secret, metadata: {name: ssh, namespace: held6}, stringData: {id_rsa.pub: %q}}"
	r, e := heldEdit(t, "AWS Replace same SSH key")

	for key, want := range map[string]string{
		"ssh-ed25519 one":          "no",
		"ssh-ed25519 one\n":        "yes",
		"ssh-ed25519 two":          "yes",
		"ENC[AES256_GCM,data:AAA]": "unknown",
		"<path:keys/data/ssh#pub>": "unknown",
	} {
		t.Run(key, func(t *testing.T) {
			server := r.cluster(t, e.Objects, shippedRole(t, "check"))
			args := []string{"check", "-f", write(t, []string{fmt.Sprintf(secret, key)}), "--base", "live", "--now", e.Now, "-o", "json"}

			got := program.Run(t, append(args, connect(t, server)...)...)
			require.Contains(t, got.Stdout, fmt.Sprintf(`"rolls": %q`, want), got.Stderr)
			require.NotContains(t, got.Stdout, "ssh-ed25519 ")
			require.NotContains(t, fmt.Sprint(server.Requests()), "/secrets")
		})
	}
}
