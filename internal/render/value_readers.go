package render

import (
	"bytes"
	"errors"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MayHideValueReaders reports whether a unit lacks remote content that may have a HelmRelease or
// Kustomization, and so may read any ConfigMap or Secret.
//
// Few charts have those, and without --fetch every add-on lacks its chart. So a chart counts only if its
// download failed, or if its values suggest machines.
func (u *Unit) MayHideValueReaders() bool {
	return slices.ContainsFunc(u.Gaps, func(gap Gap) bool {
		switch {
		case u.NotApplied, gap.Excluded, gap.Extent != AnyObjects, gap.Cause != Unavailable:
			return false
		case u.Kind == string(discover.Submodule), errors.Is(gap.Err, errMissingSubmodule), gap.Kind.IsDownloadableEntry():
			return true
		case !fetch.IsUnavailable(gap.Err):
			return false
		}
		isInHelmCharts := gap.kustomize.omitted && gap.Kind == OrdinaryGap
		mayBeAddOn := u.installsChart() && gap.Kind != SourceUnread || isInHelmCharts && !slices.ContainsFunc(u.node.inputFiles, u.refersToValues)
		return !mayBeAddOn || errors.Is(gap.Err, fetch.ErrFailed) || u.ValuesShowMachines()
	})
}

var valuesReference = regexp.MustCompile(`(?i)substituteFrom|values(From|ConfigMap|Secret)`)

func (u *Unit) refersToValues(file string) bool {
	text, err := u.Graph().Tree.ReadFile(file)
	return err == nil && valuesReference.Match(text)
}

// MayGainValueReaders reports whether a newer version of a unit's remote content may read a ConfigMap or
// Secret that the rendered version does not. The chart of an add-on is assumed to remain one, even if its
// values suggest machines, as Kuma's controlPlane does.
func MayGainValueReaders(u *Unit) bool {
	definesUnit := func(o *Object) bool { return manifest.DefinesUnit(o.GroupKind()) }
	isFolder := func(source model.Value) bool { return source.Find("path").Text() != "" }
	hasFolder := u.Definition != nil && slices.ContainsFunc(u.Definition.Find("spec", "sources").Items(), isFolder)
	return !u.installsChart() || hasFolder || u.LeadsToPools() || slices.ContainsFunc(u.Objects, definesUnit)
}

// MissingValueSources lists the ConfigMaps and Secrets that the unit names, as in valuesFrom, and that git lacks.
func (u *Unit) MissingValueSources() []model.Reference {
	if u.node == nil {
		return nil
	}
	return lists.FilterMap(u.node.lookups, func(l lookup) (model.Reference, bool) {
		return l.ref, isConfigMapOrSecret(l.ref) && l.ref != ClusterSecrets && len(l.found) == 0
	})
}

// TakesValuesFrom reports whether a name that the unit looked up led to the given object in git.
func (u *Unit) TakesValuesFrom(ref model.Reference) bool {
	return u.node != nil && slices.ContainsFunc(u.node.lookups, func(l lookup) bool {
		return slices.ContainsFunc(l.found, func(o providedObject) bool { return o.Reference() == ref })
	})
}

func (u *Unit) installsChart() bool { return u.Remote() || u.Kind == manifest.HelmRelease.Kind }

var kindsWithPodSpec = []model.GroupKind{
	{Group: "apps", Kind: "Deployment"},
	{Group: "apps", Kind: "StatefulSet"},
	{Group: "apps", Kind: "DaemonSet"},
	{Group: "batch", Kind: "Job"},
	{Group: "batch", Kind: "CronJob"},
	{Kind: "Pod"},
}

// HasWorkloadThatReads reports whether a Deployment or the like in the unit's files mounts a ConfigMap or
// Secret, or takes variables from it. It parses those files again, because Objects omits workloads.
func (u *Unit) HasWorkloadThatReads(ref model.Reference) bool {
	g := u.Graph()
	if g == nil || g.Remote == nil || g.Remote.Cluster.ParserFor == nil {
		return false
	}
	reads := func(o *model.Object) bool {
		mayShareNamespace := o.Namespace == "" || o.Namespace == ref.Namespace
		return slices.Contains(kindsWithPodSpec, o.GroupKind()) && mayShareNamespace && podSpecReads(o.Find("spec"), ref)
	}
	for _, name := range u.node.inputFiles {
		text, err := g.Tree.ReadFile(name)
		if err != nil || !bytes.Contains(text, []byte(ref.Name)) {
			continue
		}
		for _, kind := range kindsWithPodSpec {
			parse := g.Remote.Cluster.ParserFor(kind)
			if slices.ContainsFunc(parse(name, text, manifest.WithoutPositions).Objects, reads) {
				return true
			}
		}
	}
	return false
}

// podReferenceFields are the fields with which a pod names an object of each kind.
var podReferenceFields = map[model.GroupKind][]string{
	manifest.ConfigMap: {"configMap", "configMapRef", "configMapKeyRef"},
	manifest.Secret:    {"secret", "secretRef", "secretKeyRef"},
}

// podSpecReads searches v, which contains the spec of a pod at any depth.
func podSpecReads(v model.Value, ref model.Reference) bool {
	for key, field := range v.Fields() {
		hasName := field.Find("name").Text() == ref.Name || field.Find("secretName").Text() == ref.Name
		if hasName && slices.Contains(podReferenceFields[ref.GroupKind], key) || podSpecReads(field, ref) {
			return true
		}
	}
	return slices.ContainsFunc(v.Items(), func(item model.Value) bool { return podSpecReads(item, ref) })
}
