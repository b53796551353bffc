package argocd

import (
	"os"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// These replace the unknown commit. They differ in every digit, so that comparing two renders shows
// each use.
const (
	someRevision    = "abcdefabcdefabcdefabcdefabcdefabcdefabcd"
	anotherRevision = "fabcdefabcdefabcdefabcdefabcdefabcdefabc"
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

// markUnstableFields marks as unknown the fields that depend on the commit or on Argo CD's version.
func (r *sourceBuild) markUnstableFields() {
	if r.usesRevision {
		mark := render.Opaque{Reason: dependsOnRevision}
		for _, source := range sourcesOf(r.Definition().Find("spec")) {
			mark.Token += manifest.Hash(source.Find("repoURL").Text(), gitSourceOf(source).Revision())
		}
		if slices.ContainsFunc(r.Revisions(), func(revision render.Revision) bool { return !revision.Exact }) {
			// The work tree is another commit than the base, whichever files differ.
			revisionPrefix := r.Graph.Prefix // differs between base and head, so the marks never compare equal
			mark.Token += revisionPrefix
			mark.Random = true
			mark.Reason = changesWithEveryCommit.With(mark.Reason)
			r.RecordPossibleInput(revisionPrefix)
			r.RecordInCacheKey(revisionPrefix)
		}
		r.RecordInCacheKey(mark.Token)
		r.markDifferencesFrom(&sourceBuild{revision: anotherRevision}, func() render.Opaque { return mark })
	}
	if r.hasRepeatedValuesFiles {
		r.markDifferencesFrom(&sourceBuild{revision: r.revision, repeatValues: true}, func() render.Opaque {
			return render.Opaque{Token: r.StepState.ChangeDigest(), Reason: dependsOnRepeatedValuesFile}
		})
	}
}

// markDifferencesFrom adds a step that builds the sources in another way, and marks what differs.
func (r *sourceBuild) markDifferencesFrom(variant *sourceBuild, mark func() render.Opaque) {
	variant.Recipe = r.Scratch(r.Definition())
	variant.planSources()
	r.AddStep(func(out *render.Output) {
		other := variant.RunSteps()
		objects := make([]*model.Object, len(other.Objects))
		for i, o := range other.Objects {
			objects[i] = o.Object
		}
		out.MarkDifferences(objects, mark())
	})
}
