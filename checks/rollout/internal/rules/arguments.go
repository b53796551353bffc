package rules

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// This file is shared by the rules that check the flags and feature gates of Kubernetes' components
// against the pool's version. For example, a control plane that gives --cloud-provider to kube-apiserver
// works at v1.32, but its first machine at v1.33 does not start. Package kubeflags finds such conflicts.
// This file drops those that may not be real, and decides between an error and a warning.

var knownFlagVersions = version.MinorOf(1, kubeflags.Oldest) + " to " + version.MinorOf(1, kubeflags.Newest)

// conflictSeverity ends the explanation of the rules whose severity introducesConflict decides.
const conflictSeverity = "The finding is an error if your change introduces the problem. " +
	"It is a warning if the problem existed before, if the state before the change is unknown, or if an external patch of the ClusterClass may correct the argument."

// argumentConflict is a flag, feature gate or value that a component of a new machine refuses.
type argumentConflict struct {
	kubeflags.Conflict                  // its RefusedSince is the first minor that refuses the argument, or 0 if all do
	process            provider.Process // the component that gets the argument, with its version
	step               upgradeStep
}

// reportConflicts reports each conflict of one rule once, at the first upgrade step that has it.
func reportConflicts(rule string, p compare.Pool, out *model.Sink) {
	var reported map[string]bool
	for step := range upgradeSteps(p) {
		for _, process := range step.machine.Arguments().Processes {
			for _, c := range process.Conflicts {
				if c.Rule != rule || reported[c.Setting()] {
					continue
				}
				if reported == nil {
					reported = map[string]bool{}
				}
				reported[c.Setting()] = true
				reportConflict(p, argumentConflict{c, process, step}, out)
			}
		}
	}
}

// reportConflict reports a conflict, unless a variable or a script may still change the argument.
func reportConflict(p compare.Pool, c argumentConflict, out *model.Sink) {
	source, at := locateArgument(p, c)
	if source != nil && namedAfterVariable(source, at, c.Name) {
		return
	}
	if valueFromVariable(p, c) || valueFromScript(c) {
		return
	}

	f := conflictFinding(p, c, source, at)
	if strings.Contains(c.Name, "/") {
		// This is the key of a label, into which a patch may have copied a pool's name. Equal pools are
		// generated once, so that name may be another pool's.
		ownName := p.WithOwnNames(c.step.machine, c.Name)
		f.Subject = strings.ReplaceAll(f.Subject, c.Name, ownName)
		f.Message = strings.ReplaceAll(f.Message, c.Name, ownName)
	}
	out.Report(f)
}

// conflictFinding returns the finding for a conflict. source is the object that sets the argument, or nil
// if that is unknown, and at is the argument in it.
func conflictFinding(p compare.Pool, c argumentConflict, source *model.Object, at model.Value) model.Finding {
	advice := c.Advice
	if source != nil && source != p.Object {
		advice = fmt.Sprintf("in %s %s, %s", source.Kind, source.Name, advice)
	}
	// The message ends in the advice too, because stored approvals depend on its text.
	f := p.Finding(p.VersionField(), fmt.Sprintf("%s: %s; %s", c.outcome(p), c, advice))
	f.Subject = strings.TrimSpace(f.Subject + " " + c.Setting())
	f.Fix = model.NewFix(model.Remedy{Text: advice})
	if !introducesConflict(p, c) {
		f.Severity = model.Warning
	}

	switch {
	case source == p.Object:
		f.Field = at.Path()
		f.Position = source.At(at)
	case source != nil:
		f.Related = []model.Related{{Subject: source.Kind + "/" + source.Name, Position: source.At(at), Message: "sets " + c.Name}}
		if p.InTopology() && c.RefusedSince != 0 {
			const forOlderClusters = "if older Clusters of the ClusterClass still need the argument, set it in a patch whose enabledIf compares the Kubernetes version"
			f.Fix = model.AppendRemedies(f.Fix, model.Remedy{Kind: model.RemedyCaveat, Text: forOlderClusters})
		}
	}
	return f
}

// outcome returns the start of the message, which says what fails.
func (c argumentConflict) outcome(p compare.Pool) string {
	spec := c.step.machine
	if c.process.Component.OnlyForInit && !p.IsCreated() {
		return initFailsMessage(p, spec)
	}

	pool := describePoolAt(p, c.step)
	if !version.SameText(c.process.Version, spec.Version) {
		pool = fmt.Sprintf("%s, whose %s is at %s,", p.Title(), c.Component, c.process.Version)
	}

	subject := newReplicasNoun(spec) + " of " + pool
	if c.Rule == kubeflags.UnknownArgumentRule {
		return subject + " may not start"
	}
	return subject + " would not start"
}

// initFailsMessage describes an existing control plane that works, but could not be created again.
func initFailsMessage(p compare.Pool, spec *compare.MachineSpec) string {
	return "new machines can still join " + p.Title() + " at " + spec.Version.String() + ", but `kubeadm init` would fail if you created the cluster again"
}

// introducesConflict reports whether the change is certainly what makes new machines fail. Otherwise
// the finding is only a warning.
func introducesConflict(p compare.Pool, c argumentConflict) bool {
	before := p.Before()
	switch {
	case p.HasExternalPatches():
		return false
	case c.RefusedSince == 0 && !kubeflags.Covers(c.process.Version):
		return false // a minor that the flag tables do not cover may accept more values
	case p.IsCreated():
		return true
	case p.EndsUpgradeDeferral():
		// The old version of the deferred pool is unknown, but its machines did start.
		return true
	case c.process.Component.OnlyForInit:
		return false // an existing cluster does not run `kubeadm init` again
	case before.Version.Major() != 1:
		return false // the old version is unknown, and may have had the conflict too
	}

	old := before.Arguments()
	for _, process := range old.Processes {
		same := func(oldConflict kubeflags.Conflict) bool { return oldConflict.Setting() == c.Setting() }
		if !process.Component.OnlyForInit && slices.ContainsFunc(process.Conflicts, same) {
			return false // the old machines had the same conflict
		}
	}

	// The old arguments are not fully known, so only an upgrade past the flag's removal is certain.
	if !knowsBootstrap(before) || len(old.Unreadable) > 0 {
		return before.Version.Minor() < c.RefusedSince
	}
	return true
}

// knowsBootstrap reports whether a machine's bootstrap configuration is fully known.
func knowsBootstrap(spec *compare.MachineSpec) bool {
	return spec.Bootstrap.Known() && !spec.IncompleteClass
}
