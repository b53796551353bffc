package apply

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// helm-controller applies a chart only when it upgrades the release. A chart may say replicas: 4 for a pool
// that an autoscaler has grown to 25, and a commit that does not concern the release leaves it at 25.

// IsInIdleRelease reports whether a cluster shows that the HelmRelease of the object will not be upgraded.
func (o *Outcome) IsInIdleRelease() bool { return o.inIdleRelease }

func (options Options) markIdleReleases(outcomes []*Outcome) {
	if options.Stored == nil {
		return
	}
	byReference := map[model.Reference]*Outcome{}
	releases := map[*target.Unit][]*Outcome{}
	for _, o := range outcomes {
		byReference[o.Reference] = o
		if o.staysInHelmRelease() {
			release := o.RenderedInHead[0].Unit
			releases[release] = append(releases[release], o)
		}
	}

	mayBeEdited := func(ref model.Reference) bool {
		// The edit of such a source upgrades a release only through the chart's version, which is compared anyway.
		if ref.Kind == "GitRepository" || ref.Kind == "HelmRepository" {
			return false
		}
		input, isInChange := byReference[ref]
		return isInChange && !options.UneditedInputs[ref] && !input.keepsSpecAndData()
	}
	for release, objects := range releases {
		isIdle := isInstalledAsDefined(release) && !slices.ContainsFunc(release.LookedUpObjects, mayBeEdited)
		for _, o := range objects {
			o.inIdleRelease = isIdle
		}
	}
}

func (o *Outcome) keepsSpecAndData() bool {
	if len(o.RenderedInHead) == 0 {
		return !o.Action.mayDelete()
	}
	return len(o.Old) > 0 && len(o.Desired) > 0 && SameFluxInput(o.Old[0], o.Desired[0])
}

// isInstalledAsDefined reports whether the cluster has the spec and the chart of a HelmRelease of the head.
func isInstalledAsDefined(release *target.Unit) bool {
	if !definedBy(release.OtherSide, manifest.HelmRelease) {
		return false
	}
	next, stored := release.Definition.Object, release.OtherSide.Definition.Object
	history := stored.Find("status", "history").Items() // The latest comes first.
	upgradesOnEveryCommit := next.Find("spec", "chart", "spec", "reconcileStrategy").Text() == "Revision"
	if len(history) == 0 || upgradesOnEveryCommit || ForcesUpgrade(stored, next) || !SameFluxInput(stored, next) {
		return false
	}

	version := history[0].Find("chartVersion").Text()
	// Flux can append the digest of an OCI artifact, or the generation of a HelmChart with values files.
	// With another chartRef, the suffix may be the commit.
	suffixStays := slices.Contains([]string{"", "OCIRepository"}, next.Find("spec", "chartRef", "kind").Text())
	hasVersion := version == release.ChartVersion || suffixStays && strings.HasPrefix(version, release.ChartVersion+"+")
	return hasVersion && history[0].Find("chartName").Text() == release.Chart
}

// ForcesUpgrade reports whether the next manifest of a HelmRelease has a new request to force an upgrade.
func ForcesUpgrade(stored, next *model.Object) bool {
	const forceAt = "reconcile.fluxcd.io/forceAt"
	request, isForced := next.Annotation(forceAt)
	handled, _ := stored.Annotation(forceAt)
	return isForced && request != handled
}

// SameFluxInput compares two versions of a Flux object, ConfigMap or Secret by what a release reads of them.
func SameFluxInput(a, b *model.Object) bool {
	return SameFluxSpec(a.Find("spec"), b.Find("spec")) && maps.Equal(manifest.DecodedData(a), manifest.DecodedData(b))
}

// specDefaults are the values that Flux's CRDs fill in, or that its controllers omit.
var specDefaults = []string{
	"version=*", "reconcileStrategy=ChartVersion", "provider=generic", "provider=cosign", "mode=HEAD", "force=false", "optional=false", "suspend=false",
	"deletionPropagation=background", "ignoreMissingValuesFiles=false",
}

// SameFluxSpec compares the specs of two Flux objects, ignoring intervals, timeouts and default values.
func SameFluxSpec(a, b model.Value) bool {
	// A HelmChart's sourceRef has no namespace or apiVersion, unlike the HelmRelease's template for it.
	isChart := a.Find("chart").IsScalar()
	skip := func(key string, value model.Value) bool {
		if key == "namespace" || key == "apiVersion" {
			return isChart
		}
		return strings.HasSuffix(strings.ToLower(key), "interval") || key == "timeout" || slices.Contains(specDefaults, key+"="+value.Text())
	}
	// Helm values and variables are the user's own data, in which a key such as "timeout" does count.
	exactlyEqual := func(keys ...string) bool {
		return manifest.Canonical(a.Find(keys...)) == manifest.Canonical(b.Find(keys...))
	}
	return a.Canonical(skip) == b.Canonical(skip) && exactlyEqual("values") && exactlyEqual("postBuild", "substitute")
}
