package apiserver

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// appliers record ownership in different ways, by namespace.
var appliers = map[string][]string{"client-side": {"apply"}, "server-side": {"apply", "--server-side"}, "created": {"create"}}

// A manifest checked against its own stored form rolls nothing: live with the CRDs, and
// against a dump with the built-in table.
func (s *server) testStoredForm(t *testing.T) {
	file := write(t, allManifests(t))
	for namespace, verb := range appliers {
		s.kubectl(t, "create", "namespace", namespace)
		s.kubectl(t, append(verb, "-n", namespace, "-f", file)...)
		dump := write(t, s.kubectl(t, "get", "-n", namespace, "-f", file, "-o", "yaml"))
		for _, base := range []string{"live", dump} {
			r := check(t, "-n", namespace, "-f", file, "--base", base, "--kubeconfig", s.admin)
			require.Zero(t, r.exit, r.text)
			require.Len(t, r.NodePools, len(platforms))
			require.Len(t, r.Rollouts, 4)
			for _, p := range append(r.NodePools, r.Rollouts...) {
				assert.Equal(t, "no", p.Rolls, "%s/%s against %s", namespace, p.Name, base)
			}
		}
	}
}

// What the manifest omits rolls the pool exactly when the real apply removes it.
func (s *server) testOwnership(t *testing.T) {
	const annotation = `"annotations": {"hypershift.openshift.io/ec2-instance-metadata-http-tokens": "required"}`
	_, pool, _ := strings.Cut(hosted("AWS"), "---\n")
	plain := write(t, pool)
	for _, field := range []struct{ marker, manifest, patch string }{
		{"http-tokens", textedit.First(pool, "name: aws", "name: aws, "+annotation), `{"metadata": {` + annotation + `}}`},
		{"ami-1", textedit.First(pool, "aws: {", "aws: {ami: ami-1, "), `{"spec": {"platform": {"aws": {"ami": "ami-1"}}}}`},
	} {
		for _, namespace := range []string{"client-side", "server-side"} {
			apply := func(file string) string {
				return s.kubectl(t, append(appliers[namespace], "-n", namespace, "-f", file, "-o", "yaml")...)
			}
			expect := func(want string) {
				dump := write(t, s.kubectl(t, "get", "-n", namespace, "-f", plain, "-o", "yaml", "--show-managed-fields"))
				for _, base := range []string{"--base=live", "--server-dry-run", "--base=" + dump} {
					r := check(t, "-n", namespace, "-f", plain, "--kubeconfig", s.admin, base)
					require.Len(t, r.NodePools, 1, r.text)
					assert.Equal(t, want, r.NodePools[0].Rolls, "%s %s %s", namespace, field.marker, base)
				}
			}
			apply(write(t, field.manifest))
			expect("yes")
			require.NotContains(t, apply(plain), field.marker)

			s.kubectl(t, "patch", "-n", namespace, "-f", plain, "--type=merge", "-p", field.patch)
			expect("no")
			require.Contains(t, apply(plain), field.marker)
		}
	}
}
