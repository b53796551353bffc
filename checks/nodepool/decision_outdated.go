package nodepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// explainOutdated says why the HyperShift operator considers a NodePool outdated, or in need of new Secrets:
//
//	requested version 4.18.6 differs from completed version 4.18.5
//
// The operator makes several such comparisons, some of them with hashes that it does not record. possible
// has each guess at those hashes. The text names the comparisons that differ in every guess or, if there
// are none, those that "may differ".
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

// outdatedCauses returns the names of the comparisons that find a difference, in the operator's order.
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

// describeCause quotes the two values of a comparison. Older operators compare only the hash of the whole
// ignition payload. Newer ones compare a rollout hash of what the user requests, with its value at the start
// (recorded request) and at the end (baseline) of the last rollout.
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
