package machinepool

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
)

// Input is the module to check, with the analyses that its rules share. It must not be copied.
type Input struct {
	// Module is the module as the chosen runtime reads it.
	Module *module.Module
	// Other is the module as the other runtime (Terraform or OpenTofu) reads it, or nil.
	Other    *module.Module
	Contract contract.Contract

	// These fields cache the results of the methods with similar names.
	dataFlowOnce        sync.Once
	cachedDataFlow      *flow.Analysis
	cachedCloudInit     *cloudinit.Result
	cachedResources     []*flow.Node
	cachedPoolResources []*flow.Node
	cachedNodeMachines  []*flow.Node
	cachedChoice        *bootstrapChoice
	cachedFiles         map[string][]byte
	cachedScenarios     *scenarioSet
	cachedBlindSpots    map[contractAspect]blindSpot
}

// Rule is one rule about a module.
type Rule = model.Rule[*Input]

// Rules lists the rules in the order of the documentation.
func Rules() []Rule { return slices.Clone(rules()) }

var rules = sync.OnceValue(func() []Rule {
	return slices.Concat(inputRules(), outputRules(), poolRules(), scenarioRules(), moduleRules(), policyRules())
})

func withPassingExample(files string, rules []Rule) []Rule {
	for i := range rules {
		if rules[i].Passes.Files == "" {
			rules[i].Passes = model.Example{Args: lintArgs, Files: files}
		}
	}
	return rules
}

// Evaluate runs all rules and returns their sorted findings. It omits a finding that is only a symptom
// of another.
func Evaluate(in *Input) model.Result {
	result := model.Run(rules(), in)
	result.Findings, _ = symptom.Split(result.Findings)
	in.markNewerProviderAssumptions(&result)
	result.Sort()
	return result
}
