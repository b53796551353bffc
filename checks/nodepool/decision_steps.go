package nodepool

import "fmt"

// decisionSteps explains for the report how the operator decides the pool's rollout state. That
// decision is a tree of yes-or-no questions. Unknown inputs allow several routes through the tree, so
// the answers of all routes are merged: an answer is Unknown where they disagree. A step looks like this:
//
//	Question  deployedDiffers
//	Answer    yes
//	Because   deployed aaaa differs from current bbbb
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
		if timesAsked[q] == 0 {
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
		text := compareFacts("deployed", hashes.Deployed, "completed", hashes.Completed) + "; " +
			compareFacts("requested version", versions.Requested, "completed version", versions.Completed)
		if p.Operator.Value == GenerationA { // the oldest design, whose state also depends on the machines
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

	// The remaining question is AskTargetDeployed: does the MachineDeployment need no write?
	if p.Gates.PlatformTemplate == Yes {
		return "the machine template is about to be switched"
	}
	return describeComparison("deployed", hashes.Deployed, "current", hashes.Current, negate(answer))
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

// compareFacts is describeComparison for when only the values can show whether they differ.
func compareFacts(leftName string, left Fact, rightName string, right Fact) string {
	return describeComparison(leftName, left, rightName, right, Unknown)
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

// recordedRequest returns the rollout hash for which the last rollout was started. The operator copies it
// to the NodePool and, unless it has the earlier design B, to the workload, whose copy it prefers.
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
