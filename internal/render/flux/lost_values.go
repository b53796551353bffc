package flux

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/apis/meta"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A source of values that git lacks may exist in the cluster, so a release is normally rendered without it. That is
// misleading if the change takes the source away:
//
//	valuesFrom: [{kind: ConfigMap, name: shop-values}]
//	configMapGenerator: [{name: shop-values, files: [values.yaml]}]   # makes shop-values-5f7g9h2k4m
//
// Flux then fails the release, and never applies the chart's defaults. Only both revisions together show this.

// DiscardOutputOfLostValues replaces the output of a HelmRelease with a gap if the change takes away a required source
// of its values. It reports whether it did. An add-on keeps its output, which shows that it has no machines.
func DiscardOutputOfLostValues(base, head *render.Unit) bool {
	if head.Kind != manifest.HelmRelease.Kind || head.Definition == nil || head.Pending || head.Excluded || head.NotApplied {
		return false
	}
	missing := head.MissingValueSources()
	if len(missing) == 0 || head.ChangeDigest == base.ChangeDigest || !slices.ContainsFunc(base.Objects, isAboutMachines) {
		return false
	}
	if slices.ContainsFunc(head.Gaps, func(gap render.Gap) bool { return gap.Cause.FailsForReal() }) {
		return false // That fault is the news.
	}

	for _, entry := range head.Definition.Find("spec", "valuesFrom").Items() {
		var from meta.ValuesReference
		// A missing source with a targetPath leaves only one value unknown, so the rest of the output is true.
		if manifest.Decode(entry, &from) != nil || from.Optional || from.TargetPath != "" {
			continue
		}
		ref := model.Reference{GroupKind: model.GroupKind{Kind: from.Kind}, Namespace: head.Definition.Namespace, Name: from.Name}
		if !slices.Contains(missing, ref) || slices.Contains(base.MissingValueSources(), ref) {
			continue
		}
		if gap, isLost := lostValuesGap(base, head, ref, from.GetValuesKey()); isLost {
			gap.Position, gap.Digests.Inputs = head.Definition.At(entry), head.ChangeDigest
			head.Objects, head.Gaps = nil, []render.Gap{gap}
			return true
		}
	}
	return false
}

func isAboutMachines(o *render.Object) bool {
	return manifest.ContentOf(o.GroupKind()).Has(manifest.Clusters | manifest.Machines)
}

// hashSuffix is what kustomize appends to the name of a generated ConfigMap or Secret.
var hashSuffix = regexp.MustCompile(`^-[a-z0-9]{10}$`)

// lostValuesGap says what became of a source that only the head lacks. isLost is false for a further source from
// outside git, and for one that could not be read in the base either.
func lostValuesGap(base, head *render.Unit, ref model.Reference, key string) (_ render.Gap, isLost bool) {
	name := ref.Kind + " " + ref.Name
	mayBeSource := func(o *render.Object) bool {
		return o.GroupKind() == ref.GroupKind && cmp.Or(o.Namespace, ref.Namespace) == ref.Namespace && strings.HasPrefix(o.Name, ref.Name)
	}

	if head.Parent != nil {
		for _, o := range lists.Filter(head.Parent.Objects, mayBeSource) {
			if hashSuffix.MatchString(strings.TrimPrefix(o.Name, ref.Name)) {
				reason := "it needs the values of " + name + ", but kustomize names that " + o.Name
				return render.NewGap(reason, "set disableNameSuffixHash: true in the options of the generator of "+name), true
			}
		}
	}

	wasRead := slices.ContainsFunc(base.Providers, func(provider *render.Unit) bool {
		return slices.ContainsFunc(provider.Objects, func(o *render.Object) bool {
			return o.Name == ref.Name && mayBeSource(o) && chart.ReadableValues(manifest.DecodedData(o.Object)[key])
		})
	})
	gap := render.Gap{Reason: "the change removes " + name + ", whose values it needs"}
	gap.Advice.Remedy = model.AdviseOrReview("restore " + name + ", or correct spec.valuesFrom")
	return gap, wasRead
}
