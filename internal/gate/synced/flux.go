package synced

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

const sourceGroup = "source.toolkit.fluxcd.io"

var (
	kustomizationKind = checks.GroupKind{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization"}
	releaseKind       = checks.GroupKind{Group: "helm.toolkit.fluxcd.io", Kind: "HelmRelease"}
	chartKind         = checks.GroupKind{Group: sourceGroup, Kind: "HelmChart"}
	repositoryKind    = checks.GroupKind{Group: sourceGroup, Kind: "GitRepository"}
)

// Kinds are those that Pending reads, by the name of their resource.
func Kinds() map[string]checks.GroupKind {
	return map[string]checks.GroupKind{
		"kustomizations": kustomizationKind, "helmreleases": releaseKind, "helmcharts": chartKind,
		"gitrepositories": repositoryKind, "applications": applicationKind,
	}
}

// fluxOwners reads the labels that Flux puts on what it applies.
func fluxOwners(o *checks.Object) []checks.Reference {
	var out []checks.Reference
	for _, kind := range []checks.GroupKind{kustomizationKind, releaseKind} {
		if name, ok := o.Label(kind.Group + "/name"); ok {
			namespace, _ := o.Label(kind.Group + "/namespace")
			out = append(out, checks.Reference{GroupKind: kind, Namespace: namespace, Name: name})
		}
	}
	return out
}

// Namespaces are those of the Flux objects that applied the objects.
func Namespaces(objects []*checks.Object) []string {
	var out []string
	for _, o := range objects {
		for _, ref := range fluxOwners(o) {
			out = append(out, ref.Namespace)
		}
	}
	return out
}

func fluxUnits(s *checks.Snapshot) []*unit {
	var out []*unit
	for _, o := range s.List(kustomizationKind, "") {
		out = append(out, kustomization(s, o))
	}
	for _, o := range s.List(releaseKind, "") {
		out = append(out, release(s, o))
	}
	for _, o := range s.List(chartKind, "") {
		u := fluxUnit(o)
		u.applied[fluxSource(s, o)] = present(o.Get("status", "observedSourceArtifactRevision").Text())
		out = append(out, u)
	}
	return out
}

func condition(o *checks.Object, name string) health.Condition {
	for _, c := range health.Conditions(o) {
		if c.Type == name {
			return c
		}
	}
	return health.Condition{}
}

func fluxUnit(o *checks.Object) *unit {
	u := &unit{Object: o, applied: map[string][]string{}}
	ready := condition(o, "Ready")
	suspended, _ := o.Get("spec", "suspend").Bool()
	switch {
	case suspended:
		u.trouble = "it is suspended"
	case ready.False():
		u.trouble = ready.Summary()
	}
	observed, _ := o.Get("status", "observedGeneration").Int()
	generation, _ := o.Get("metadata", "generation").Int()
	if observed < generation {
		u.busy = strings.TrimSuffix("has not applied its latest spec: "+u.trouble, ": ")
	}
	failed := ready.False() && ready.Reason != "DependencyNotReady"
	u.fresh = observed < 1 && !suspended && !failed
	return u
}

// fluxSource names the repository of a Kustomization or HelmChart.
func fluxSource(s *checks.Snapshot, o *checks.Object) string {
	ref := o.Get("spec", "sourceRef")
	kind, name := ref.Get("kind").Text(), ref.Get("name").Text()
	namespace := cmp.Or(ref.Get("namespace").Text(), o.Namespace)
	repository, found := s.Get(checks.GroupKind{Group: sourceGroup, Kind: kind}, namespace, name)
	if !found {
		return kind + " " + namespace + "/" + name
	}
	followed := ""
	for _, field := range []string{"commit", "name", "semver", "tag", "branch"} { // in Flux's order of precedence
		followed = cmp.Or(followed, repository.Get("spec", "ref", field).Text())
	}
	return sourceID(repository.Get("spec", "url").Text(), followed)
}

func kustomization(s *checks.Snapshot, o *checks.Object) *unit {
	u, status := fluxUnit(o), o.Get("status")
	var revisions []string
	// Health checks run after the apply and before lastAppliedRevision is set. They may wait
	// for the very pools.
	if c, checking := healthCheck(o); checking {
		revisions = append(revisions, status.Get("lastAttemptedRevision").Text())
		if generation, _ := o.Get("metadata", "generation").Int(); c.ObservedGeneration == generation {
			u.busy, u.fresh = "", false
		}
	}
	revisions = append(revisions, status.Get("lastAppliedRevision").Text(), status.Get("lastAppliedOriginRevision").Text())
	for _, entry := range status.Get("history").Items() {
		if entry.Get("lastReconciledStatus").Text() == "ReconciliationSucceeded" {
			revisions = append(revisions, entry.Get("metadata", "revision").Text(), entry.Get("metadata", "originRevision").Text())
		}
	}
	u.applied[fluxSource(s, o)] = present(revisions...)
	return u
}

// healthCheck is the condition which shows that the last attempt got as far as its health checks.
func healthCheck(o *checks.Object) (health.Condition, bool) {
	if ready := condition(o, "Ready"); ready.Reason == "HealthCheckFailed" {
		return ready, true
	}
	progress := condition(o, "Reconciling")
	return progress, strings.HasPrefix(progress.Message, "Running health checks for revision "+o.Get("status", "lastAttemptedRevision").Text())
}

// release has no revision of its own: its spec comes from a parent, its chart from a HelmChart.
func release(s *checks.Snapshot, o *checks.Object) *unit {
	u := fluxUnit(o)
	u.chart.GroupKind = chartKind
	u.chart.Namespace, u.chart.Name, _ = strings.Cut(o.Get("status", "helmChart").Text(), "/")
	if ref := o.Get("spec", "chartRef"); ref.Get("kind").Text() == chartKind.Kind {
		u.chart.Namespace, u.chart.Name = cmp.Or(ref.Get("namespace").Text(), o.Namespace), ref.Get("name").Text()
	}
	chart, found := s.Get(chartKind, u.chart.Namespace, u.chart.Name)
	switch {
	case u.busy != "":
	case found && chart.Get("status", "artifact", "revision").Text() != o.Get("status", "lastAttemptedRevision").Text():
		u.busy = "has not installed the latest chart"
	case !condition(o, "Ready").True():
		u.busy = "is not ready: " + condition(o, "Ready").Summary()
	}
	return u
}
