package chart

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A release may have inputs that cannot be read: encrypted values, `lookup`, the cluster's capabilities.
// Package partial renders it with made-up stand-ins, and says which inputs (causes) each field depends on.
//
//	kind: MachineDeployment
//	...
//	version: {{ .Values.kubernetesVersion }}   # encrypted with SOPS
//
// Here the stand-in is the same in every revision, so comparing the objects would miss an upgrade. The
// field therefore gets a mark, with digests of its inputs to compare instead. The release also gets a
// gap: a note that something is unchecked, which needs an approval when its digests change.

// unpredictable are the causes for which the rendered output is not even probable: a `lookup`, or a
// branch on an encrypted value.
const unpredictable = partial.Lookup | partial.EncryptedBranch

// unknownMarker marks what depends on unknown inputs in the output of one release.
type unknownMarker struct {
	recipe *render.Recipe
	rel    *Release
	// rendered is Helm's text, with the causes of each field of each document.
	rendered *helm.Output
	// bounds says which kinds the text of the chart can produce at most.
	bounds func() outputBounds
	// templates returns the texts of the chart's templates by path.
	templates func() map[string]string
	// alternatives pairs rendered pools with their other forms, in branches that were not taken.
	alternatives alternativeForms

	// out has the parsed objects, and gets the marks and gaps.
	out   *render.Output
	risks rolloutRisks
}

// rolloutRisks sums up the unknown fields and unrendered objects that can replace machines.
type rolloutRisks struct {
	// unpredictableCauses are the causes of those that depend on an unpredictable input.
	unpredictableCauses partial.Causes
	hasEncryptedValue   bool
	// digests has one entry for each field or object.
	digests []string
}

// markUnknown marks the unknown fields in out, and adds a gap for each way in which they may roll a pool.
func markUnknown(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, rendered *helm.Output, out *render.Output) {
	u := &unknownMarker{
		recipe:       r,
		rel:          rel,
		rendered:     rendered,
		bounds:       sync.OnceValue(func() outputBounds { return boundsOf(r.Graph, c, visibleTexts(rel, options)) }),
		templates:    sync.OnceValue(c.Templates),
		alternatives: findAlternativeForms(out.Objects, rendered.Manifests),
		out:          out,
	}
	for _, m := range rendered.Manifests {
		for _, d := range m.Documents {
			u.markDocument(m.Template, d)
		}
	}

	if u.risks.unpredictableCauses.Has(unpredictable) {
		out.Gaps = append(out.Gaps, u.unpredictableFieldsGap())
	}
	if u.risks.hasEncryptedValue {
		out.Gaps = append(out.Gaps, u.encryptedValuesGap(options.Values))
	}
	if failure := cmp.Or(rendered.Undetermined, rendered.Failures.WithVersionSuffix); failure != "" {
		u.addObjectGap(u.failedEvaluationGap(options, failure))
	}
}

// addObjectGap adds a gap for whole objects. Unless it lists them, the release may produce anything.
func (u *unknownMarker) addObjectGap(gap render.Gap) {
	u.out.Gaps = append(u.out.Gaps, gap)
	if gap.Extent != render.OnlyListed {
		u.out.Unbounded = true
	}
}

// unpredictableFieldsGap returns the gap for fields that depend on a `lookup` or an encrypted condition. By
// default, a gap needs an approval after any edit of the release. With Digests.Effect, that digest must change too.
func (u *unknownMarker) unpredictableFieldsGap() render.Gap {
	causes := u.risks.unpredictableCauses
	gap := render.Gap{
		Reason: "a field that can replace machines " + u.reason(causes).String(),
		Cause:  render.MattersIfChanged,
		Bounds: render.Bounds{Extent: render.OnlyFields},
		Advice: u.advice(causes),
	}
	if causes.Has(partial.Lookup) {
		return gap // Any upgrade repeats the `lookup`, and the cluster may have changed since the last one.
	}

	if causes.Has(partial.Encrypted | partial.Assumed) { // It depends on values that cannot be read.
		gap.Detail = u.recipe.Unreadable() // the names of those files or Secrets
	}
	gap.Digests.Effect = u.risks.digest("branches")
	return gap
}

// encryptedValuesGap needs an approval if both the ciphertext and the affected fields change. The
// approval of a pool cannot serve for that, because it covers only the stand-ins.
func (u *unknownMarker) encryptedValuesGap(values Values) render.Gap {
	gap := render.ReviewGap("a field that can replace machines depends on encrypted values")
	ciphertexts := lists.SortedUnique(ciphertext.FindAllString(fmt.Sprint(values), -1))
	gap.Digests.Inputs = manifest.Hash(ciphertexts...)
	gap.Digests.Effect = u.risks.digest("values")
	gap.Extent = render.OnlyFields
	return gap
}

