package render

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Output is the result of rendering a Job. Jobs with equal inputs share one Output.
type Output struct {
	Objects []*Object
	// Gaps stand for what could not be rendered, such as a remote chart.
	Gaps []Gap
	// Complete lists the kinds and namespaces that a typed list, such as a MachineList, has in full.
	Complete []model.Reference
	// Chart and ChartVersion are from Chart.yaml, if a chart was rendered.
	Chart, ChartVersion string
	// Asked are the calls of Helm's `lookup`, and Answered is the digest of their results.
	Asked    []partial.Call
	Answered string
	// UnevaluatedValues are the changed Helm values whose effect the objects do not show.
	UnevaluatedValues []string
	// Unbounded is true if unreadable values may make the chart render something machine-related.
	Unbounded bool

	stops []Stop
	// hiddenInputsDigest covers the fingerprints given to Recipe.HiddenInput.
	hiddenInputsDigest string
	// mayDifferInHelm3 is true if the objects may depend on the version of Helm.
	mayDifferInHelm3 bool
	// skippedKinds backs Unit.SkippedKinds.
	skippedKinds []model.GroupKind
	// crdTexts backs Unit.CRDText.
	crdTexts map[string][]byte
}

// dependsOnOtherRevision reports whether the output is valid for only one pair of base and head. Rendering
// one consults the other to classify a gap, and to decide whether a chart's templates need one.
func (out *Output) dependsOnOtherRevision() bool { return len(out.Gaps) > 0 || out.Chart != "" }

// Add adds copies of parsed objects.
func (out *Output) Add(objects []*model.Object) {
	for _, o := range objects {
		copied := *o // parsed files are shared
		out.Objects = append(out.Objects, &Object{Object: &copied})
	}
}

// Content classifies the objects.
func (out *Output) Content() (c manifest.Content) {
	for _, o := range out.Objects {
		c |= manifest.ContentOf(o.GroupKind())
	}
	return c
}

// DefaultNamespace gives a namespace to the namespaced objects that have none.
func (out *Output) DefaultNamespace(namespace string) {
	for _, o := range out.Objects {
		o.Namespace = cmp.Or(o.Namespace, namespace)
		if manifest.ClusterScoped(o.GroupKind()) {
			o.Namespace = ""
		}
	}
}

// finish sets default namespaces, replaces malformed objects by gaps, marks
// encrypted fields, and gives the unit's digest to the gaps that have none.
func (out *Output) finish(namespace, digest string) {
	out.DefaultNamespace(namespace)
	out.Objects = slices.DeleteFunc(out.Objects, func(o *Object) bool {
		gap, bad := Malformed(o.Object)
		if bad && needsGap(o.GroupKind()) {
			gap.Digests.Inputs = manifest.Hash(manifest.Canonical(o.Value))
			gap.Digests.blankVariables = blankVariablesOf(o)
			if kinds.OwnsMachines(o.GroupKind()) {
				gap.poolNamespace, _ = ownUnknownNamespace(o)
			}
			out.Gaps = append(out.Gaps, gap)
		}
		return bad
	})
	for _, o := range out.Objects {
		o.markEncrypted()
		// An Application is rendered before its own tool is known. Outside kustomize, that is kubectl or Argo CD.
		if gk := o.GroupKind(); gk == manifest.Application || gk == manifest.ApplicationSet {
			o.Object = manifest.MergedAsKubectlDoes(o.Object)
		}
	}
	for i := range out.Gaps {
		out.Gaps[i].Digests.Inputs = cmp.Or(out.Gaps[i].Digests.Inputs, digest)
	}
}

// blankVariablesOf returns the names of the blank variables in an object's name. They tell a Cluster named ${EAST}
// from one named ${WEST}.
func blankVariablesOf(o *Object) (texts string) {
	for _, p := range o.Placeholders {
		if p.Field == "metadata.name" && leavesNameBlank(p) {
			texts += p.Name + " "
		}
	}
	return texts
}

// needsGap reports whether a malformed object of a kind may hide a change of machines. A kapp App or PackageInstall whose
// name ytt computes is covered by the gap of the ytt templates.
func needsGap(gk model.GroupKind) bool {
	isCoreKind := gk.Group == ""
	return !isCoreKind && gk != kinds.MachineAutoscaler && gk != manifest.KappApp && gk != manifest.PackageInstall
}

// Merge adds what was rendered from a source. If that is another repository or commit, file names get its
// label as a prefix, so that they are not taken for files of the checkout.
func (out *Output) Merge(part *Output, s *Source) {
	for _, o := range part.Objects {
		if !s.IsRenderedRevision() {
			o = o.Relabel(s.Show)
		}
		out.Objects = append(out.Objects, o)
	}
	for _, gap := range part.Gaps {
		gap.File = s.Show(gap.File)
		out.Gaps = append(out.Gaps, gap)
	}
}
