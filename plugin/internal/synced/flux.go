package synced

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	chartKind         = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "HelmChart"}
	gitRepositoryKind = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "GitRepository"}
	ociRepositoryKind = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "OCIRepository"}
)

// Kinds returns the kinds that Check reads, by the name of their resource.
func Kinds() map[string]model.GroupKind {
	return map[string]model.GroupKind{
		"kustomizations": manifest.Kustomization, "helmreleases": manifest.HelmRelease, "helmcharts": chartKind,
		"gitrepositories": gitRepositoryKind, "ocirepositories": ociRepositoryKind, "applications": manifest.Application,
	}
}

// IsOptionalKind reports whether Check can do without a kind. A role without this permission still works.
func IsOptionalKind(kind model.GroupKind) bool { return kind == ociRepositoryKind }

// fluxOwners reads the labels that Flux puts on what it applies.
func fluxOwners(o *model.Object) []model.Reference {
	var out []model.Reference
	for _, kind := range []model.GroupKind{manifest.Kustomization, manifest.HelmRelease} {
		if name, ok := o.Label(kind.Group + "/name"); ok {
			namespace, _ := o.Label(kind.Group + "/namespace")
			out = append(out, model.Reference{GroupKind: kind, Namespace: namespace, Name: name})
		}
	}
	return out
}

// Namespaces lists the namespaces of the Flux objects that applied the given objects.
func Namespaces(objects []*model.Object) []string {
	var out []string
	for _, o := range objects {
		for _, ref := range fluxOwners(o) {
			out = append(out, ref.Namespace)
		}
	}
	return out
}

// AttemptedID returns the commit that an object's Kustomization is applying, or "" if fluxObjects do not
// show it. Flux records an attempt before it writes anything.
//
// The revision of an OCI artifact is a digest. The result is then its origin, the commit from which it was
// built, or else that digest.
func AttemptedID(fluxObjects *model.Snapshot, o *model.Object) string {
	for _, ref := range fluxOwners(o) {
		owner, found := fluxObjects.Get(ref.GroupKind, ref.Namespace, ref.Name)
		if !found || ref.GroupKind != manifest.Kustomization {
			continue
		}

		status := owner.Get("status")
		applied := status.Get("lastAppliedRevision").Text()
		attempted := cmp.Or(status.Get("lastAttemptedRevision").Text(), applied)
		// The Kustomization records the origin only after a success. Until then, only its source has it.
		if origin := idOf(status.Get("lastAppliedOriginRevision").Text()); origin != "" && attempted == applied {
			return origin
		}
		return cmp.Or(originOf(fluxObjects, attempted), idOf(attempted))
	}
	return ""
}

// originOf is the commit from which an OCI artifact was built, "" if none is known.
func originOf(fluxObjects *model.Snapshot, revision string) string {
	for _, repository := range fluxObjects.List(ociRepositoryKind, "") {
		if artifact := repository.Get("status", "artifact"); artifact.Get("revision").Text() == revision {
			return idOf(artifact.Get("metadata", originRevision).Text())
		}
	}
	return ""
}

func fluxAppliers(s *model.Snapshot) []*applier {
	out := lists.Map(s.List(manifest.Kustomization, ""), func(o *model.Object) *applier { return readKustomization(s, o) })
	for _, o := range s.List(manifest.HelmRelease, "") {
		out = append(out, readHelmRelease(s, o))
	}
	for _, o := range s.List(chartKind, "") {
		out = append(out, readHelmChart(s, o))
	}
	return out
}

// hasUnobservedSpec reports whether the controller has yet to finish with the latest spec.
func hasUnobservedSpec(o *model.Object) bool {
	observed, _ := o.Get("status", "observedGeneration").Int()
	generation, _ := o.Get("metadata", "generation").Int()
	return observed < generation
}

