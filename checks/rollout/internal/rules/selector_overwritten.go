package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var selectorOverwritten = Rule{Meta: model.Meta{
	ID: "rollout/selector-overwritten", Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "A pool selects a label value that its machines never get",
	Why: "Cluster API's controllers set the labels " + wellknown.MachineDeploymentNameLabel + " and " + wellknown.MachineSetNameLabel + " of each Machine to the names of the Machine's owners, whatever the template says. " +
		"If a MachineDeployment's selector has another value for one of these labels, the MachineDeployment never finds its Machines, and creates new ones without end. This typically happens when you copy a MachineDeployment and change only its name.",
	Fix:    "Use the MachineDeployment's own name as the label's value in spec.selector and spec.template, or remove the label from both.",
	Source: "the controllers of MachineDeployments and MachineSets, Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{exampleSelectingName("prod-md-1")}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{exampleSelectingName("prod-md-0")}, []string{sample.Workers{}.YAML()}),
}, Check: eachStandalonePool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	acceptedDeployment := p.Kind == model.MachineDeploymentKind.Kind && p.Rolls != compare.Refused
	if !acceptedDeployment || change.IsGenerated(p.Object) {
		return
	}

	v, label := overwrittenLabel(p.Object)
	if !v.Exists() {
		return
	}
	if p.Old != nil {
		if old, _ := overwrittenLabel(p.Old); old.Text() == v.Text() {
			return
		}
	}
	out.Report(p.Finding(v, p.Title()+" selects "+label+"="+v.Text()+", but Cluster API gives that label another value on the pool's Machines, so the pool would create machines without end"))
})}

// overwrittenLabel returns a label in a MachineDeployment's selector that none of its Machines can
// match, if any.
func overwrittenLabel(deployment *model.Object) (value model.Value, label string) {
	labels := deployment.Get("spec", "selector", "matchLabels")
	name := labels.Get(wellknown.MachineDeploymentNameLabel)
	namesAnother := name.Exists() && name.Text() != deployment.Name
	if namesAnother && !hasPlaceholderAt(deployment, name) {
		return name, wellknown.MachineDeploymentNameLabel
	}
	return labels.Get(wellknown.MachineSetNameLabel), wellknown.MachineSetNameLabel // the name of a MachineSet is random
}

// hasPlaceholderAt reports whether v or the object's name contains an unresolved variable.
func hasPlaceholderAt(o *model.Object, v model.Value) bool {
	for _, p := range o.Placeholders {
		unset := p.Use == model.Unsubstituted || p.Use == model.ReplacedByName
		inValueOrName := p.Field == v.Path() || p.Field == "metadata.name"
		if unset && inValueOrName {
			return true
		}
	}
	return false
}

func exampleSelectingName(name string) string {
	return strings.ReplaceAll(exampleWithSelector(name), "pool: ", wellknown.MachineDeploymentNameLabel+": ")
}
