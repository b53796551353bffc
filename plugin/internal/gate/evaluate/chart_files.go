package evaluate

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A chart reads all its files, but its templates choose which of them to output. Something
// else may apply the others, so reading a file does not account for its change.

// notInOutput names something machine-related that a file of a chart changes, unless the
// output of the units that read the file changes likewise.
func notInOutput(change *pipeline.Change, name string, machineKinds []kinds.Link) string {
	file := change.Files[name]
	before, after := file.Manifests()
	var edits []*objectChange
	for _, c := range changesBetween(objectsOf(before), objectsOf(after)) {
		onlyMetadata := c.action == updated && !slices.ContainsFunc(c.fields, c.mayAct)
		if kinds.ShapesMachines(c.object(), machineKinds) && !onlyMetadata {
			edits = append(edits, c)
		}
	}
	templated := after != nil && after.Err != nil
	if len(edits) == 0 && !templated {
		return ""
	}
	oldOutput := outputOfReaders(change.Units.Base, name)
	newOutput := outputOfReaders(change.Units.Head, name)
	if templated {
		_, text := file.Texts()
		return kindNotInOutput(text, newOutput)
	}
	shown := changesBetween(oldOutput, newOutput)
	for _, edit := range edits {
		o := edit.object()
		switch {
		case slices.ContainsFunc(shown, edit.showsIn):
		case edit.action == created && inBase(change, o): // it moved here
		case edit.action == created && sameKindAndName(newOutput, o):
		case edit.action == deleted && sameKindAndName(oldOutput, o):
		default:
			return o.Kind + " " + o.Name
		}
	}
	return ""
}

func outputOfReaders(units []*target.Unit, file string) []*model.Object {
	var out []*model.Object
	for _, u := range units {
		if !slices.Contains(u.Inputs, file) {
			continue
		}
		for _, o := range u.Objects {
			out = append(out, o.Object)
		}
	}
	return out
}

// changesBetween pairs objects by their names. Those of one name are paired in their order.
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

// showsIn reports whether a change of the output may be the result of c. Names are left aside,
// since a template may set them.
func (c *objectChange) showsIn(output *objectChange) bool {
	if output.object().GroupKind() != c.object().GroupKind() {
		return kinds.Embeds(output.object())
	}
	if output.action != updated || c.action != updated {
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

func sameKindAndName(objects []*model.Object, o *model.Object) bool {
	return slices.ContainsFunc(objects, func(other *model.Object) bool {
		return other.GroupKind() == o.GroupKind() && other.Name == o.Name
	})
}

// kindNotInOutput names a machine-related kind of which text that is no YAML has a manifest,
// and the output has none.
func kindNotInOutput(text []byte, output []*model.Object) string {
	if slices.ContainsFunc(output, kinds.Embeds) {
		return ""
	}
	holder := &yaml.Node{Kind: yaml.MappingNode}
	manifest.Set(holder, []string{"text"}, manifest.String(string(text)))
	for _, held := range kinds.Embedded(model.NewObject(holder, model.Origin{})) {
		if !slices.ContainsFunc(output, func(o *model.Object) bool { return held.HasKind(o.GroupKind()) }) {
			return "a templated " + held.Kind
		}
	}
	return ""
}

// isOnlyCarried reports whether a changed file lies in a chart, and no unit takes values from it.
func isOnlyCarried(change *pipeline.Change, name string) bool {
	mayBeRead := false
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		if !slices.Contains(u.Inputs, name) {
			continue
		}
		if isVariantWith(u, name) && showsEdit(u) {
			return false
		}
		if !change.Files[name].IsOnlyCarriedBy(u.Unit) {
			return false
		}
		mayBeRead = mayBeRead || slices.ContainsFunc(render.ChartsOf(u.Unit), chart.MayReadFiles)
	}

	if !mayBeRead {
		return true
	}
	return len(changesBetween(outputOfReaders(change.Units.Base, name), outputOfReaders(change.Units.Head, name))) == 0
}
