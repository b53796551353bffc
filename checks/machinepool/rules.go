// Package machinepool holds the rules about modules of the MachinePool role:
// what they declare, what they report, how they are put together, and what a
// change of each input does to the pool's instances.
//
// A rule has two sources. Package flow says what a change of an input replaces. Package trial says
// what the module computes in each situation of the table in situations.go.
//
// Files are named after the sections of the role:
//
//	Inputs                     input*.go
//	replicas (input)           replicas_*.go
//	bootstrap_data             bootstrap_data_*.go
//	failure_domains            failure_domains.go
//	kubernetes_version         kubernetes_version_*.go
//	node_labels                node_labels*.go
//	autoscaling, Module note   autoscaling_*.go
//	provider_id_list, 1 to 3   output_provider_id_list_{members,format,order}.go
//	replicas (output)          output_replicas.go
//	instances                  output_instances_shape.go
//	Per-instance state         output_health*.go
//	Bootstrap rotation         bootstrap_rotation*.go
//	Lifecycle, the rest        lifecycle_*.go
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
	// managed remembers resources.
	managed []*flow.Node
	// tried remembers trials.
	tried *trials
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
