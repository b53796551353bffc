package render

import (
	"os"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Stand-ins for a commit. They differ in every digit, so that any part of one shows.
const (
	someRevision    = "abcdefabcdefabcdefabcdefabcdefabcdefabcd"
	anotherRevision = "fabcdefabcdefabcdefabcdefabcdefabcdefabc"
)

// argoEnv holds the build variables of a source.
type argoEnv map[string]string

func newArgoEnv(app *Object, from checks.Value, revision string) argoEnv {
	spec := app.Find("spec")
	return argoEnv{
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

func (env argoEnv) expand(text string) string {
	return os.Expand(text, func(name string) string { return env[name] })
}

// noteVariables records the build variables that a source uses.
func (r *argoBuild) noteVariables(from checks.Value) {
	if from.Mentions("ARGOCD_APP_") {
		r.dependSecretly(r.env.expand(manifest.Canonical(from)))
	}
	r.usesRevision = r.usesRevision || from.Mentions("ARGOCD_APP_REVISION")
}

// markVariants marks the fields that depend on the commit or on the version of Argo CD.
func (r *argoBuild) markVariants() {
	if r.usesRevision {
		mark := Opaque{Reason: "depends on ARGOCD_APP_REVISION"}
		for _, from := range argoSources(r.node.def.Find("spec")) {
			mark.Token += manifest.Hash(from.Find("repoURL").Text(), argoGit(from).revision())
		}
		if slices.ContainsFunc(r.revisions, func(of Revision) bool { return !of.Exact }) {
			// The work tree is another commit than the base, whichever files differ.
			side := r.graph.Prefix
			mark.Token, mark.Random, mark.Reason = mark.Token+side, true, mark.Reason+", which changes with every commit"
			r.incidental, r.exact = r.incidental+side, append(r.exact, side)
		}
		r.exact = append(r.exact, mark.Token)
		r.markVariant(&argoBuild{revision: anotherRevision}, func() Opaque { return mark })
	}
	if r.hasRepeats {
		r.markVariant(&argoBuild{revision: r.revision, repeatValues: true}, func() Opaque {
			return Opaque{Token: r.digest, Reason: "depends on a values file that is listed twice, which Argo CD applies once only since 3.5"}
		})
	}
}

// markVariant adds a step that builds the sources in another way, and marks what differs.
func (r *argoBuild) markVariant(variant *argoBuild, mark func() Opaque) {
	variant.recipe = r.trial(r.node.def)
	variant.sources()
	r.step(func(out *output) {
		other := new(output)
		for _, step := range variant.steps {
			step(other)
		}
		objects := make([]*checks.Object, len(other.objects))
		for i, o := range other.objects {
			objects[i] = o.Object
		}
		out.markDifferences(objects, mark())
	})
}
