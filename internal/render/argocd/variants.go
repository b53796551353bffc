package argocd

import (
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

// markUnstableFields finds the fields of an Application's output that its files do not determine:
//
//	parameters: [{name: image, value: $ARGOCD_APP_REVISION}]  # depends on the commit
//	valueFiles: [a.yaml, b.yaml, a.yaml]                      # depends on the version of Argo CD
//
// The sources are rendered a second time, with another commit or as the other version would. Each field that
// differs is marked as unknown. It then counts as changed if the mark's Token differs between base and head.
func (r *sourceBuild) markUnstableFields() {
	if r.usesRevision {
		mark := r.recordRevisionMark()
		r.markDifferencesFrom(&sourceBuild{revision: anotherRevision}, func() render.Opaque { return mark })
	}
	if r.hasRepeatedValuesFiles {
		r.markDifferencesFrom(&sourceBuild{revision: r.revision, repeatsValuesFiles: true}, func() render.Opaque {
			return render.Opaque{Token: r.StepState.ChangeDigest(), Reason: dependsOnRepeatedValuesFile}
		})
	}
}

// recordRevisionMark returns the mark for the fields that depend on the commit. If all sources are pinned,
// it changes with their targetRevision. If one follows a branch, it changes with every commit.
func (r *sourceBuild) recordRevisionMark() render.Opaque {
	mark := render.Opaque{Reason: dependsOnRevision}
	for _, source := range sourcesOf(r.Definition().Find("spec")) {
		mark.Token += manifest.Hash(source.Find("repoURL").Text(), gitSourceOf(source).Revision())
	}

	// For a branch, no exact commit is read: the checked files take its place.
	readsWorkTree := slices.ContainsFunc(r.Revisions(), func(opened render.Revision) bool { return !opened.Exact })
	if readsWorkTree {
		baseOrHead := r.Graph.Prefix // such as "main:" in the base, and "" in the head
		mark.Token += baseOrHead
		mark.Random = true // Like a random value, the field differs even if no file does.
		mark.Reason = changesWithEveryCommit.With(mark.Reason)
		r.RecordPossibleInput(baseOrHead) // This makes the comparison render even an unedited Application.
		r.RecordInCacheKey(baseOrHead)
	}
	r.RecordInCacheKey(mark.Token)
	return mark
}

// markDifferencesFrom adds a step that builds the sources in another way, and marks what differs.
// mark is a function because the Application's digest is known only after planning.
func (r *sourceBuild) markDifferencesFrom(variant *sourceBuild, mark func() render.Opaque) {
	variant.Recipe = r.Scratch(r.Definition()) // a throwaway recipe for the same Application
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
