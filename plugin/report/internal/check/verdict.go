package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Verdict says in one line what the change does to machines, and whether the gate refuses
// it. It is empty when the input has no pools.
func (d *Check) Verdict() string {
	m := ImpactOf(d)
	text := d.summary(m, extent)
	if slices.ContainsFunc(d.Result.Findings, func(f checks.Finding) bool { return f.Suppressed == nil && gate.Enforces(f.Rule) }) {
		return display.Joined(": ", "not allowed", text)
	}
	return text
}

// answer is the last line of a run. It names the pools while they are few: "rolls 6
// machines: control plane of shop (3), md-0 (3)".
func (d *Check) answer() string {
	return d.summary(ImpactOf(d), func(list []rollout.Rollout) string {
		if len(list) > longLane {
			return extent(list)
		}
		return Machines(list) + ": " + summed(list)
	})
}

// summary begins with what makes the run fail, so that it never reads as an all-clear then.
func (d *Check) summary(m Impact, describe func([]rollout.Rollout) string) string {
	parts := append([]string{d.effects(m, describe)}, d.caveats()...)
	refusal := ""
	if refused := m[rollout.Refused]; len(refused) > 0 {
		refusal = "the change would be refused for " + display.Count(len(lists.Groups(refused, OwnerName)), "Cluster")
	}
	if strings.HasPrefix(parts[0], "nothing rolls") {
		return display.Joined("; ", append([]string{cmp.Or(refusal, d.failure())}, parts...)...)
	}
	return display.Joined("; ", append(parts, refusal)...)
}

// failure is empty if the run passes.
func (d *Check) failure() string {
	errors, warnings, infos := checks.Count(d.Result.Findings)
	switch {
	case errors > 0:
		return "the change has " + display.Count(errors, "error")
	case warnings > 0 && (d.FailOn == "warning" || d.FailOn == "info"):
		return "the change has " + display.Count(warnings, "warning")
	case infos > 0 && d.FailOn == "info":
		return "the change has " + display.Count(infos, "info")
	case d.RequireComplete && len(d.Result.NotEvaluated) > 0:
		return "not everything was evaluated"
	}
	return ""
}

func (d *Check) effects(m Impact, describe func([]rollout.Rollout) string) string {
	var parts []string
	add := func(verb string, answer rollout.Answer) {
		if list := m[answer]; len(list) > 0 {
			parts = append(parts, verb+describe(list))
		}
	}
	add("deletes ", Deleted)
	if rolling := m[rollout.Yes]; len(rolling) > 0 {
		parts = append(parts, display.Joined(", but ", "rolls "+describe(rolling)+d.replacements(rolling), d.startFailure()))
	}
	unknown := d.unknowns(m)
	if len(parts) == 0 && unknown == "" && len(m[Later]) > 0 {
		parts = append(parts, "nothing rolls now")
	}
	add("rolls later ", Later)
	switch {
	case len(parts) == 0 && unknown == "":
		return d.allClear()
	case len(parts) == 0:
		return "not known whether anything rolls: " + unknown
	}
	return display.Joined("; ", append(parts, unknown)...)
}

func mayBeDeleted(r rollout.Rollout) bool {
	return r.Rolls == rollout.Unknown && r.How == rollout.Deleted
}

// unknowns says what keeps the verdict from being complete.
func (d *Check) unknowns(m Impact) string {
	var parts []string
	for _, same := range lists.Groups(m[rollout.Unknown], func(r rollout.Rollout) [3]bool { return [3]bool{mayBeDeleted(r), r.Kind == "Cluster", r.Empty()} }) {
		r, text := same[0], display.Count(len(same), "pool")
		if r.Kind == "Cluster" {
			text = display.Count(len(same), "Cluster")
		}
		if r.Empty() {
			text += " without machines"
		}
		if mayBeDeleted(r) {
			parts = slices.Insert(parts, 0, text+" may be deleted")
		} else {
			parts = append(parts, text+" could not be evaluated")
		}
	}
	if n := len(d.unrendered(true)); n > 0 {
		parts = append(parts, display.Count(n, "changed unit")+" could not be rendered")
	}
	if list := d.unaccounted(); len(list) > 0 {
		parts = append(parts, display.SomeOf(list, 1, evaluate.Change.Title)+" could not be evaluated")
	}
	gateLacksEvidence := func(f checks.Finding) bool { return f.Rule == "rollout/not-known" }
	if len(parts) == 0 && (d.lacksEvidence() || slices.ContainsFunc(d.Result.Findings, gateLacksEvidence)) {
		return "evidence is missing"
	}
	return strings.Join(parts, ", ")
}

// lacksEvidence reports whether a side lacks objects or fields that any verdict may rest on.
func (d *Check) lacksEvidence() bool {
	if d.noted("live-read", "empty-input", "snapshot-fields", "snapshot-checksums") > 0 {
		return true
	}
	return slices.ContainsFunc(d.Result.Findings, isUnreadChange)
}

// isUnreadChange tells the gate's finding about a change that could not be read from those
// about a pool or unit.
func isUnreadChange(f checks.Finding) bool {
	return f.Rule == "rollout/not-known" && f.Object == nil && f.Subject == ""
}

const asFarAsKnown = " as far as is known"

// Proviso follows each statement that a Cluster or NodePool keeps its machines. The rules
// cannot tell which pools a change reaches that they did not evaluate.
func Proviso(d *Check) string {
	if len(d.unaccounted())+len(d.unrendered(true)) > 0 || d.lacksEvidence() {
		return asFarAsKnown
	}
	return ""
}

// allClear says that nothing rolls, with the limits of that claim.
func (d *Check) allClear() string {
	switch unread := d.noted("unreadable-file", "repository", "patched"); {
	case len(d.Rollouts)+len(d.NodePools) == 0 && d.Files == nil:
		return ""
	case unread > 0:
		return "nothing rolls in what could be read; " + display.Count(unread, "part") + " of the input could not"
	case d.noted("input") > 0 && d.Empty():
		return ""
	case len(advisory.Changed(d.Result.Findings)) > 0:
		return "nothing rolls" + asFarAsKnown
	case d.New:
		return "nothing rolls, since --base none says that nothing exists yet"
	}
	return "nothing rolls"
}
