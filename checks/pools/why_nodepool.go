package pools

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WhyOfNodePool returns the edits for which an explained NodePool rolls or is about to, with their
// authors from managedFields. Those show who owns a field, not that it changed. So a cause names a
// field only if a hash or an earlier value proves the change, and otherwise names the edited object:
//
//	spec.release.image  its version is not the one in status.version
//	ConfigMap NAME      its data was written within a minute of the rollout's start
func WhyOfNodePool(p *nodepool.Pool) []Cause {
	out := []Cause{}
	if p.Ended() || !p.Hashes.Completed.Set() {
		return out // creating a pool's first machines is not a rollout
	}

	if changesRelease(p) {
		c := causeAt(p.Object, "spec.release.image")
		c.From = p.Versions.Completed.Value
		c.To = p.Versions.Requested.Value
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

// showsUpdate reports whether an update is unfinished. After a failed in-place upgrade, the status is False.
func showsUpdate(updatingConfig nodepool.Condition) bool {
	return updatingConfig.True() || updatingConfig.Reason == nodepool.InPlaceFailed
}

// rollsOnAnyPayloadChange is true for an operator that may also roll nodes for content that it adds
// by itself, such as the image of their API server proxy. Newer operators postpone such changes.
func rollsOnAnyPayloadChange(p *nodepool.Pool) bool { return !p.Operator.DualHash() }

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

func causeAt(o *model.Object, path string) Cause {
	return Cause{Cause: rollout.Cause{Path: path, Position: o.At(fieldAt(o, path))}, By: lastEditor(o, path)}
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
	return append([]Cause{c}, editsNear(lastWrites(p.Object, "spec.platform"), []time.Time{condition.Changed}, slowOperatorReactionTime)...)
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

// configCauses returns the edits that probably changed the nodes' configuration. It prefers those that
// hashes prove, and then those made when the rollout started.
func configCauses(p *nodepool.Pool, updatingConfig nodepool.Condition) []Cause {
	if _, changed := p.AppendedEndpoint(); changed { // only the operator's hash formula has changed
		return []Cause{{Cause: rollout.Cause{
			Path: wording.OperatorFormula, From: p.Hashes.RolloutBaseline.Value, To: p.Hashes.RolloutWithoutVersion.Value,
			Position: p.Object.At(p.Object.Get("metadata", "annotations", hosted.RolloutKeysOf(p.Object).Baseline)),
		}}}
	}

	provenClusterEdits := changedClusterFields(p)
	if !showsUpdate(updatingConfig) && len(provenClusterEdits) > 0 {
		return provenClusterEdits
	}

	explainedByRelease := changesRelease(p) && rollsOnAnyPayloadChange(p) // the release brings a new proxy image
	explained := len(provenClusterEdits) > 0 || explainedByRelease

	edits := poolConfigWrites(p, updatingConfig)
	if len(provenClusterEdits) == 0 {
		edits = append(edits, clusterConfigWrites(p)...)
	}
	starts := rolloutStarts(p, updatingConfig)
	if atStart := editsNear(edits, starts, operatorReactionTime); explained || len(atStart) > 0 {
		return append(provenClusterEdits, atStart...)
	}
	if near := editsNear(edits, starts, slowOperatorReactionTime); len(near) > 0 {
		return near
	}

	// managedFields keeps only a manager's last write, so a later write can hide the edit.
	later := lists.Filter(edits, func(c Cause) bool { return len(starts) > 0 && parseTime(c.By.At).After(starts[0]) })
	if len(later) > 0 {
		return later
	}
	return causesWithoutRecordedEdit(p, updatingConfig)
}

// payloadPath is the Path of a Cause that is a new payload, and no field. Scripts match it in JSON reports.
const payloadPath = "ignition payload"

// causesWithoutRecordedEdit names the new payload itself as the cause, preceded by an upgrade of the
// operator if the health assessment found one.
func causesWithoutRecordedEdit(p *nodepool.Pool, updatingConfig nodepool.Condition) []Cause {
	c := Cause{Cause: rollout.Cause{Path: payloadPath, Position: p.Object.At(updatingConfig.Value)}}
	deployed := p.Hashes.Deployed
	completed := p.Hashes.Completed
	if deployed.Set() && deployed.Value != completed.Value {
		c.From = completed.Value
		c.To = deployed.Value
	}

	for _, link := range p.Health().Assessment.Chain {
		if link.Reason == "ControllerUpgraded" {
			return []Cause{{Cause: rollout.Cause{Path: wording.OperatorUpgrade, Position: link.Object.At(link.Object.Get("spec"))}}, c}
		}
	}
	return []Cause{c}
}

// rolloutStarts returns the times at which the operator reacted to a change, the earliest first.
// Without any, it uses the operator's last recorded activity, after which an unseen change was made.
func rolloutStarts(p *nodepool.Pool, updatingConfig nodepool.Condition) []time.Time {
	var out []time.Time
	if showsUpdate(updatingConfig) {
		out = append(out, updatingConfig.Changed)
	}
	if deployed := p.Hashes.Deployed; deployed.Set() && !p.Hashes.Completed.Is(deployed.Value) {
		for _, set := range p.Revisions {
			if set.Hash == deployed.Value {
				out = append(out, createdAt(set.Object))
			}
		}
	}

	if s, ok := p.Secret(nodepool.UserDataSecret, p.EffectiveHash); ok && !p.Hashes.Completed.Is(p.EffectiveHash) {
		out = append(out, s.Created)
	}
	if len(out) == 0 {
		out = append(out, p.Pass.At)
	}
	out = slices.DeleteFunc(out, time.Time.IsZero)
	slices.SortFunc(out, time.Time.Compare)
	return out
}
