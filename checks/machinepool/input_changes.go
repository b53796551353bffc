package machinepool

import (
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

// inputChange describes one particular change of an input for the static analysis.
func inputChange(input string, before, after cty.Value) flow.Source {
	return flow.Source{Name: input, Pairs: [][2]cty.Value{{before, after}}}
}

// onlyInTextsContaining makes the analysis stop following a change at a text that lacks the substring.
func onlyInTextsContaining(substring string, change flow.Source) flow.Source {
	change.Mark = substring
	return change
}

func versionChange(from, to string) flow.Source {
	return inputChange(contract.Version, cty.StringVal(from), cty.StringVal(to))
}

var suffixChange = versionChange("v1.31.4+rke2r1", "v1.31.4+rke2r2")

// minorChange is an upgrade to the next minor release.
var minorChange = versionChange("v1.31.4", "v1.32.1")

// versionChangeView tracks the smallest change of the version that must roll the pool. A managed service may
// accept only the minor release, as EKS does.
func (in *Input) versionChangeView(pool *flow.Node) *flow.View {
	if isManagedNodePool(pool) {
		return in.flowOfChange("minor", minorChange)
	}
	return in.flowOf(contract.Version)
}

func (in *Input) suffixFlow() *flow.View { return in.flowOfChange("suffix", suffixChange) }

// verbatimSuffixView tracks the version's suffix only where it keeps its "+". A name derived from it,
// such as v1-31-4-rke2r1, is intended.
func (in *Input) verbatimSuffixView() *flow.View {
	return in.flowOfChange("lookup", onlyInTextsContaining("+", suffixChange))
}
