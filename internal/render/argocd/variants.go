package argocd

import (
	"os"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Stand-ins for a commit. They differ in every digit, so that any part of one shows.
const (
	someRevision    = "abcdefabcdefabcdefabcdefabcdefabcdefabcd"
	anotherRevision = "fabcdefabcdefabcdefabcdefabcdefabcdefabc"
)

// buildEnv holds the build variables of a source.
type buildEnv map[string]string

func newBuildEnv(app *render.Object, from model.Value, revision string) buildEnv {
	spec := app.Find("spec")
	return buildEnv{
		"$":                                 "$",
		"ARGOCD_APP_NAME":                   app.Name,
		"ARGOCD_APP_NAMESPACE":              spec.Find("destination", "namespace").Text(),
		"ARGOCD_APP_PROJECT_NAME":           spec.Find("project").Text(),
		"ARGOCD_APP_REVISION":               revision,
		"ARGOCD_APP_REVISION_SHORT":         revision[:min(7, len(revision))],
		"ARGOCD_APP_REVISION_SHORT_8":       revision[:min(8, len(revision))],
		"ARGOCD_APP_SOURCE_PATH":            from.Find("path").Text(),
		"ARGOCD_APP_SOURCE_REPO_URL":        from.Find("repoURL").Text(),
		"ARGOCD_APP_SOURCE_TARGET_REVISION": from.Find("targetRevision").Text(),
	}
}

func (env buildEnv) expand(text string) string {
	return os.Expand(text, func(name string) string { return env[name] })
}

// noteVariables records the build variables that a source uses.
func (r *sourceBuild) noteVariables(from model.Value) {
	if from.Mentions("ARGOCD_APP_") {
		r.Record(render.InDigest, r.env.expand(manifest.Canonical(from)))
	}
	r.usesRevision = r.usesRevision || from.Mentions("ARGOCD_APP_REVISION")
}

// markVariants marks the fields that depend on the commit or on the version of Argo CD.
func (r *sourceBuild) markVariants() {
	if r.usesRevision {
		mark := render.Opaque{Reason: "depends on ARGOCD_APP_REVISION"}
		for _, from := range sourcesOf(r.Definition().Find("spec")) {
			mark.Token += manifest.Hash(from.Find("repoURL").Text(), gitSourceOf(from).Revision())
		}
		if slices.ContainsFunc(r.Revisions(), func(of render.Revision) bool { return !of.Exact }) {
			// The work tree is another commit than the base, whichever files differ.
			side := r.Graph.Prefix
			mark.Token, mark.Random, mark.Reason = mark.Token+side, true, mark.Reason+", which changes with every commit"
			r.Record(render.Incidental, side)
			r.Record(render.InCacheKey, side)
		}
		r.Record(render.InCacheKey, mark.Token)
		r.markVariant(&sourceBuild{revision: anotherRevision}, func() render.Opaque { return mark })
	}
	if r.hasRepeats {
		r.markVariant(&sourceBuild{revision: r.revision, repeatValues: true}, func() render.Opaque {
			return render.Opaque{Token: r.Digest(), Reason: "depends on a values file that is listed twice, which Argo CD applies once only since 3.5"}
		})
	}
}

// markVariant adds a step that builds the sources in another way, and marks what differs.
func (r *sourceBuild) markVariant(variant *sourceBuild, mark func() render.Opaque) {
	variant.Recipe = r.Trial(r.Definition())
	variant.sources()
	r.AddStep(func(out *render.Output) {
		other := variant.RunSteps()
		objects := make([]*model.Object, len(other.Objects))
		for i, o := range other.Objects {
			objects[i] = o.Object
		}
		out.MarkDifferences(objects, mark())
	})
}
