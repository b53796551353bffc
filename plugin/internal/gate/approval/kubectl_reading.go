package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The digest of a manifest covers the values that kustomize reads. If kubectl and Argo CD read others
// (model.Dispute), the approval has a supplement with the digest of those. It serves two purposes:
//
//   - An edit that only they see voids the approval.
//   - A preflight gets the manifest as Argo CD has read it, and can recognize that.

// kubectlReading ends the stored name of that supplement, and must never change.
const kubectlReading = " as kubectl reads it"

// collectWithKubectlReading is collectWithFurtherDefinitions, with that supplement for each manifest that needs it.
func (s *manifestCollector) collectWithKubectlReading(pool rollout.Rollout) []*excerpt {
	excerpts := s.collectWithFurtherDefinitions(pool)
	if !slices.ContainsFunc(excerpts, func(e *excerpt) bool { return len(model.Disputes(e.object)) > 0 || s.editsMergedValues(e.object) }) {
		return excerpts
	}

	asKubectl := *s
	asKubectl.readsAsKubectl, asKubectl.excerpts = true, nil
	for _, other := range asKubectl.collect(pool) {
		supplement := other.asKubectlReading(other.withoutTokens().source().References)
		supplement.Changed = s.editsMergedValues(other.object)
		supplement.OnlyIfRecorded = !supplement.Changed
		readsTheSame := func(e *excerpt) bool { return e.id() == other.id() && e.source().Digest == other.source().Digest }
		if supplement.Changed || !slices.ContainsFunc(excerpts, readsTheSame) {
			excerpts[0].supplements = append(slices.Clip(excerpts[0].supplements), supplement)
		}
	}
	return excerpts
}

func (e *excerpt) asKubectlReading(secretFields []Reference) Supplement {
	return Supplement{Name: e.id() + kubectlReading, Digest: e.withoutTokens().digestWithout(secretFields)}
}

// editsMergedValues reports whether kubectl sees an edit at a merge key that v0.16.0 did not report, because it read
// only kustomize's values:
//
//	version: v1.33.1 -> v1.33.2    Only kustomize sees this edit, so an approval of v0.16.0 covers it.
//	<<: {version: v1.33.1}         Only kubectl would see an edit of this line.
func (s *manifestCollector) editsMergedValues(o *model.Object) bool {
	old := s.base.Find(o.Reference())
	if old == nil || !old.Rendered() {
		return false // A cluster does not show how its objects were written.
	}
	before, after := manifest.MergeDisputes(old), manifest.MergeDisputes(o)
	overridesAlike := func(a, b model.Dispute) bool { return manifest.Canonical(a.Kubectl) == manifest.Canonical(b.Kubectl) }
	if slices.EqualFunc(before, after, overridesAlike) {
		return false
	}

	// An edit of a mapping's own value also begins or ends a dispute, if one version equals the merged value.
	oldAsKubectl, newAsKubectl := manifest.AsKubectlReads(old), manifest.AsKubectlReads(o)
	return slices.ContainsFunc(slices.Concat(before, after), func(d model.Dispute) bool {
		return manifest.Canonical(manifest.ValueAt(oldAsKubectl.Value, d.Keys)) != manifest.Canonical(manifest.ValueAt(newAsKubectl.Value, d.Keys))
	})
}

// matchesInEitherReading is like matches, but also accepts what kubectl read in the approved manifest.
func (e *excerpt) matchesInEitherReading(stored Entry, s Source, insideCluster bool) bool {
	if stored.hasSource(e.asKubectlReading(s.References).source()) {
		s.Digest = e.digestWithout(s.References) // Only the secret fields remain to be compared.
	}
	return e.matches(s, insideCluster)
}
