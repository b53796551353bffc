package rollout

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

const machineSetLabel = "cluster.x-k8s.io/set-name"

// selectorOverwritten reports pools that never find the machines which they create.
var selectorOverwritten = Rule{Meta: checks.Meta{
	ID: "rollout/selector-overwritten", Severity: checks.Error,
	Title:  "A pool selects a label value that its machines never get",
	Why:    "The controllers overwrite the labels " + deploymentLabel + " and " + machineSetLabel + " of each Machine with the names of its owners. A pool that selects another value, as the copy of a pool does, never finds its machines and creates new ones without end.",
	Fix:    "Use the pool's own name in the selector and in the template, or remove the label from both.",
	Source: "the controllers of MachineDeployments and MachineSets, Cluster API " + ClusterAPI,
	Fails:  update([]string{selectingName("prod-md-1")}, []string{workers{}.yaml()}),
	Passes: update([]string{selectingName("prod-md-0")}, []string{workers{}.yaml()}),
}, Check: eachPlain(func(m *model, p *pool, out *checks.Sink) {
	if p.Kind != deploymentKind.Kind || p.Rolls == Refused || m.generated(p.new) {
		return
	}
	v, label := overwrittenLabel(p.new)
	if !v.Exists() {
		return
	}
	if p.old != nil {
		if old, _ := overwrittenLabel(p.old); old.Text() == v.Text() {
			return
		}
	}
	out.Report(p.finding(v, p.title()+" selects "+label+"="+v.Text()+", but the controllers give its Machines another value: it creates machines without end"))
})}

// overwrittenLabel finds the part of a selector that no Machine of a MachineDeployment matches.
func overwrittenLabel(deployment *checks.Object) (value checks.Value, label string) {
	labels := deployment.Get("spec", "selector", "matchLabels")
	name := labels.Get(deploymentLabel)
	if name.Exists() && name.Text() != deployment.Name && !hasPlaceholderAt(deployment, name) {
		return name, deploymentLabel
	}
	return labels.Get(machineSetLabel), machineSetLabel // the name of a MachineSet is random
}

// hasPlaceholderAt reports whether a value or the object's name has a variable without a value.
func hasPlaceholderAt(o *checks.Object, v checks.Value) bool {
	for _, p := range o.Placeholders {
		unset := p.Use == checks.Open || p.Use == checks.Named
		if unset && (p.Field == v.Path() || p.Field == "metadata.name") {
			return true
		}
	}
	return false
}

func selectingName(name string) string {
	return strings.ReplaceAll(selecting(name), "pool: ", deploymentLabel+": ")
}
