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

// TemplateChange is a field that differs in a template which a topology generates: what
// the edited variable or patch does to the machines.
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
		// Across API versions fields move without changing.
		if old["apiVersion"] != updated["apiVersion"] || old["kind"] != updated["kind"] {
			return
		}

		kind, _ := updated["kind"].(string)
		apiVersion, _ := updated["apiVersion"].(string)
		for _, d := range engine.Differences(path, from, to) {
			if t.masksField(apiVersion, d.Path) {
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

// masksField reports whether the values of a generated field may hold a secret.
func (t *topology) masksField(apiVersion, path string) bool {
	if !strings.HasPrefix(apiVersion, "infrastructure.") || mask.Bootstrap(path) {
		return true
	}
	return t.before.masks(path) || t.after.masks(path)
}

func maskedText(text string) string {
	if text == "" {
		return ""
	}
	return changed
}

var identifiers = regexp.MustCompile(`\w+`)

// masks reports whether a patch may write a value to the field that must not be shown: a
// variable with the name of a secret, or a name, since pools that differ only in their
// names share one result.
func (v *view) masks(field string) bool {
	if v.blueprint == nil {
		return false
	}
	masked, known := v.blueprint.masked.Load(field)
	if !known {
		masked = v.blueprint.writesPrivate(field)
		v.blueprint.masked.Store(field, masked)
	}
	return masked.(bool)
}

func (b *blueprint) writesPrivate(field string) bool {
	top := identifiers.FindString(strings.TrimPrefix(strings.TrimPrefix(field, "spec.template."), "spec."))
	private := func(op model.Value) bool {
		if path := op.Get("path").Text(); !strings.Contains(path, top) && !strings.HasPrefix("/spec/template/spec", path) { //nolint:gocritic // the patch may replace a parent
			return false
		}
		from := op.Get("valueFrom")
		names := identifiers.FindAllString(from.Get("variable").Text()+" "+from.Get("template").Text(), -1)
		if !mask.Printable(strings.Join(names, "."), "value") {
			return true
		}
		return b.depends.written && dependsOn(from).written
	}
	for _, patch := range b.class.Get("spec", "patches").Items() {
		for _, definition := range patch.Get("definitions").Items() {
			if slices.ContainsFunc(definition.Get("jsonPatches").Items(), private) {
				return true
			}
		}
	}
	return false
}