// failedEvaluationGap is for a chart that Helm renders, but in which package partial cannot trace the inputs.
func (u *unknownMarker) failedEvaluationGap(options helm.Release, failure string) render.Gap {
	gap := render.ReviewGap("it is unknown which fields depend on the inputs that cannot be read: " + failure)
	gap.Kind = render.LimitReached
	if u.rel.hasUnreadableSource() {
		gap.Advice = u.rel.untracedAdvice()
	}
	gap.Bounds = u.bounds().gapBounds(hiddenInputsOf(u.recipe, u.rel, options))
	return gap
}

var ciphertext = regexp.MustCompile(`ENC\[[^\]]*\]`)

// addField records a field by two digests: Token covers its text and unknown inputs, and Layout how they are
// assembled. If both are equal in two revisions, so is the real value, unless it depends on a lookup.
func (risks *rolloutRisks) addField(o *render.Object, field partial.Field) {
	risks.digests = append(risks.digests, manifest.Hash(o.Kind, o.Namespace, o.Name, fieldName(field.Path), field.Token, field.Layout))
	if field.Causes.Has(partial.Encrypted) {
		risks.hasEncryptedValue = true
	}
	if field.Causes.Has(unpredictable) {
		risks.unpredictableCauses = risks.unpredictableCauses.With(field.Causes)
	}
}

func (risks *rolloutRisks) addUnpredictableObject(spec partial.Field) {
	risks.digests = append(risks.digests, manifest.Hash(spec.Token, spec.Layout))
	risks.unpredictableCauses = risks.unpredictableCauses.With(spec.Causes)
}

// digest covers all fields and objects. label keeps the digests of two gaps apart.
func (risks *rolloutRisks) digest(label string) string {
	return manifest.Hash(append(lists.SortedUnique(risks.digests), label)...)
}

// markDocument marks the objects rendered from d, and adds a gap if d may also give other objects.
func (u *unknownMarker) markDocument(template string, d partial.Document) {
	if !d.Uncertain() {
		return
	}
	objects := u.objectsOf(template, d)
	for _, o := range objects {
		u.markObject(o, d)
	}
	if pool := u.alternatives.renderedPoolFor(d); pool != nil {
		u.markAlternative(pool, template, d)
		return
	}
	if len(objects) == 0 || mayHaveOtherKind(d) {
		u.addUnrenderedGap(template, d, specSummary(d))
	}
}

// objectsOf finds the rendered objects of a document: by template and kind, and by name if one matches.
func (u *unknownMarker) objectsOf(template string, d partial.Document) []*render.Object {
	if !isRendered(d) {
		return nil
	}
	ofKind := lists.Filter(u.out.Objects, func(o *render.Object) bool {
		return o.Origin.Template == template && slices.ContainsFunc(d.Kinds, func(kind partial.Scalar) bool { return kind.Text == o.Kind })
	})
	if named := lists.Filter(ofKind, func(o *render.Object) bool { return o.Name == d.Name.Text }); len(named) > 0 {
		return named
	}
	return ofKind
}

// markObject marks each field of o that has an unknown cause, and masks the stand-ins. d is its document.
func (u *unknownMarker) markObject(o *render.Object, d partial.Document) {
	if !u.out.Unbounded && kinds.MachineRelated(o.Object) {
		u.out.Unbounded = true // It means that the unreadable values may produce anything machine-related.
	}
	object := objectFacts{
		kind:               o.GroupKind(),
		value:              o.Value,
		changeDigest:       u.recipe.StepState.ChangeDigest(),
		mayReplaceMachines: func() bool { return mayReplaceMachines(o, u.out.Objects) },
	}

	// d.Guard stands for the `if` conditions around the whole object, and is compared like a field.
	const guardIndex = 0
	var maskedPaths [][]string
	for i, field := range append([]partial.Field{d.Guard}, d.Fields...) {
		class, isUnknown := classifyField(field, object)
		if !isUnknown {
			continue
		}

		class.mark.Guard = i == guardIndex
		u.addMark(o, class.mark, field.Causes)
		if class.mayRoll {
			u.risks.addField(o, field)
		}
		if class.needsMask {
			maskedPaths = append(maskedPaths, field.Path)
		}
	}
	maskStandIns(o, maskedPaths)
}

func (u *unknownMarker) addMark(o *render.Object, mark render.Opaque, causes partial.Causes) {
	mark.Reason = u.reason(causes)
	mark.Remedy = u.valuesRemedy(causes)
	if u.staysUnanswered(causes) {
		mark.Remedy = model.ReviewAdvice
	}
	if causes.Has(partial.Lookup) {
		// A chart may keep a random value stable by looking it up, so the `lookup` is the real cause.
		o.Opaque = slices.DeleteFunc(o.Opaque, func(old render.Opaque) bool { return old.Random && old.Field == mark.Field })
	}
	o.Opaque = append(o.Opaque, mark)
}
