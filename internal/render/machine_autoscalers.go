package render

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MachineAutoscalers has the names of the OpenShift MachineSets that a MachineAutoscaler scales. Its operator writes the
// limits into the MachineSet in the cluster, so the manifest of that set shows no autoscaler.
type MachineAutoscalers struct {
	targets map[string]bool
	// mayScaleAny is true if a template or a variable decides a target.
	mayScaleAny bool
}

// scaleTarget captures the name of a scaleTargetRef. It also finds one inside a Policy or a template.
var scaleTarget = regexp.MustCompile(`(?s)\bscaleTargetRef\b.*?\bname["']?: *["']?([^\s"',}]*)`)

// FindMachineAutoscalers reads the rendered objects, in which a patch or a chart may have computed the target. The
// search of the source files only adds those that nothing renders, as in a Policy or a script.
func FindMachineAutoscalers(units []*Unit) MachineAutoscalers {
	found := MachineAutoscalers{targets: map[string]bool{}}
	for _, u := range units {
		for _, o := range u.Objects {
			if o.GroupKind() == kinds.MachineAutoscaler {
				found.add(o.Find("spec", "scaleTargetRef", "name").Text())
				found.mayScaleAny = found.mayScaleAny || o.hasUnknownTarget()
			}
		}
	}
	for _, file := range filesOfAutoscalers(units) {
		text, _ := file.graph.Tree.ReadFile(file.name) // A file that cannot be read has none.
		if !bytes.Contains(text, []byte(kinds.MachineAutoscaler.Kind)) {
			continue
		}
		for _, match := range scaleTarget.FindAllSubmatch(text, -1) {
			found.add(string(match[1]))
		}
	}
	return found
}

func (a *MachineAutoscalers) add(target string) {
	a.targets[target] = true
	a.mayScaleAny = a.mayScaleAny || target == "" || strings.ContainsAny(target, "{$*&#<")
}

// hasUnknownTarget reports whether a hidden value or a variable without a value decides the target of an autoscaler.
func (o *Object) hasUnknownTarget() bool {
	const target = "spec.scaleTargetRef.name"
	return slices.ContainsFunc(o.Opaque, func(field Opaque) bool { return model.IsAtOrBelow(target, field.Field) }) ||
		slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return LacksValue(p) && model.IsAtOrBelow(target, p.Field) })
}

// filesOfAutoscalers lists the files that may have a MachineAutoscaler.
func filesOfAutoscalers(units []*Unit) []fileInGraph {
	var files []fileInGraph
	isSearched := map[*Graph]bool{}
	for _, u := range units {
		if u.node == nil {
			continue
		}
		g, names := u.Graph(), u.node.inputFiles
		if !isSearched[g] {
			isSearched[g] = true
			names = slices.Concat(names, g.ManifestsWith(kinds.MachineAutoscaler.Kind))
		}
		files = append(files, lists.Map(names, func(name string) fileInGraph { return fileInGraph{g, name} })...)
	}
	return lists.Distinct(files)
}

// MayScale reports whether a MachineAutoscaler may scale a MachineSet, to whose name kustomize may have added a prefix
// or suffix.
func (a MachineAutoscalers) MayScale(set *model.Object) bool {
	for target := range a.targets {
		if strings.Contains(set.Name, target) {
			return true
		}
	}
	return a.mayScaleAny
}
