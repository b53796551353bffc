package synced

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var (
	kustomizationKind = model.GroupKind{Group: wellknown.FluxKustomizeGroup, Kind: "Kustomization"}
	releaseKind       = model.GroupKind{Group: wellknown.FluxHelmGroup, Kind: "HelmRelease"}
	chartKind         = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "HelmChart"}
	gitRepositoryKind = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "GitRepository"}
	ociRepositoryKind = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "OCIRepository"}
)

// Kinds returns the kinds that Check reads, by the name of their resource.
func Kinds() map[string]model.GroupKind {
	return map[string]model.GroupKind{
		"kustomizations": kustomizationKind, "helmreleases": releaseKind, "helmcharts": chartKind,
		"gitrepositories": gitRepositoryKind, "ocirepositories": ociRepositoryKind, "applications": applicationKind,
	}
}

// IsOptionalKind reports whether Check can do without a kind. The RBAC role of earlier releases cannot read it.
func IsOptionalKind(kind model.GroupKind) bool { return kind == ociRepositoryKind }

// fluxOwners reads the labels that Flux puts on what it applies.
func fluxOwners(o *model.Object) []model.Reference {
	var out []model.Reference
	for _, kind := range []model.GroupKind{kustomizationKind, releaseKind} {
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

// AttemptedID returns the commit that an object's Kustomization is applying, or the digest of an
// artifact that names none. It is "" if the Kustomization is not among the units, or shows neither.
// Flux records an attempt before it writes anything.
func AttemptedID(units *model.Snapshot, o *model.Object) string {
	for _, ref := range fluxOwners(o) {
		owner, found := units.Get(ref.GroupKind, ref.Namespace, ref.Name)
		if !found || ref.GroupKind != kustomizationKind {
			continue
		}

		status := owner.Get("status")
		applied := status.Get("lastAppliedRevision").Text()
		attempted := cmp.Or(status.Get("lastAttemptedRevision").Text(), applied)
		if origin := idOf(status.Get("lastAppliedOriginRevision").Text()); origin != "" && attempted == applied {
			return origin
		}
		return cmp.Or(originOf(units, attempted), idOf(attempted))
	}
	return ""
}

// originOf is the commit from which an OCI artifact was built, "" if none is known.
func originOf(units *model.Snapshot, revision string) string {
	for _, repository := range units.List(ociRepositoryKind, "") {
		if artifact := repository.Get("status", "artifact"); artifact.Get("revision").Text() == revision {
			return idOf(artifact.Get("metadata", originRevision).Text())
		}
	}
	return ""
}

func fluxUnits(s *model.Snapshot) []*unit {
	var out []*unit
	for _, o := range s.List(kustomizationKind, "") {
		out = append(out, newKustomizationUnit(s, o))
	}
	for _, o := range s.List(releaseKind, "") {
		out = append(out, newReleaseUnit(s, o))
	}
	for _, o := range s.List(chartKind, "") {
		out = append(out, newChartUnit(s, o))
	}
	return out
}

// hasUnobservedSpec reports whether the controller has yet to finish with the latest spec.
func hasUnobservedSpec(o *model.Object) bool {
	observed, _ := o.Get("status", "observedGeneration").Int()
	generation, _ := o.Get("metadata", "generation").Int()
	return observed < generation
}

// newFluxUnit reads the status fields that all Flux kinds share. A unit is an object that delivers
// others; whyBusy says why it has yet to apply something, and whyUnverifiable why its status cannot
// show that.
func newFluxUnit(o *model.Object) *unit {
	u := &unit{Object: o}
	ready := conditions.Of(o).Get("Ready")
	u.suspended = poolspec.IsTrue(o.Get("spec", "suspend"))
	switch {
	case u.suspended:
		u.problem = "it is suspended"
	case ready.False():
		u.problem = ready.Summary()
	}
	if hasUnobservedSpec(o) {
		u.whyBusy = "has not applied its latest spec" + u.problemSuffix()
	}
	observed, _ := o.Get("status", "observedGeneration").Int()
	u.failed = ready.False() && ready.Reason != "DependencyNotReady"
	u.awaitsFirstAttempt = observed < 1 && !u.failed
	return u
}

// addSource gives a unit the source that a reference names, and the revisions that it has applied.
func (u *unit) addSource(all *model.Snapshot, ref model.Value, applied ...string) *source {
	s := source{applied: nonEmpty(applied...)}
	s.object.GroupKind = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: ref.Get("kind").Text()}
	s.object.Namespace = cmp.Or(ref.Get("namespace").Text(), u.Namespace)
	s.object.Name = ref.Get("name").Text()
	s.repository = displayName(s.object)
	s.lacksCommitID = s.object.Kind == "HelmRepository" || s.object.Kind == "Bucket"
	if o, found := all.Get(s.object.GroupKind, s.object.Namespace, s.object.Name); found {
		s.readSourceObject(o)
	} else {
		s.unreadable = slices.ContainsFunc(all.Problems(), func(p model.Problem) bool { return p.Kind == s.object.GroupKind })
	}
	u.sources = append(u.sources, s)
	u.upstreamObjects = append(u.upstreamObjects, s.object)
	return &u.sources[len(u.sources)-1]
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
			s.repository, s.ref = repositoryOf(origin), "the artifact "+s.repository+":"+cmp.Or(s.ref, "latest")
		}
	}
	s.unitIsBehind = s.latestRevision != "" && (len(s.applied) == 0 || s.applied[0] != s.latestRevision)

	// source-controller also sets observedGeneration when it gives up, and then keeps the old artifact.
	ready := conditions.Of(o).Get("Ready")
	s.specIsNew = o.Get("status").Exists() && hasUnobservedSpec(o)
	switch {
	case s.specIsNew:
		s.whyBusy = strings.TrimSuffix(displayName(s.object)+" has not fetched its latest spec: "+failureSummary(ready), ": ")
	case ready.False():
		s.whyBusy = displayName(s.object) + " is not ready: " + ready.Summary()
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

func newKustomizationUnit(s *model.Snapshot, o *model.Object) *unit {
	u := newFluxUnit(o)
	status := o.Get("status")
	var revisions []string
	// Health checks run after the apply and before lastAppliedRevision is set. They may be waiting for
	// the same pools as we are, so a revision that has reached them counts as applied.
	if c, checking := ReachedHealthChecks(o); checking {
		revisions = append(revisions, status.Get("lastAttemptedRevision").Text())
		if generation, _ := o.Get("metadata", "generation").Int(); c.ObservedGeneration == generation {
			u.whyBusy = ""
			u.awaitsFirstAttempt = false
		}
	}
	revisions = append(revisions, status.Get("lastAppliedRevision").Text())
	for _, entry := range status.Get("history").Items() {
		if entry.Get("lastReconciledStatus").Text() == "ReconciliationSucceeded" {
			revisions = append(revisions, entry.Get("metadata", "revision").Text(), entry.Get("metadata", "originRevision").Text())
		}
	}
	source := u.addSource(s, o.Get("spec", "sourceRef"), revisions...)
	if origin := status.Get("lastAppliedOriginRevision").Text(); origin != "" {
		source.applied = slices.Insert(source.applied, 0, origin)
		source.lacksCommitID = false
	}
	u.neverApplied = len(source.applied) == 0
	if from := o.Get("spec", "postBuild", "substituteFrom"); len(from.Items()) > 0 {
		u.upstreamObjects = append(u.upstreamObjects, u.configMapsIn(from)...)
		u.whyUnverifiable = "takes variables from substituteFrom, and Flux does not record which values were applied"
	}
	return u
}

// newChartUnit reads a HelmChart, which counts as applied once it is built. A failed build records the
// revision too, and keeps the old artifact.
func newChartUnit(s *model.Snapshot, o *model.Object) *unit {
	u := newFluxUnit(o)
	u.addSource(s, o.Get("spec", "sourceRef"), o.Get("status", "observedSourceArtifactRevision").Text())
	u.neverApplied = !o.Get("status", "artifact").Exists()
	if ready := conditions.Of(o).Get("Ready"); u.whyBusy == "" && ready.Type != "" && !ready.True() {
		u.whyBusy = "is not built: " + ready.Summary()
	}
	return u
}

// ReachedHealthChecks reports whether the last attempt of a Flux Kustomization got as far as its health
// checks, and so has applied its objects. It also returns the condition that shows this.
func ReachedHealthChecks(o *model.Object) (conditions.Condition, bool) {
	if ready := conditions.Of(o).Get("Ready"); ready.Reason == "HealthCheckFailed" {
		return ready, true
	}
	progress := conditions.Of(o).Get("Reconciling")
	return progress, strings.HasPrefix(progress.Message, "Running health checks for revision "+o.Get("status", "lastAttemptedRevision").Text())
}

// newReleaseUnit reads a HelmRelease. It has no revision of its own: its spec comes from a parent, and
// its chart from a HelmChart or an OCIRepository.
func newReleaseUnit(s *model.Snapshot, o *model.Object) *unit {
	u := newFluxUnit(o)
	status := o.Get("status")
	ready := conditions.Of(o).Get("Ready")
	var outdated bool
	if ref := o.Get("spec", "chartRef"); ref.Get("kind").Text() == ociRepositoryKind.Kind {
		outdated = u.addArtifact(s, ref)
	} else {
		name := helmChartOf(o)
		built, found := s.Get(chartKind, name.Namespace, name.Name)
		outdated = found && built.Get("status", "artifact", "revision").Text() != status.Get("lastAttemptedRevision").Text()
		u.upstreamObjects = append(u.upstreamObjects, name)
	}
	switch {
	case u.whyBusy != "":
	case outdated:
		u.whyBusy = "has not installed the latest chart"
	case !ready.True():
		u.whyBusy = "is not ready: " + ready.Summary()
	}
	u.neverApplied = !ready.True() && !status.Get("history").Exists()
	u.compareValues(s)
	return u
}

// helmChartOf names the HelmChart that a release refers to, or else the one that Flux generated for it.
func helmChartOf(release *model.Object) model.Reference {
	if ref := release.Get("spec", "chartRef"); ref.Get("kind").Text() == chartKind.Kind {
		return model.Reference{GroupKind: chartKind, Namespace: cmp.Or(ref.Get("namespace").Text(), release.Namespace), Name: ref.Get("name").Text()}
	}
	namespace, name, _ := strings.Cut(release.Get("status", "helmChart").Text(), "/")
	return model.Reference{GroupKind: chartKind, Namespace: namespace, Name: name}
}

// hasAttemptedDigest reports whether the last attempt of a release used an OCI digest. If the status has
// no digest, its revision is the chart's version plus the first 12 digits of one.
func hasAttemptedDigest(status model.Value, id string) bool {
	if idOf(status.Get("lastAttemptedRevisionDigest").Text()) == id {
		return true
	}
	return strings.HasSuffix(status.Get("lastAttemptedRevision").Text(), "+"+id[:min(len(id), 12)])
}

// addArtifact gives a release its OCIRepository, and reports whether it has installed another digest.
func (u *unit) addArtifact(all *model.Snapshot, ref model.Value) (outdated bool) {
	s := u.addSource(all, ref)
	s.unitIsBehind = false
	if s.latestRevision == "" {
		return false
	}
	if !hasAttemptedDigest(u.Get("status"), idOf(s.latestRevision)) {
		return true
	}
	o, _ := all.Get(s.object.GroupKind, s.object.Namespace, s.object.Name)
	s.applied = nonEmpty(o.Get("status", "artifact", "metadata", originRevision).Text(), s.latestRevision)
	return false
}
