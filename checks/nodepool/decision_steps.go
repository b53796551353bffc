package nodepool

import "fmt"

// decisionSteps explains for the report how HyperShift's operator decides a NodePool's rollout state. That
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
		if timesAsked[q] < len(p.Routes) { // Only some routes ask this question.
			because = "on this path, " + because
		}
		out = append(out, Step{Question: string(q), Answer: answer, Because: because})
	}
	return out
}

// explainAnswer returns the reason for an answer, and quotes the compared values. Each is a Fact, whose
// Basis says where it was read or why it is unknown. The hashes identify the nodes' boot configuration:
//
//	Current    what the operator would generate now
//	Deployed   what the pool's MachineDeployment or MachineSet (its workload) refers to
//	Completed  what last reached all nodes
//	Rollout    only the part of Current that users request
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
		differs := negate(answer)
		return describeComparison("recorded request", p.recordedRequest(), "rollout hash", hashes.Rollout, differs)
	case AskDeployedAhead:
		return describeComparison("deployed", hashes.Deployed, "completed", hashes.Completed, answer)
	}

	// The remaining question is AskTargetDeployed: is the MachineDeployment already as the operator wants it?
	if p.Gates.PlatformTemplate == Yes { // The template changes.
		return "the machine template is about to be switched"
	}
	differs := negate(answer)
	return describeComparison("deployed", hashes.Deployed, "current", hashes.Current, differs)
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

// recordedRequest returns the rollout hash for which the last rollout was started. The operator writes it
// to both the NodePool and the workload, and prefers the workload's copy.
func (p *Pool) recordedRequest() Fact {
	onWorkload, onNodePool := p.Hashes.WorkloadTarget, p.Hashes.InProgress
	if onWorkload.Absent() {
		return onNodePool
	}
	return onWorkload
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