// readFluxStatus reads the status fields that Kustomizations, HelmReleases and HelmCharts share.
func readFluxStatus(o *model.Object) *applier {
	a := &applier{Object: o}
	ready := conditions.Of(o).Get("Ready")
	a.suspended = poolspec.IsTrue(o.Get("spec", "suspend"))
	switch {
	case a.suspended:
		a.problem = "it is suspended"
	case ready.False():
		a.problem = ready.Summary()
	}
	if hasUnobservedSpec(o) {
		a.whyPending = "has not applied its latest spec" + a.problemSuffix()
	}
	observed, _ := o.Get("status", "observedGeneration").Int()
	neverReconciled := observed < 1
	waitsForDependency := ready.Reason == "DependencyNotReady"
	a.failed = ready.False() && !waitsForDependency
	a.awaitsFirstAttempt = neverReconciled && !a.failed
	return a
}

// readKustomization reads which revisions a Kustomization has applied, and whether its latest spec is still pending.
func readKustomization(s *model.Snapshot, o *model.Object) *applier {
	a := readFluxStatus(o)
	status := o.Get("status")
	var applied []string
	// Health checks run after the apply and before lastAppliedRevision is set. They may be waiting for
	// the same pools as we are, so a revision that has reached them counts as applied.
	if c, checking := ReachedHealthChecks(o); checking {
		applied = append(applied, status.Get("lastAttemptedRevision").Text())
		generation, _ := o.Get("metadata", "generation").Int()
		if c.ObservedGeneration == generation { // It has applied the latest spec.
			a.whyPending = ""
			a.awaitsFirstAttempt = false
		}
	}
	applied = append(applied, succeededRevisions(status)...)

	source := readSource(s, o.Namespace, o.Get("spec", "sourceRef"), applied...)
	// The digest of an OCI artifact names no commit, but its origin does.
	if origin := status.Get("lastAppliedOriginRevision").Text(); origin != "" {
		source.applied = slices.Insert(source.applied, 0, origin)
		source.lacksCommitID = false
	}
	a.addSource(source)
	a.neverApplied = len(source.applied) == 0
	if from := o.Get("spec", "postBuild", "substituteFrom"); len(from.Items()) > 0 {
		a.upstreamObjects = append(a.upstreamObjects, a.configMapsIn(from)...)
		a.whyUnverifiable = "takes variables from substituteFrom, and Flux does not record which values were applied"
	}
	return a
}

// succeededRevisions lists the last applied revision of a Kustomization, and then those in its history.
func succeededRevisions(status model.Value) []string {
	revisions := []string{status.Get("lastAppliedRevision").Text()}
	for _, entry := range status.Get("history").Items() {
		if entry.Get("lastReconciledStatus").Text() == "ReconciliationSucceeded" {
			revisions = append(revisions, entry.Get("metadata", "revision").Text(), entry.Get("metadata", "originRevision").Text())
		}
	}
	return revisions
}

// ResultOfLastAttempt returns the Ready condition of a Flux Kustomization, or an empty condition while an
// attempt is under way. kustomize-controller patches only the conditions that differ from its cache. If two
// attempts follow closely, the result of the first can therefore stand beside the revision of the second.
func ResultOfLastAttempt(o *model.Object) conditions.Condition {
	if conditions.Of(o).Get("Reconciling").Reason == "Progressing" {
		return conditions.Condition{}
	}
	return conditions.Of(o).Get("Ready")
}

// ReachedHealthChecks reports whether the last attempt of a Flux Kustomization got as far as its health
// checks, and so has applied its objects. It also returns the condition that shows this.
func ReachedHealthChecks(o *model.Object) (conditions.Condition, bool) {
	if ready := ResultOfLastAttempt(o); ready.Reason == "HealthCheckFailed" {
		return ready, true
	}
	progress := conditions.Of(o).Get("Reconciling")
	return progress, strings.HasPrefix(progress.Message, "Running health checks for revision "+o.Get("status", "lastAttemptedRevision").Text())
}
