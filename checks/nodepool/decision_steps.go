package nodepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// decisionSteps explains for the report how the operator decides the pool's rollout state. That
// decision is a tree of yes-or-no questions. Unknown inputs allow several routes through the tree, so
// the answers of all routes are merged: an answer is Unknown where they disagree.
func decisionSteps(p *Pool, possible []*possibleWorld) []Step {
	answers := map[Question]Answer{}
	timesAsked := map[Question]int{}
	for _, r := range p.Routes {
		for _, answer := range r.Path {
			answers[answer.Question] = answers[answer.Question].merge(AnswerOf(answer.Yes))
			timesAsked[answer.Question]++
		}
	}

	out := []Step{}
	for _, q := range Questions() {
		answer := answers[q]
		if answer == "" {
			continue
		}
		because := p.explainAnswer(q, answer, possible)
		if timesAsked[q] < len(p.Routes) {
			because = "on this path, " + because
		}
		out = append(out, Step{Question: string(q), Answer: answer, Because: because})
	}
	return out
}

// explainAnswer returns the reason for an answer as text that quotes the compared values. A payload is
// current if the operator would generate it now, deployed if the pool's workload references it, and
// completed once all nodes have it. The rollout hash covers only the part that users request.
func (p *Pool) explainAnswer(q Question, answer Answer, possible []*possibleWorld) string {
	hashes := p.Hashes
	versions := p.Versions
	switch q {
	case AskOutdated:
		return p.explainOutdated(answer, possible)
	case AskDeployedDiffers:
		if hashes.Deployed.Absent() {
			return "nothing is deployed (" + hashes.Deployed.Basis + ")"
		}
		return describeComparison("deployed", hashes.Deployed, "current", hashes.Current, answer)
	case AskCompletedDiffers:
		if hashes.Completed.Absent() {
			return "nothing has completed (" + hashes.Completed.Basis + ")"
		}
		return describeComparison("completed", hashes.Completed, "current", hashes.Current, answer)
	case AskVersionDiffers:
		if versions.Deployed.Absent() {
			return p.WorkloadName() + " has no version, which counts as a match"
		}
		return describeComparison("deployed version", versions.Deployed, "requested version", versions.Requested, answer)
	case AskRolloutInProgress:
		text := describeComparison("deployed", hashes.Deployed, "completed", hashes.Completed, Unknown) + "; " +
			describeComparison("requested version", versions.Requested, "completed version", versions.Completed, Unknown)
		if p.Operator.Value == GenerationA {
			text += "; machines are being " + updateVerb(p) + ": " + string(p.Rollout.Active)
		}
		return text
	case AskRequestRecorded:
		return describeRecordedRequest(p)
	case AskRequestMatches:
		return describeComparison("recorded request", p.recordedRequest(), "rollout hash", hashes.Rollout, negate(answer))
	case AskDeployedAhead:
		return describeComparison("deployed", hashes.Deployed, "completed", hashes.Completed, answer)
	}

	// The remaining question is AskTargetDeployed.
	if p.Gates.PlatformTemplate == Yes {
		return "the machine template is about to be switched"
	}
	return describeComparison("deployed", hashes.Deployed, "current", hashes.Current, negate(answer))
}

func negate(answer Answer) Answer {
	switch answer {
	case Yes:
		return No
	case No:
		return Yes
	}
	return answer
}

// describeComparison returns text such as "deployed X differs from current Y". If differs is
// Unknown, it compares the values itself, provided that both are known.
func describeComparison(leftName string, left Fact, rightName string, right Fact, differs Answer) string {
	if differs == Unknown && left.Known && right.Known {
		differs = AnswerOf(left.Value != right.Value)
	}
	verb := map[Answer]string{Yes: "differs from", No: "equals", Unknown: "may differ from"}[differs]
	return fmt.Sprintf("%s %s %s %s %s", leftName, factText(left), verb, rightName, factText(right))
}

func factText(f Fact) string {
	switch {
	case !f.Known:
		return "(unknown)"
	case f.Value == "":
		return "(none)"
	}
	return f.Value
}

// recordedRequest returns the rollout hash for which the last rollout was started. The workload's
// annotation takes precedence over the pool's, except for operator generation B.
func (p *Pool) recordedRequest() Fact {
	target := p.Hashes.WorkloadTarget
	inProgress := p.Hashes.InProgress
	if p.Operator.Value == GenerationB || target.Absent() {
		return inProgress
	}
	return target
}

func describeRecordedRequest(p *Pool) string {
	f := p.recordedRequest()
	if !f.Known {
		return "whether a request is recorded is unknown: " + f.Basis
	}
	if f.Value == "" {
		return "neither " + p.WorkloadName() + " nor the NodePool records a requested rollout"
	}
	return "request " + f.Value + " is recorded (" + f.Basis + ")"
}

// explainOutdated describes the comparisons that make the pool outdated (in need of new Secrets). It
// prefers those that are true for all possible values of the unknown inputs.
func (p *Pool) explainOutdated(answer Answer, possible []*possibleWorld) string {
	if answer == No {
		return p.notOutdatedText()
	}
	certain, uncertain := outdatedCauses(possible)
	causes, differs := certain, Yes
	if len(certain) == 0 {
		causes, differs = uncertain, Unknown
	}
	return strings.Join(lists.Map(causes, func(cause string) string { return p.describeCause(cause, differs) }), "; ")
}

// outdatedCauses returns the names of the causes that apply in all possible worlds (guesses at the
// operator's unknown inputs), and of those that apply only in some.
func outdatedCauses(possible []*possibleWorld) (inAllWorlds, inSomeWorlds []string) {
	counts := map[string]int{}
	var order []string
	for _, w := range possible {
		for _, c := range w.outdatedChecks() {
			if c.name != "" && !slices.Contains(order, c.name) {
				order = append(order, c.name)
			}
			if c.applies {
				counts[c.name]++
			}
		}
	}

	for _, name := range order {
		switch {
		case counts[name] == len(possible):
			inAllWorlds = append(inAllWorlds, name)
		case counts[name] > 0:
			inSomeWorlds = append(inSomeWorlds, name)
		}
	}
	return inAllWorlds, inSomeWorlds
}

func (p *Pool) describeCause(name string, differs Answer) string {
	hashes := p.Hashes
	versions := p.Versions
	switch name {
	case causeHash:
		return describeComparison("current", hashes.Current, "completed", hashes.Completed, differs)
	case causeNew:
		return "no rollout has ever completed"
	case causeVersion:
		return describeComparison("requested version", versions.Requested, "completed version", versions.Completed, differs)
	case causeBaseline:
		return describeComparison("rollout hash without version", hashes.RolloutWithoutVersion, "baseline", hashes.RolloutBaseline, differs)
	case causeRequest:
		return describeComparison("rollout hash", hashes.Rollout, "recorded request", p.recordedRequest(), differs)
	}
	return describeComparison("deployed version", versions.Deployed, "requested version", versions.Requested, differs)
}

func (p *Pool) notOutdatedText() string {
	if p.Operator.Value == GenerationA {
		return p.describeCause(causeHash, No)
	}
	text := "no new release, configuration or target was requested"
	if p.Hashes.RolloutBaseline.Absent() {
		text += "; without a rollout baseline only the release is compared, and configuration changes do not roll"
	}
	return text
}
