package compare

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// TemplateChange is a field that differs in a template that a topology generates. It shows what an
// edited variable or patch does to the machines.
type TemplateChange struct {
	Kind string `json:"kind"`
	Path string `json:"path"`
	// From and To are masked like those of a Cause.
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
}

// String is "DockerMachineTemplate spec.template.spec.customImage a -> b".
func (c TemplateChange) String() string {
	return c.Kind + " " + Cause{Path: c.Path, From: c.From, To: c.To}.String()
}

// templateChanges compares the templates that are generated for one pool before and after the change.
func (t *topology) templateChanges(before, after engine.Made) []TemplateChange {
	var fields, inPatches []TemplateChange
	for _, ref := range slices.Sorted(maps.Keys(after.Templates)) {
		fields = append(fields, t.changesBelow(before.Templates[ref], after.Templates[ref], "spec")...)
		inPatches = append(inPatches, changesInPatches(before.Templates[ref], after.Templates[ref])...)
	}
	// A control plane has no bootstrap template, and holds that configuration itself.
	fields = append(fields, t.changesBelow(before.Object, after.Object, "spec", "kubeadmConfigSpec")...)
	return slices.Concat(fields, inPatches, changesInPatches(before.Object, after.Object))
}

// changesBelow lists the differences at or below a path of two generated objects.
func (t *topology) changesBelow(old, updated engine.Object, path ...string) []TemplateChange {
	// Fields can move between API versions, so those are not compared.
	if old["apiVersion"] != updated["apiVersion"] || old["kind"] != updated["kind"] {
		return nil
	}

	kind, _ := updated["kind"].(string)
	apiVersion, _ := updated["apiVersion"].(string)
	from, _, _ := unstructured.NestedFieldNoCopy(old, path...)
	to, _, _ := unstructured.NestedFieldNoCopy(updated, path...)

	var out []TemplateChange
	for _, d := range engine.Differences(strings.Join(path, "."), from, to) {
		if t.isFieldMasked(apiVersion, d.Path) {
			d.From = maskedText(d.From)
			d.To = maskedText(d.To)
		}
		out = append(out, TemplateChange{Kind: kind, Path: d.Path, From: d.From, To: d.To})
	}
	return out
}

// isFieldMasked reports whether the values of a generated field must be hidden. Bootstrap configuration
// may hold a secret anywhere, so only the other fields of infrastructure templates can be shown.
func (t *topology) isFieldMasked(apiVersion, path string) bool {
	isInfrastructure := strings.HasPrefix(apiVersion, "infrastructure.")
	if !isInfrastructure || mask.IsBootstrapPath(path) {
		return true
	}
	return t.before.mustMask(path) || t.after.mustMask(path)
}

func maskedText(text string) string {
	if text == "" {
		return ""
	}
	return wording.HiddenValue
}

var identifiers = regexp.MustCompile(`\w+`)

// mustMask reports whether a patch may write a value to the field that must not be shown: a variable
// whose name suggests a secret, or the name of a pool or Cluster. Pools that differ only in their names
// share one list of changes, so a name in it might belong to another pool.
func (state *topologyState) mustMask(field string) bool {
	if !state.hasClass() {
		return false
	}
	masked, known := state.blueprint.maskedFields.Load(field)
	if !known {
		masked = state.blueprint.writesMaskedValue(field)
		state.blueprint.maskedFields.Store(field, masked)
	}
	return masked.(bool)
}

// writesMaskedValue is mustMask without the cache. Of a field such as spec.template.spec.ami.id, it
// looks only at the top-level name, ami, so it may mask more than it has to.
func (b *blueprint) writesMaskedValue(field string) bool {
	topField := identifiers.FindString(strings.TrimPrefix(strings.TrimPrefix(field, "spec.template."), "spec."))
	isMaskedWrite := func(op model.Value) bool {
		return mayPatchField(op, topField) && b.isMaskedSource(op.Get("valueFrom"))
	}
	for _, patch := range b.class.Get("spec", "patches").Items() {
		for _, definition := range patch.Get("definitions").Items() {
			if slices.ContainsFunc(definition.Get("jsonPatches").Items(), isMaskedWrite) {
				return true
			}
		}
	}
	return false
}

// mayPatchField reports whether a JSON patch mentions a top-level field, or replaces the whole spec.
func mayPatchField(op model.Value, topField string) bool {
	path := op.Get("path").Text()
	replacesSpec := strings.HasPrefix("/spec/template/spec", path) //nolint:gocritic // path is the prefix: the spec, or a parent of it
	return replacesSpec || strings.Contains(path, topField)
}

// isMaskedSource reports whether a patch's valueFrom may yield a secret, or the name of a pool or Cluster.
func (b *blueprint) isMaskedSource(valueFrom model.Value) bool {
	if mentionsSecretName(valueFrom) {
		return true
	}
	anyPatchWritesName := b.builtinUsage.writesName
	return anyPatchWritesName && builtinUsageOf(valueFrom).writesName
}

// mentionsSecretName reports whether a word in a patch's variable or template suggests a secret. It asks
// whether a harmless value could be printed from a field whose path consists of those words.
func mentionsSecretName(valueFrom model.Value) bool {
	const harmlessValue = "value"
	words := identifiers.FindAllString(valueFrom.Get("variable").Text()+" "+valueFrom.Get("template").Text(), -1)
	return !mask.IsPrintable(strings.Join(words, "."), harmlessValue)
}
