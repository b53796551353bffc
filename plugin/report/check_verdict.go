package report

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
)

// Verdict says in one line what the change does to machines, and whether the gate refuses
// it. It is empty when the input has no pools.
func (d *Check) Verdict() string {
	m := d.impact()
	text := d.summary(m, extent)
	if slices.ContainsFunc(d.Result.Findings, func(f checks.Finding) bool { return f.Suppressed == nil && gate.Enforces(f.Rule) }) {
		return joined(": ", "not allowed", text)
	}
	return text
}

// answer is the last line of a run. It names the pools while they are few: "rolls 6
// machines: control plane of shop (3), md-0 (3)".
func (d *Check) answer() string {
	return d.summary(d.impact(), func(list []rollout.Rollout) string {
		if len(list) > longLane {
			return extent(list)
		}
		return machines(list) + ": " + summed(list)
	})
}

// summary begins with what makes the run fail, so that it never reads as an all-clear then.
func (d *Check) summary(m impact, describe func([]rollout.Rollout) string) string {
	parts := append([]string{d.effects(m, describe)}, d.caveats()...)
	refusal := ""
	if refused := m[rollout.Refused]; len(refused) > 0 {
		refusal = "the change would be refused for " + count(len(lists.Groups(refused, ownerName)), "Cluster")
	}
	if strings.HasPrefix(parts[0], "nothing rolls") {
		return joined("; ", append([]string{cmp.Or(refusal, d.failure())}, parts...)...)
	}
	return joined("; ", append(parts, refusal)...)
}

// failure is empty if the run passes.
func (d *Check) failure() string {
	errors, warnings, infos := checks.Count(d.Result.Findings)
	switch {
	case errors > 0:
		return "the change has " + count(errors, "error")
	case warnings > 0 && (d.FailOn == "warning" || d.FailOn == "info"):
		return "the change has " + count(warnings, "warning")
	case infos > 0 && d.FailOn == "info":
		return "the change has " + count(infos, "info")
	case d.RequireComplete && len(d.Result.NotEvaluated) > 0:
		return "not everything was evaluated"
	}
	return ""
}

func (d *Check) effects(m impact, describe func([]rollout.Rollout) string) string {
	var parts []string
	add := func(verb string, answer rollout.Answer) {
		if list := m[answer]; len(list) > 0 {
			parts = append(parts, verb+describe(list))
		}
	}
	add("deletes ", deleted)
	if rolling := m[rollout.Yes]; len(rolling) > 0 {
		parts = append(parts, joined(", but ", "rolls "+describe(rolling)+d.replacements(rolling), d.startFailure()))
	}
	unknown := d.unknowns(m)
	if len(parts) == 0 && unknown == "" && len(m[later]) > 0 {
		parts = append(parts, "nothing rolls now")
	}
	add("rolls later ", later)
	switch {
	case len(parts) == 0 && unknown == "":
		return d.allClear()
	case len(parts) == 0:
		return "not known whether anything rolls: " + unknown
	}
	return joined("; ", append(parts, unknown)...)
}

func mayBeDeleted(r rollout.Rollout) bool {
	return r.Rolls == rollout.Unknown && r.How == rollout.Deleted
}

// unknowns says what keeps the verdict from being complete.
func (d *Check) unknowns(m impact) string {
	var parts []string
	for _, same := range lists.Groups(m[rollout.Unknown], func(r rollout.Rollout) [3]bool { return [3]bool{mayBeDeleted(r), r.Kind == "Cluster", r.Empty()} }) {
		r, text := same[0], count(len(same), "pool")
		if r.Kind == "Cluster" {
			text = count(len(same), "Cluster")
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
		parts = append(parts, count(n, "changed unit")+" could not be rendered")
	}
	if list := d.unaccounted(); len(list) > 0 {
		parts = append(parts, someOf(list, 1, evaluate.Change.Title)+" could not be evaluated")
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

// proviso follows each statement that a Cluster or NodePool keeps its machines. The rules
// cannot tell which pools a change reaches that they did not evaluate.
func (d *Check) proviso() string {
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
		return "nothing rolls in what could be read; " + count(unread, "part") + " of the input could not"
	case d.noted("input") > 0 && d.Empty():
		return ""
	case len(advisory.Changed(d.Result.Findings)) > 0:
		return "nothing rolls" + asFarAsKnown
	case d.New:
		return "nothing rolls, since --base none says that nothing exists yet"
	}
	return "nothing rolls"
}
