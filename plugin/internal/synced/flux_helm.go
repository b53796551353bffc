package synced

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// readHelmRelease reads from a HelmRelease's status whether it has installed its latest spec, chart and values.
// The status names no git commit. That shows only on the objects upstream of it: the parent that applies its
// spec, and the HelmChart or OCIRepository that supplies its chart.
func readHelmRelease(s *model.Snapshot, o *model.Object) *applier {
	a := readFluxStatus(o)
	status := o.Get("status")
	ready := conditions.Of(o).Get("Ready")
	var outdated bool
	if ref := o.Get("spec", "chartRef"); ref.Get("kind").Text() == ociRepositoryKind.Kind {
		var chart source
		chart, outdated = readOCIChart(s, o, ref)
		a.addSource(chart)
	} else {
		name := helmChartOf(o)
		built, found := s.Get(chartKind, name.Namespace, name.Name)
		outdated = found && built.Get("status", "artifact", "revision").Text() != status.Get("lastAttemptedRevision").Text()
		a.upstreamObjects = append(a.upstreamObjects, name)
	}
	switch {
	case a.whyPending != "": // keep the reason from readFluxStatus, such as a new spec
	case outdated:
		a.whyPending = "has not installed the latest chart"
	case !ready.True():
		a.whyPending = "is not ready: " + ready.Summary()
	}
	a.neverApplied = !ready.True() && !status.Get("history").Exists()
	a.compareValues(s)
	return a
}

// readHelmChart reads a HelmChart, which counts as applied once it is built. A failed build records the
// revision too, and keeps the old artifact.
func readHelmChart(s *model.Snapshot, o *model.Object) *applier {
	a := readFluxStatus(o)
	a.addSource(readSource(s, o.Namespace, o.Get("spec", "sourceRef"), o.Get("status", "observedSourceArtifactRevision").Text()))
	a.neverApplied = !o.Get("status", "artifact").Exists()
	ready := conditions.Of(o).Get("Ready")
	reportsNotReady := ready.Type != "" && !ready.True()
	if reportsNotReady && a.whyPending == "" {
		a.whyPending = "is not built: " + ready.Summary()
	}
	return a
}

// helmChartOf names the HelmChart that a release refers to, or else the one that Flux generated for it.
func helmChartOf(release *model.Object) model.Reference {
	if ref := release.Get("spec", "chartRef"); ref.Get("kind").Text() == chartKind.Kind {
		return model.Reference{GroupKind: chartKind, Namespace: cmp.Or(ref.Get("namespace").Text(), release.Namespace), Name: ref.Get("name").Text()}
	}
	namespace, name, _ := strings.Cut(release.Get("status", "helmChart").Text(), "/")
	return model.Reference{GroupKind: chartKind, Namespace: namespace, Name: name}
}

// readOCIChart reads the OCIRepository of a release, and reports whether the release has installed another digest.
func readOCIChart(all *model.Snapshot, release *model.Object, ref model.Value) (chart source, outdated bool) {
	chart = readSource(all, release.Namespace, ref)
	chart.latestNotApplied = false // a release lists no source revisions, so the digest decides instead
	if chart.latestRevision == "" {
		return chart, false
	}
	if !hasAttemptedDigest(release.Get("status"), idOf(chart.latestRevision)) {
		return chart, true
	}
	repository, _ := all.Get(chart.object.GroupKind, chart.object.Namespace, chart.object.Name)
	builtFromCommit := repository.Get("status", "artifact", "metadata", originRevision).Text()
	chart.applied = nonEmpty(builtFromCommit, chart.latestRevision)
	return chart, false
}

// hasAttemptedDigest reports whether the last attempt of a release used an OCI digest. If the status has
// no digest, its revision is the chart's version plus the first 12 digits of one.
func hasAttemptedDigest(status model.Value, id string) bool {
	if idOf(status.Get("lastAttemptedRevisionDigest").Text()) == id {
		return true
	}
	return strings.HasSuffix(status.Get("lastAttemptedRevision").Text(), "+"+id[:min(len(id), 12)])
}
