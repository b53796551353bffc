package render

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MachineAutoscalers has the names of the OpenShift MachineSets that a MachineAutoscaler scales. Its operator writes the
// limits into the MachineSet in the cluster, so the manifest of that set shows no autoscaler.
type MachineAutoscalers struct {
	targets map[string]bool
	// mayScaleAny is true if a template or a variable decides a target.
	mayScaleAny bool
}

const machineAutoscalerKind = "MachineAutoscaler"

// scaleTarget captures the name of a scaleTargetRef. It also finds one inside a Policy or a template.
var scaleTarget = regexp.MustCompile(`(?s)\bscaleTargetRef\b.*?\bname["']?: *["']?([^\s"',}]*)`)

// FindMachineAutoscalers searches the manifests in the units' revisions, because Unit.Objects omits that kind.
func FindMachineAutoscalers(units []*Unit) MachineAutoscalers {
	found := MachineAutoscalers{targets: map[string]bool{}}
	for _, file := range filesOfAutoscalers(units) {
		text, _ := file.graph.Tree.ReadFile(file.name) // A file that cannot be read has none.
		if !bytes.Contains(text, []byte(machineAutoscalerKind)) {
			continue
		}
		for _, match := range scaleTarget.FindAllSubmatch(text, -1) {
			target := string(match[1])
			found.targets[target] = true
			found.mayScaleAny = found.mayScaleAny || target == "" || strings.ContainsAny(target, "{$*&#<")
		}
	}
	return found
}

// filesOfAutoscalers lists the files that may have a MachineAutoscaler. A plain file with only that kind is no unit.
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
			names = slices.Concat(names, g.ManifestsWith(machineAutoscalerKind))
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
