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

// WhyOfNodePool lists the edits for which an explained NodePool rolls or is about to, with
// their authors where managedFields record them. Those show who owns a field, not that it changed.
// So a cause is a field only if a hash or an earlier value shows it, and else the edited object.
func WhyOfNodePool(p *nodepool.Pool) []Cause {
	out := []Cause{}
	if p.Ended() || !p.Hashes.Completed.Set() {
		return out // the first machines of a pool are no rollout
	}

	if changesRelease(p) {
		c := causeAt(p.Object, "spec.release.image")
		c.From = p.Versions.Completed.Value
		c.To = p.Versions.Requested.Value
		out = append(out, c)
	}

	out = append(out, templateCauses(p)...)

	config, _ := p.Conditions.Get(nodepool.UpdatingConfig)
	updating := config.True() || config.Reason == nodepool.InPlaceFailed
	// Without a rollout hash, the operator's conditions miss changes to the HostedCluster's configuration.
	unreported := !changesRelease(p) && p.Outdated == nodepool.Yes
	if updating || unreported {
		out = append(out, configCauses(p, config, updating)...)
	}
	return withoutRepeats(out)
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

func causeAt(o *model.Object, path string) Cause {
	return Cause{Cause: rollout.Cause{Path: path, Position: o.At(follow(o, path))}, By: editor(o, path)}
}

// templateCauses compares the completed machine template with the one that the operator wants.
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

	// The template also holds the release's boot image, and settings of the HostedCluster.
	c.title = "machine template"
	c.By = nil
	if changesRelease(p) {
		return []Cause{c}
	}
	return append([]Cause{c}, editsNear(objectEdit(p.Object, "spec.platform"), []time.Time{condition.Changed}, nodepool.Startup)...)
}

func templateDifferences(p *nodepool.Pool, completed, wanted string) []string {
	if p.Workload == nil {
		return nil
	}

	gk := model.RefKind(p.Workload.Object.Get("spec", "template", "spec", "infrastructureRef"))
	old, found := p.Snapshot.Get(gk, p.ControlPlaneNamespace, completed)
	now, both := p.Snapshot.Get(gk, p.ControlPlaneNamespace, wanted)
	if !found || !both {
		return nil
	}
	return contentDifferences(old, now)
}

// setsTemplateField reports whether one of some fields of the template is a copy from spec.platform.
func setsTemplateField(p *nodepool.Pool, paths []string) bool {
	platform := p.Object.Find("spec", "platform", strings.ToLower(p.Platform))
	for _, path := range paths {
		if platform.Follow(strings.TrimPrefix(path, "spec.template.spec.")).Exists() {
			return true
		}
	}
	return false
}

// configCauses finds the edits behind a new configuration.
func configCauses(p *nodepool.Pool, config nodepool.Condition, updating bool) []Cause {
	if _, changed := p.AppendedEndpoint(); changed {
		return []Cause{{Cause: rollout.Cause{
			Path: wording.OperatorFormula, From: p.Hashes.RolloutBaseline.Value, To: p.Hashes.RolloutWithoutVersion.Value,
			Position: p.Object.At(p.Object.Get("metadata", "annotations", hosted.RolloutKeysOf(p.Object).Baseline)),
		}}}
	}

	fields := hashedFields(p)
	if !updating && len(fields) > 0 {
		return fields
	}

	// A release changes the configuration by itself, through the image of the nodes' proxy.
	byRelease := changesRelease(p) && !p.Operator.DualHash()
	explained := len(fields) > 0 || byRelease

	edits := configEdits(p, updating, fields)
	starts := rolloutStarts(p, config, updating)
	if atStart := editsNear(edits, starts, operatorReaction); explained || len(atStart) > 0 {
		return append(fields, atStart...)
	}
	if near := editsNear(edits, starts, nodepool.Startup); len(near) > 0 {
		return near
	}

	// A manager has one time for all of its writes, so a later one hides the edit.
	later := lists.Filter(edits, func(c Cause) bool { return len(starts) > 0 && parseTime(c.By.At).After(starts[0]) })
	if len(later) > 0 {
		return later
	}
	return unattributedPayload(p, config)
}

// unattributedPayload is the cause of a new payload for which no edit is recorded.
func unattributedPayload(p *nodepool.Pool, config nodepool.Condition) []Cause {
	c := Cause{Cause: rollout.Cause{Path: "ignition payload", Position: p.Object.At(config.Value)}}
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

// rolloutStarts are the times at which the operator reacted to a change, the earliest first.
// A change that it has not seen yet is later than its last recorded activity.
func rolloutStarts(p *nodepool.Pool, config nodepool.Condition, updating bool) []time.Time {
	var out []time.Time
	if updating {
		out = append(out, config.Changed)
	}
	if deployed := p.Hashes.Deployed; deployed.Set() && !p.Hashes.Completed.Is(deployed.Value) {
		for _, set := range p.Revisions {
			if set.Hash == deployed.Value {
				out = append(out, made(set.Object))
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
