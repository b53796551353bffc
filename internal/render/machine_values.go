package render

import (
	"path"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The values of a chart may suggest that it makes machines, although the chart itself is not at hand.
// That is no proof, so --unrelated still holds if it names the unit of the chart. But the flag is not
// proposed for that unit, nor inherited from its parent.

// machineKeys are the keys with which charts of clusters describe their machines.
const machineKeys = `(?i:machine(Deployment|Pool|Image|Flavor|Type|Template)s?|node(Pool|Group)s?|controlPlane|instanceType|kubernetesVersion)`

var (
	machineValuesPattern = regexp.MustCompile(machineKeys + `"?:`)
	// machineValuesPath matches such a key in the path of a JSON patch or a replacement.
	machineValuesPath = regexp.MustCompile(`\bspec[/.]([\w-]+[/.])*` + machineKeys + `\b`)
)

// HasMachineValues reports whether a text of YAML or JSON has values that suggest machines.
func HasMachineValues(text string) bool {
	return machineValuesPattern.MatchString(text) || kinds.MentionsMachineAPI(text)
}

// ValuesShowMachines reports whether the definition of a unit, or the values that it gives a chart,
// suggest machines.
func (u *Unit) ValuesShowMachines() bool { return u.node != nil && u.node.valuesShowMachines() }

// NoteMachineValues records that a kustomization gives such values to a chart that it includes.
func (r *Recipe) NoteMachineValues() { r.hasMachineValues = true }

func (n *node) valuesShowMachines() bool {
	switch {
	case n.hasMachineValues:
		return true
	case n.definition != nil && HasMachineValues(manifest.Canonical(n.definition.Find("spec"))):
		return true
	case len(n.charts) == 0 && n.id.Kind != manifest.HelmRelease.Kind:
		return false
	}
	return slices.ContainsFunc(n.lookups, lookup.findsMachineValues) || slices.ContainsFunc(n.inputFiles, n.isFileOfMachineValues)
}

// descendantValuesShowMachines reports whether the values of a unit below n suggest machines.
func (n *node) descendantValuesShowMachines() bool {
	for _, child := range n.Graph.children([]*node{n}) {
		if child.Job == nil || child.isIgnored { // without a job, another unit delivers it
			continue
		}
		if child.valuesShowMachines() || child.descendantValuesShowMachines() {
			return true
		}
	}
	return false
}

func (l lookup) findsMachineValues() bool {
	for _, found := range l.found {
		if found.GroupKind() != manifest.ConfigMap && found.GroupKind() != manifest.Secret {
			continue
		}
		for _, text := range manifest.DecodedData(found.Object.Object) {
			if HasMachineValues(text) {
				return true
			}
		}
	}
	return false
}

func (n *node) isFileOfMachineValues(name string) bool {
	if kustomize.IsFile(name) || n.isOnlyChartContent(name) && path.Base(name) != "values.yaml" {
		return false
	}
	file := n.Graph.Manifests(name)
	if file == nil || len(file.Other) == 0 {
		return false
	}
	return HasMachineValues(manifest.Canonical(file.Document()))
}
