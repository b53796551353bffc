package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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

// WhatResetsReplicas names the step in which Flux or Argo CD may write the object's replicas again, although
// they are not edited. It returns "" if there is none.
func (o *Outcome) WhatResetsReplicas() string {
	if slices.ContainsFunc(o.RenderedInBase, keepsLiveReplicas) && len(o.RenderedInHead) > 0 {
		if head := o.RenderedInHead[0]; !keepsLiveReplicas(head) && settingThatSkipsUpdates(head) == "" {
			return head.Unit.String() + ", which no longer ignores the field,"
		}
	}
	if !o.staysInHelmRelease() {
		return ""
	}

	release := o.RenderedInHead[0].Unit
	spec := release.Definition.Find("spec")
	// A server-side apply takes back every field of the chart, even those in driftDetection.ignore.
	patchesOnlyEdits := spec.Find("upgrade", "serverSideApply").Text() == "disabled" && !poolspec.IsTrue(spec.Find("upgrade", "force"))
	switch {
	case poolspec.IsTrue(spec.Find("suspend")):
		return ""
	case o.startsCorrectingReplicas():
		return "the drift correction of " + release.String()
	case release.Changed() && !patchesOnlyEdits:
		return "this upgrade of " + release.String()
	}
	return ""
}

func keepsLiveReplicas(m target.DeliveredObject) bool {
	return slices.ContainsFunc(ignoredFields(m), func(field []string) bool { return coversReplicas("/" + strings.Join(field, "/")) })
}

func (o *Outcome) staysInHelmRelease() bool {
	return len(o.RenderedInBase) > 0 && len(o.RenderedInHead) > 0 && deliveredBy(o.RenderedInHead[0], manifest.HelmRelease)
}

func (o *Outcome) startsCorrectingReplicas() bool {
	return correctsReplicas(o.RenderedInHead[0]) && !correctsReplicas(o.RenderedInBase[0])
}

// correctsReplicas reports whether helm-controller undoes a drift of the object's replicas.
func correctsReplicas(m target.DeliveredObject) bool {
	if !deliveredBy(m, manifest.HelmRelease) || m.Unit.Definition.Find("spec", "driftDetection", "mode").Text() != "enabled" {
		return false
	}
	for _, field := range []string{"labels", "annotations"} {
		if m.Find("metadata", field, manifest.HelmRelease.Group+"/driftDetection").Text() == "disabled" {
			return false
		}
	}
	return !slices.ContainsFunc(driftingFields(m), coversReplicas)
}
