package synced

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// readSource follows a sourceRef or chartRef to its GitRepository, OCIRepository or the like. The result says which
// repository and branch that is, so that a commit which one Kustomization shows can be expected from the others
// on the same branch. applied are the revisions that the referring object has applied, the latest first.
func readSource(all *model.Snapshot, namespace string, ref model.Value, applied ...string) source {
	s := source{applied: nonEmpty(applied...)}
	s.object.GroupKind = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: ref.Get("kind").Text()}
	s.object.Namespace = cmp.Or(ref.Get("namespace").Text(), namespace)
	s.object.Name = ref.Get("name").Text()
	s.repository = displayName(s.object) // stands for the URL if the object is not found
	s.lacksCommitID = s.object.Kind == "HelmRepository" || s.object.Kind == "Bucket"
	if o, found := all.Get(s.object.GroupKind, s.object.Namespace, s.object.Name); found {
		s.readSourceObject(o)
	} else {
		s.unreadable = slices.ContainsFunc(all.Problems(), func(p model.Problem) bool { return p.Kind == s.object.GroupKind })
	}
	return s
}

func (s *source) readSourceObject(o *model.Object) {
	ref := o.Get("spec", "ref")
	artifact := o.Get("status", "artifact")
	s.repository = repositoryOf(o.Get("spec", "url").Text())
	s.latestRevision = artifact.Get("revision").Text()
	for _, field := range []string{"commit", "digest", "name", "semver", "tag", "branch"} { // in Flux's order of precedence
		if text := ref.Get(field).Text(); text != "" {
			s.ref = refOf(text)
			s.pinned = isPinnedRef(o.GroupKind(), field, text)
			break
		}
	}
	if o.GroupKind() == ociRepositoryKind {
		s.lacksCommitID = !artifact.Get("metadata", originRevision).Exists() && artifact.Exists()
		if origin := artifact.Get("metadata", "org.opencontainers.image.source").Text(); origin != "" {
			// Treat the artifact as one more branch of the git repository from which it was built.
			s.ref = "the artifact " + s.repository + ":" + cmp.Or(s.ref, "latest")
			s.repository = repositoryOf(origin)
		}
	}
	s.latestNotApplied = s.latestRevision != "" && (len(s.applied) == 0 || s.applied[0] != s.latestRevision)

	// source-controller also sets observedGeneration when it gives up, and then keeps the old artifact.
	ready := conditions.Of(o).Get("Ready")
	s.specIsNew = o.Get("status").Exists() && hasUnobservedSpec(o)
	switch {
	case s.specIsNew:
		s.whyStale = strings.TrimSuffix(displayName(s.object)+" has not fetched its latest spec: "+failureSummary(ready), ": ")
	case ready.False():
		s.whyStale = displayName(s.object) + " is not ready: " + ready.Summary()
	}
}

// isPinnedRef reports whether a field of a source's spec.ref always gives the same content.
func isPinnedRef(kind model.GroupKind, field, value string) bool {
	switch {
	case field == "commit", field == "digest":
		return true
	case field == "branch":
		return false
	case field == "tag" && kind == gitRepositoryKind:
		return true // unlike an OCI tag, a git tag does not move
	}
	return fixedRef.MatchString(value)
}

func failureSummary(c conditions.Condition) string {
	if !c.False() {
		return ""
	}
	return c.Summary()
}

// originRevision is the annotation of an OCI artifact that names the commit from which it was built.
const originRevision = "org.opencontainers.image.revision"
