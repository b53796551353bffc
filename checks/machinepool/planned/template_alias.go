package planned

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// noteLaterTemplateRollout adds a note if r follows a version alias that the plan moves. For an
// aws_instance with launch_template.version = "$Latest":
//
//	this plan       adds a version to the launch template, and leaves the instance alone
//	the next plan   finds that the instance does not have the latest version, and replaces it
func (e *evaluation) noteLaterTemplateRollout(r *Resource, address string) {
	typeFacts, providerFacts := e.Table.Resource(r.Type)
	if typeFacts == nil {
		return
	}
	for _, reference := range typeFacts.Launches {
		attribute := aliasedAttribute(r, reference)
		if attribute == "" {
			continue
		}
		for _, template := range e.resources {
			templateFacts, templateProvider := e.Table.Resource(template.Type)
			isTemplate := templateFacts != nil && templateProvider == providerFacts && templateFacts.Kind == provider.Launch
			if isTemplate && template.Verdict == Update && slices.Contains(template.Changes, attribute) {
				e.noteNotEvaluated(fmt.Sprintf("%s changes %s of %s, and if %s uses that template, the following apply replaces its instances",
					e.changeDescription(), attribute, withoutInstanceKeys(template.Address), address), "apply the change to a test pool, and create another plan")
			}
		}
	}
}

// aliasedAttribute returns the attribute of the launch template whose value the provider puts in the place
// of r's version alias. It is "" if r has no such alias.
func aliasedAttribute(r *Resource, reference provider.LaunchReference) string {
	if !reference.Resolved {
		return ""
	}
	for _, version := range scalarStrings(plannedValuesAt(r, reference.Version)) {
		switch {
		case slices.Contains(reference.Latest, version):
			return reference.LatestAttribute
		case slices.Contains(reference.Moving, version):
			return reference.MovingAttribute
		}
	}
	return ""
}
