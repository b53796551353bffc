package check

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestTheManualsClusterSecretLetsASetRender(t *testing.T) {
	example := regexp.MustCompile("(?s)### Cluster Secrets\n.*?```yaml\n(.*?)```").FindStringSubmatch(fixture.Read(t, "../../../docs/repositories.md"))
	require.NotNil(t, example)
	const set = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: sites, namespace: argocd}
spec:
  generators: [{clusters: {selector: {matchLabels: {env: prod}}}}]
  template:
    metadata: {name: "{{name}}"}
    spec:
      project: default
      source: {repoURL: "https://git.example.com/fleet", path: "sites/{{name}}"}
      destination: {server: "{{server}}"}
`
	enterHistory(t, edits{"apps/sites.yaml": set, "sites/east/pool.yaml": poolAt("v1.33.1")})
	assert.Contains(t, runInit(t, ownRepository, "-o", "wide"), "docs/repositories.md#cluster-secrets has an example")

	commitEdits(t, edits{"cluster-secrets/east.yaml": example[1]})
	edits{"sites/east/pool.yaml": poolAt("v1.33.2")}.write(t)
	gateBothWays(t, program.ExitFindings, "needs an approval: rolls ", ownRepository)
}
