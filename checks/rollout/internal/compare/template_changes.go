package compare

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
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

// templateChanges compares what the two sides generate for one pool.
func (t *topology) templateChanges(before, after engine.Made) []TemplateChange {
	var out []TemplateChange
	add := func(old, updated engine.Object, path string, from, to any) {
		// Fields can move between API versions, so those are not compared.
		if old["apiVersion"] != updated["apiVersion"] || old["kind"] != updated["kind"] {
			return
		}

		kind, _ := updated["kind"].(string)
		apiVersion, _ := updated["apiVersion"].(string)
		for _, d := range engine.Differences(path, from, to) {
			if t.isFieldMasked(apiVersion, d.Path) {
				d.From = maskedText(d.From)
				d.To = maskedText(d.To)
			}
			out = append(out, TemplateChange{Kind: kind, Path: d.Path, From: d.From, To: d.To})
		}
	}
	for _, ref := range slices.Sorted(maps.Keys(after.Templates)) {
		old := before.Templates[ref]
		updated := after.Templates[ref]
		add(old, updated, "spec", old["spec"], updated["spec"])
	}

	const config = "kubeadmConfigSpec"
	add(before.Object, after.Object, "spec."+config, specOf(before.Object)[config], specOf(after.Object)[config])
	return out
}

// isFieldMasked reports whether the values of a generated field may hold a secret.
func (t *topology) isFieldMasked(apiVersion, path string) bool {
	if !strings.HasPrefix(apiVersion, "infrastructure.") || mask.IsBootstrapPath(path) {
		return true
	}
	return t.before.mustMask(path) || t.after.mustMask(path)
}

func maskedText(text string) string {
	if text == "" {
		return ""
	}
	return maskedValue
}

var identifiers = regexp.MustCompile(`\w+`)

// mustMask reports whether a patch may write a value to the field that must not be shown: a variable
// whose name suggests a secret, or the name of a pool or Cluster. Pools that differ only in their names
// share one list of changes, so a name in it might belong to another pool.
func (side *topologySide) mustMask(field string) bool {
	if side.blueprint == nil {
		return false
	}
	masked, known := side.blueprint.maskedFields.Load(field)
	if !known {
		masked = side.blueprint.writesMaskedValue(field)
		side.blueprint.maskedFields.Store(field, masked)
	}
	return masked.(bool)
}

// writesMaskedValue implements mustMask. A patch counts if its path mentions the field's top-level
// name, or replaces a parent.
func (b *blueprint) writesMaskedValue(field string) bool {
	topField := identifiers.FindString(strings.TrimPrefix(strings.TrimPrefix(field, "spec.template."), "spec."))
	isMaskedWrite := func(op model.Value) bool {
		if path := op.Get("path").Text(); !strings.Contains(path, topField) && !strings.HasPrefix("/spec/template/spec", path) { //nolint:gocritic // the patch may replace a parent
			return false
		}
		from := op.Get("valueFrom")
		names := identifiers.FindAllString(from.Get("variable").Text()+" "+from.Get("template").Text(), -1)
		if !mask.IsPrintable(strings.Join(names, "."), "value") {
			return true
		}
		return b.builtinUsage.writesName && builtinUsageOf(from).writesName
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
