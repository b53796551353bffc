// Package machinepool holds the rules about modules of the MachinePool role:
// what they declare, what they report, how they are put together, and what a
// change of each input does to the pool's instances.
//
// A rule has two sources. Package flow says what a change of an input replaces. Package trial says
// what the module computes in each situation of the table in situations.go.
//
// A rule's file is named after its id: pool/zero-replicas is in zero_replicas.go. Where two ids end
// alike, one keeps its group, as in output_required.go. The other files hold what rules share:
//
//	input.go, output.go, pool.go, module.go   the lists of rules
//	flows.go, sources.go                      what package flow follows, and in which modes
//	sinks.go, rolls*.go, delivery.go          the groups, what rolls them, and what reaches new members
//	bounds.go, reach.go                       the limits of their size, and which inputs are used
//	situations.go, trials.go                  what package trial tries
//	members.go, user_data.go                  what it gives for the members and their user data
//	stand_ins.go                              the same for groups and members that are unknown
//	bootstrap_data_message.go                 what cloud-init makes of that
//	shapes.go                                 the literals in outputs
//	undecided.go, not_judged.go               what flow and trial cannot judge
//
// This package is kept for compatibility. New programs should use package plugin.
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

// Input is one module with what its rules share. It must not be copied.
type Input struct {
	// Module is the module as the chosen runtime reads it.
	Module *module.Module
	// Other is the module as the other runtime reads it; nil when that one
	// finds no module there.
	Other    *module.Module
	Contract contract.Contract

	once     sync.Once
	analysis *flow.Analysis
	// messages remembers what cloud-init makes of the user data.
	messages *cloudinit.Result
	// managed remembers resources, and holders sinks.
	managed, holders []*flow.Node
	// folder remembers files.
	folder map[string][]byte
	// tried remembers trials.
	tried *trials
	// blind remembers what they cannot judge.
	blind map[aspect]blindSpot
}

// Rule is one rule about a module.
type Rule = model.Rule[*Input]

// Rules lists the rules in the order of the documentation.
func Rules() []Rule { return slices.Clone(rules()) }

var rules = sync.OnceValue(func() []Rule {
	return slices.Concat(inputRules(), outputRules(), poolRules(), resultRules(), moduleRules(), policyRules())
})

// passing gives rules without a passing example of their own the common one.
func passing(files string, rules []Rule) []Rule {
	for i := range rules {
		if rules[i].Passes.Files == "" {
			rules[i].Passes = model.Example{Args: lint, Files: files}
		}
	}
	return rules
}

// Evaluate runs all rules and sorts what they found. It leaves out a wrong result whose cause it reports.
func Evaluate(in *Input) model.Result {
	result := model.Run(rules(), in)
	result.Findings, _ = symptom.Split(result.Findings)
	in.assumeNewerMajors(&result)
	result.Sort()
	return result
}
