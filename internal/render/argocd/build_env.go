package argocd

import (
	"os"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// buildEnv holds the build variables of a source.
type buildEnv map[string]string

func newBuildEnv(app *render.Object, source model.Value, revision string) buildEnv {
	spec := app.Find("spec")
	return buildEnv{
		"$":                                 "$",
		"ARGOCD_APP_NAME":                   app.Name,
		"ARGOCD_APP_NAMESPACE":              spec.Find("destination", "namespace").Text(),
		"ARGOCD_APP_PROJECT_NAME":           spec.Find("project").Text(),
		"ARGOCD_APP_REVISION":               revision,
		"ARGOCD_APP_REVISION_SHORT":         revision[:min(7, len(revision))],
		"ARGOCD_APP_REVISION_SHORT_8":       revision[:min(8, len(revision))],
		"ARGOCD_APP_SOURCE_PATH":            source.Find("path").Text(),
		"ARGOCD_APP_SOURCE_REPO_URL":        source.Find("repoURL").Text(),
		"ARGOCD_APP_SOURCE_TARGET_REVISION": source.Find("targetRevision").Text(),
	}
}

func (env buildEnv) expand(text string) string {
	return os.Expand(text, func(name string) string { return env[name] })
}

// noteVariables makes the values of the build variables that a source uses an input of the unit.
func (r *sourceBuild) noteVariables(source model.Value) {
	if source.Mentions("ARGOCD_APP_") {
		r.RecordInput(r.env.expand(manifest.Canonical(source)))
	}
	r.usesRevision = r.usesRevision || source.Mentions("ARGOCD_APP_REVISION")
}
