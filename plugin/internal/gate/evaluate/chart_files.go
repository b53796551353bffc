package evaluate

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Helm loads all files of a chart, but the templates choose which of them to output. Suppose that a change
// gives the MachineDeployment in shop/files/pool.yaml another image:
//
//   - If a template outputs the file with .Files.Get, the pool gets a verdict like any other.
//   - If none does, something else may apply the file, so the edit needs an approval.
//
// This file tells the two apart by looking for the same edit in the chart's output.

// editMissingFromOutput names a machine-related object that a chart's file changes, if the output of
// the releases of that chart does not change likewise. Otherwise it returns "".
func editMissingFromOutput(change *pipeline.Change, name string, machineKinds kinds.Set) string {
	file := change.Files[name]
	before, after := file.Manifests()
	var edits []*objectChange
	for _, c := range changesBetween(objectsOf(before), objectsOf(after)) {
		onlyMetadata := c.action == updated && !slices.ContainsFunc(c.fields, c.mayHaveEffect)
		if machineKinds.ShapesMachines(c.object()) && !onlyMetadata {
			edits = append(edits, c)
		}
	}

	isTemplate := after != nil && after.Err != nil // it is not valid YAML
	if len(edits) == 0 && !isTemplate {
		return ""
	}

	oldOutput := outputOfReaders(change.Units.Base, name)
	newOutput := outputOfReaders(change.Units.Head, name)
	if isTemplate {
		_, text := file.Texts()
		return kindMissingFromOutput(text, newOutput)
	}

	outputChanges := changesBetween(oldOutput, newOutput)
	for _, edit := range edits {
		o := edit.object()
		switch {
		case slices.ContainsFunc(outputChanges, edit.mayExplain): // the output shows it
		case edit.action == created && existsUnchangedInBase(change, o): // it moved to this file
		case edit.action == created && containsKindAndName(newOutput, o): // the chart outputs it
		case edit.action == deleted && containsKindAndName(oldOutput, o): // the chart did output it
		default:
			return o.Kind + " " + o.Name
		}
	}
	return ""
}

// outputOfReaders returns the rendered objects of the releases and other units that load a file.
func outputOfReaders(units []*target.Unit, file string) []*model.Object {
	var out []*model.Object
	for _, u := range units {
		if !slices.Contains(u.InputFiles, file) {
			continue
		}
		for _, o := range u.Objects {
			out = append(out, o.Object)
		}
	}
	return out
}

// changesBetween compares two lists of objects, paired by name. Objects of the same name are paired in order.
func changesBetween(before, after []*model.Object) []*objectChange {
	unpaired := map[model.Reference][]*model.Object{}
	for _, o := range before {
		unpaired[o.Reference()] = append(unpaired[o.Reference()], o)
	}
	var out []*objectChange
	for _, o := range after {
		var old *model.Object
		if same := unpaired[o.Reference()]; len(same) > 0 {
			old = same[0]
			unpaired[o.Reference()] = same[1:]
		}
		if c := compareObjects(old, o, ""); c != nil {
			out = append(out, c)
		}
	}
	for _, o := range before {
		if slices.Contains(unpaired[o.Reference()], o) {
			out = append(out, &objectChange{action: deleted, old: o})
		}
	}
	return out
}

// mayExplain reports whether a change of the output may be the result of c. Names need not match, since
// a template may set them.
func (c *objectChange) mayExplain(output *objectChange) bool {
	if output.object().GroupKind() != c.object().GroupKind() {
		return kinds.EmbedsMachineManifest(output.object()) // The template may put the file into a ConfigMap.
	}
	if output.action != updated || c.action != updated {
		// A creation or deletion has no edited fields to compare, so the same action or name must do.
		return output.action == c.action || output.object().Name == c.object().Name
	}
	changed := paths(output.fields)
	for _, path := range paths(c.fields) {
		if !slices.Contains(changed, path) {
			return false
		}
	}
	return true
}

func containsKindAndName(objects []*model.Object, o *model.Object) bool {
	return slices.ContainsFunc(objects, func(other *model.Object) bool {
		return other.GroupKind() == o.GroupKind() && other.Name == o.Name
	})
}

// kindMissingFromOutput names a machine-related kind that appears in a template's text but not in the
// output, or returns "".
func kindMissingFromOutput(text []byte, output []*model.Object) string {
	if slices.ContainsFunc(output, kinds.EmbedsMachineManifest) {
		return ""
	}
	// Put the text into a dummy object, so that kinds.EmbeddedManifests finds the manifests in it.
	wrapper := &yaml.Node{Kind: yaml.MappingNode}
	manifest.SetAt(wrapper, []string{"text"}, manifest.StringNode(string(text)))
	for _, embedded := range kinds.EmbeddedManifests(model.NewObject(wrapper, model.Origin{})) {
		if !slices.ContainsFunc(output, func(o *model.Object) bool { return embedded.HasKind(o.GroupKind()) }) {
			return "a templated " + embedded.Kind
		}
	}
	return ""
}

// isUnusedChartFile reports whether a changed file lies in a chart, but no release takes values from it,
// and no output changes with it.
func isUnusedChartFile(change *pipeline.Change, name string) bool {
	templatesMayReadIt := false
	for _, u := range change.Units.HeadAndBase() {
		if !slices.Contains(u.InputFiles, name) {
			continue
		}
		if u.IsVariantWith(name) && u.VariantShowsEdit() {
			return false // The chart was also rendered with this file as its values, and that shows the edit.
		}
		installsChartWithoutTheseValues := change.Files[name].IsUnusedValuesIn(u.Unit)
		if !installsChartWithoutTheseValues {
			return false
		}
		templatesMayReadIt = templatesMayReadIt || slices.ContainsFunc(u.Charts(), chart.MayReadFiles)
	}

	if !templatesMayReadIt {
		return true
	}
	oldOutput, newOutput := outputOfReaders(change.Units.Base, name), outputOfReaders(change.Units.Head, name)
	return len(changesBetween(oldOutput, newOutput)) == 0
}
