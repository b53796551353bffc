package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/argoignore"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// IgnoresSize reports whether the delivery tool lets the replicas of an object drift from its
// manifest, on either side.
func (o *Outcome) IgnoresSize() bool {
	for _, m := range slices.Concat(o.RenderedInHead, o.RenderedInBase) {
		if settingThatSkipsUpdates(m) != "" || slices.ContainsFunc(driftingFields(m), coversReplicas) {
			return true
		}
	}
	return false
}

// driftingFields lists the JSON pointers and jq expressions of all ignore rules for an object. It
// includes rules that a sync does not respect, since the field still drifts between syncs.
func driftingFields(m target.DeliveredObject) []string {
	var fields []string
	switch {
	case deliveredBy(m, manifest.Kustomization), deliveredBy(m, manifest.HelmRelease):
		spec := m.Unit.Definition.Find("spec")
		for _, rule := range slices.Concat(spec.Find("ignore").Items(), spec.Find("driftDetection", "ignore").Items()) {
			if fluxSelects(rule.Find("target"), m.Object.Object) {
				fields = append(fields, manifest.StringItems(rule.Find("paths"))...)
			}
		}
	case deliveredBy(m, manifest.Application):
		for _, entry := range m.Unit.Definition.Find("spec", "ignoreDifferences").Items() {
			if rule := argoignore.Read(entry); rule.Selects(m.Object.Reference()) {
				fields = append(fields, argoFields(rule)...)
			}
		}
	}
	return fields
}

func argoFields(rule argoignore.Rule) []string {
	fields := slices.Concat(rule.JSONPointers, rule.JQPathExpressions)
	for _, manager := range rule.ManagedFieldsManagers {
		if strings.Contains(manager, "autoscaler") {
			fields = append(fields, "/spec/replicas")
		}
	}
	return fields
}

func coversReplicas(field string) bool {
	return strings.Contains(field, "replicas") || slices.Contains([]string{"", "/spec", ".spec"}, field)
}
