package argocd_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

func TestBuildVariables(t *testing.T) {
	for variable, want := range map[string]string{
		"$ARGOCD_APP_NAME":            "u",
		"${ARGOCD_APP_NAMESPACE}":     "team",
		"$ARGOCD_APP_SOURCE_PATH":     "pools",
		"$ARGOCD_APP_SOURCE_REPO_URL": "https://git.example.com/fleet",
		"$$ARGOCD_APP_NAME":           "$ARGOCD_APP_NAME",
		"x$UNSET":                     "x",
	} {
		t.Run(variable, func(t *testing.T) {
			assert.Equal(t, spec("a:"+want), pipelinetest.Outline(t, pipelinetest.Options(), withValues(printsValues, "parameters: [{name: a, value: '"+variable+"'}]")))
		})
	}
}

func TestTheRevisionChangesWithEveryCommitOnlyInGit(t *testing.T) {
	const parameter = "helm: {parameters: [{name: size, value: $ARGOCD_APP_REVISION}]}"
	options := pipelinetest.Options()
	options.Remote = pipelinetest.Published(t, map[string]string{"pool": printsSize})
	for name, tc := range map[string]struct {
		files string
		want  bool
	}{
		"a branch":          {application(parameter) + pipelinetest.Chart("pools", printsSize), true},
		"a published chart": {withSpec("source: {" + chartsURL + ", chart: pool, targetRevision: 1.0.0, " + parameter + "}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			fields := pipelinetest.Unit(t, options, tc.files, "u").Objects[0].Opaque
			require.Len(t, fields, 1)
			assert.Equal(t, tc.want, fields[0].Random)
		})
	}
}
