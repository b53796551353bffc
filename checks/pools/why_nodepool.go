package pools

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// WhyOfNodePool returns the edits for which an explained NodePool rolls or is about to, with their
// authors from managedFields. Those show who owns a field, not that it changed. So a cause names a
// field only if a hash or an earlier value proves the change, and otherwise names the edited object:
//
//	spec.release.image  its version is not the one in status.version
//	ConfigMap NAME      its data was written within a minute of the rollout's start
func WhyOfNodePool(p *nodepool.Pool) []Cause {
	out := []Cause{}
	hasEverRolledOut := p.Hashes.Completed.Set()
	if p.IsDeletingOrUnsupported() || !hasEverRolledOut {
		return out // creating a pool's first machines is not a rollout
	}

	if changesRelease(p) {
		c := causeAt(p.Object, "spec.release.image")
		c.From = p.Versions.Completed.Value
		c.To = p.Versions.Requested.Value
		if c.By != nil && isAfterReleaseWasRequested(p, parseTime(c.By.At)) {
			c.By.At = "" // A manager has one time for all its fields, so this is that of a later edit.
		}
		out = append(out, c)
	}

	out = append(out, templateCauses(p)...)

	updatingConfig, _ := p.Conditions.Get(nodepool.UpdatingConfig)
	// An older operator's conditions miss changes to the HostedCluster's configuration.
	changeWithoutCondition := !changesRelease(p) && p.Outdated == nodepool.Yes
	if showsUpdate(updatingConfig) || changeWithoutCondition {
		out = append(out, configCauses(p, updatingConfig)...)
	}
	return withoutRepeats(out)
}

// isAfterReleaseWasRequested reports whether the operator was already deploying the requested release at that time.
func isAfterReleaseWasRequested(p *nodepool.Pool, at time.Time) bool {
	updating, _ := p.Conditions.Get(nodepool.UpdatingVersion)
	if !updating.True() || updating.Changed.IsZero() || !p.Versions.Deployed.Is(p.Versions.Requested.Value) {
		return false
	}

	// A second release leaves the condition True, so only its token shows when it was requested.
	deployedAt := updating.Changed
	if token, exists := p.Secret(nodepool.TokenSecret, p.Hashes.Deployed.Value); exists && token.Created.After(deployedAt) {
		deployedAt = token.Created
	}
	return at.After(deployedAt.Add(operatorReactionTime))
}

// showsUpdate reports whether an update is unfinished. After a failed in-place upgrade, the status is False.
func showsUpdate(updatingConfig nodepool.Condition) bool {
	return updatingConfig.True() || updatingConfig.Reason == nodepool.InPlaceFailed
}

func changesRelease(p *nodepool.Pool) bool {
	from := p.Versions.Completed
	to := p.Versions.Requested
	if !from.Set() || !to.Set() {
		return false
	}
	return from.Value != to.Value
}

func withoutRepeats(causes []Cause) []Cause {
	out := []Cause{}
	for _, c := range causes {
		if !slices.ContainsFunc(out, func(earlier Cause) bool { return earlier.Path == c.Path }) {
			out = append(out, c)
		}
	}
	return out
}

// templateCauses returns the causes of a rollout to a new machine template, by comparing the completed
// template with the one that the operator wants. Cause.Via lists the differing fields, and Cause.By is
// the last editor.
func templateCauses(p *nodepool.Pool) []Cause {
	condition, _ := p.Conditions.Get(nodepool.UpdatingTemplate)
	if !condition.True() {
		return nil
	}

	c := causeAt(p.Object, "spec.platform")
	_, wanted, named := strings.Cut(condition.Message, "Target template: ")
	if completed, _ := p.Object.Annotation(nodepool.AnnotationTemplate); named && completed != "" {
		c.From = completed
		c.To = wanted
		c.Via = templateDifferences(p, completed, wanted)
	}

	if setsTemplateField(p, c.Via) {
		return []Cause{c}
	}

	// No field that the pool sets is known to differ, so name no editor: the template also has the
	// release's boot image, and settings of the HostedCluster.
	c.title = "machine template"
	c.By = nil
	if changesRelease(p) {
		return []Cause{c}
	}
	// Without a new release, a write of spec.platform at about that time is the best remaining guess.
	writesAtStart := editsNear(lastWrites(p.Object, "spec.platform"), []time.Time{condition.Changed}, slowOperatorReactionTime)
	return append([]Cause{c}, writesAtStart...)
}

func templateDifferences(p *nodepool.Pool, completed, wanted string) []string {
	if p.Workload == nil {
		return nil
	}

	gk := model.RefKind(p.Workload.Object.Get("spec", "template", "spec", "infrastructureRef"))
	old, hasOld := p.Snapshot.Get(gk, p.ControlPlaneNamespace, completed)
	now, hasNew := p.Snapshot.Get(gk, p.ControlPlaneNamespace, wanted)
	if !hasOld || !hasNew {
		return nil
	}
	return contentDifferences(old, now)
}

// setsTemplateField reports whether the pool's spec.platform sets any of the given template fields.
func setsTemplateField(p *nodepool.Pool, paths []string) bool {
	platform := p.Object.Find("spec", "platform", strings.ToLower(p.Platform))
	for _, path := range paths {
		if platform.Follow(strings.TrimPrefix(path, "spec.template.spec.")).Exists() {
			return true
		}
	}
	return false
}
