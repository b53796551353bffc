package compare

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/patchdiff"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Talos keeps nearly all of a machine's configuration in patches, whose values are hidden. So a report names the
// settings that differ in them:
//
//	Cause, which baselines store   spec.strategicPatches changed
//	Report                         spec.strategicPatches: machine.kubelet.extraArgs.cloud-provider removed

// editsInPatch returns the settings that differ in the patches to which an edit belongs. It returns nil for
// any other edit, and if the patches cannot be compared.
func (source editedObject) editsInPatch(e edit) []wording.Edit {
	for _, field := range provider.InlinePatchFields(source.new.Kind) {
		edited := enclosingPatches(source.objectWith(e), field, e.value())
		if !edited.Present() {
			continue
		}
		// A snapshot has only an excerpt of an edited patch, so most of its settings would seem to be removed.
		if source.old.Mentions(format.ChecksumPrefix) || source.new.Mentions(format.ChecksumPrefix) {
			return nil
		}

		old, oldErr := decodeIfPresent(enclosingPatches(source.old, field, e.old))
		changed, newErr := decodeIfPresent(enclosingPatches(source.new, field, e.new))
		if oldErr != nil || newErr != nil {
			return nil
		}
		return diffPatches(edited.Path(), old, changed)
	}
	return nil
}

// enclosingPatches returns v if it is the whole field of patches, or the item of that field which contains v.
// The result is absent if v is elsewhere.
func enclosingPatches(o *model.Object, field string, v model.Value) model.Value {
	path := v.Path()
	if path == field {
		return v
	}
	below, isInItem := strings.CutPrefix(path, field+"[")
	if !isInItem {
		return model.Value{}
	}
	index, _, _ := strings.Cut(below, "]")
	return o.Follow(field + "[" + index + "]")
}

func decodeIfPresent(v model.Value) (any, error) {
	if !v.Exists() {
		return nil, nil
	}
	return poolspec.Decode(v)
}

// changesInPatches lists the settings that differ in the patches of two generated objects.
func changesInPatches(old, updated engine.Object) []TemplateChange {
	kind, _ := updated["kind"].(string)
	if old["kind"] != kind {
		return nil
	}

	var out []TemplateChange
	for _, field := range provider.InlinePatchFields(kind) {
		from, _, _ := unstructured.NestedFieldNoCopy(old, strings.Split(field, ".")...)
		to, _, _ := unstructured.NestedFieldNoCopy(updated, strings.Split(field, ".")...)
		for _, e := range diffPatches(field, from, to) {
			out = append(out, TemplateChange{Kind: kind, Path: e.Path, From: e.From, To: e.To})
		}
	}
	return out
}

func diffPatches(field string, old, changed any) []wording.Edit {
	return withPathPrefix(field+": ", patchdiff.Diff(old, changed))
}

func withPathPrefix(prefix string, edits []wording.Edit) []wording.Edit {
	return lists.Map(edits, func(e wording.Edit) wording.Edit {
		e.Path = prefix + e.Path
		return e
	})
}

// expandPatchEdits replaces each cause in a patch by one cause for each of its settings. All but the first of
// those go last, so that a long patch does not push the other causes out of a report.
func expandPatchEdits(causes []Cause) []Cause {
	var leading, trailing []Cause
	expanded := map[string]bool{}
	for _, c := range causes {
		settings := lists.Map(c.PatchEdits, func(e wording.Edit) Cause {
			setting := c
			setting.Field, setting.From, setting.To, setting.PatchEdits = e.Path, e.From, e.To, nil
			return setting
		})
		if len(settings) == 0 {
			leading = append(leading, c)
			continue
		}

		// Several edits of one JSON patch operation all have the settings of that operation.
		if patch := strings.Join(c.Via, "\n") + settings[0].Describe(); !expanded[patch] {
			expanded[patch] = true
			leading, trailing = append(leading, settings[0]), append(trailing, settings[1:]...)
		}
	}
	return append(leading, trailing...)
}
