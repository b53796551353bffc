package machinepool

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputInvalidValue() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/invalid-value", Severity: model.Warning,
			Title: "An output has a value that the Cluster API Terraform provider rejects",
			Why: "The Cluster API Terraform provider (CAPTF) accepts only certain types and values in the module's outputs, whatever state the " +
				"pool is in. For example, CAPTF rejects a cloud's own name for an instance state, an empty ID, and null in place of 0 or an empty " +
				"list. One such value makes all outputs invalid, so CAPTF cannot report the state of the pool.",
			Fix: "Map every instance state of the cloud to pending, running, degraded, stopped, terminated or unknown. For a pool without " +
				"instances, set the replicas output to 0 and the provider_id_list output to [].",
			Source: "CAPTF MachinePool role, Outputs",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("{ value = local.desired }", "{ value = local.desired > 0 ? local.desired : null }")},
		},
		Check: reportFirstViolation(checkOutputValues),
	}
}

// valueSchema is what the controller accepts at one place of an output.
type valueSchema struct {
	required bool
	// scalar is set for a string, number or boolean, items for a list, and fields for an object.
	scalar        cty.Type
	items         *valueSchema
	fields        map[string]valueSchema
	allowedValues []string
	// isID requires 1 to maxIDLength characters.
	isID bool
}

const maxIDLength = 512

func outputSchemas(c contract.Contract) map[string]valueSchema {
	text := valueSchema{scalar: cty.String}
	id := valueSchema{required: true, scalar: cty.String, isID: true}
	address := valueSchema{fields: map[string]valueSchema{"type": {required: true, scalar: cty.String, allowedValues: c.AddressTypes}, "address": id}}
	instance := valueSchema{fields: map[string]valueSchema{
		"provider_id": id, "instance_id": text, "failure_domain": text,
		"state": {scalar: cty.String, allowedValues: c.States}, "addresses": {items: &address},
	}}
	return map[string]valueSchema{
		contract.ProviderID:     {scalar: cty.String, isID: true},
		contract.ProviderIDList: {required: true, items: &id},
		contract.Replicas:       {required: true, scalar: cty.Number},
		contract.Instances:      {items: &instance},
		contract.Health: {required: true, fields: map[string]valueSchema{
			"state": {required: true, scalar: cty.String, allowedValues: c.States}, "healthy": {required: true, scalar: cty.Bool},
			"message": text, "reasons": {items: &valueSchema{required: true, scalar: cty.String}},
		}},
	}
}

// checkOutputValues validates the outputs that the module computes in one scenario.
func checkOutputValues(in *Input, s *scenario) *violation {
	scenarios := in.scenarios()
	for _, o := range in.Contract.Outputs {
		if first := scenarios.succeeding[0]; s != first && s.HasSameOutputAs(o.Name, first.Run) {
			continue // The same value was checked in the first scenario.
		}
		problem := scenarios.outputSchemas[o.Name].problem(o.Name, s.Output(o.Name))
		if problem == "" {
			continue
		}
		if _, hasValue := in.outputExpr(o.Name); hasValue { // output/null-literal reports the others
			return in.outputViolation(o.Name, "the output %s, so the Cluster API Terraform provider cannot use the module's outputs", problem).withAdvice("%s", in.valueAdvice(o.Name))
		}
	}
	return nil
}

func (in *Input) valueAdvice(output string) string {
	states := "map each instance state of the cloud to one of " + strings.Join(in.Contract.States, ", ")
	switch output {
	case contract.ProviderID:
		return "set the output to the ID of the scaling group, or to null"
	case contract.ProviderIDList:
		return "set the output to a list of non-empty strings, and to [] for an empty pool"
	case contract.Replicas:
		return "set the output to a number, and to 0 for an empty pool"
	case contract.Instances:
		return "give each instance a provider_id, and " + states
	}
	return "set healthy to a boolean and reasons to a list of strings, and " + states
}

// problem describes how v violates the schema. It returns "" if v is valid or unknown.
func (want valueSchema) problem(name string, v cty.Value) string {
	keyed := v.Type().IsObjectType() || v.Type().IsMapType()
	switch {
	case v.IsNull() && want.required:
		return name + " is null"
	case v.IsNull(), !v.IsKnown():
		return ""
	case want.items != nil:
		if keyed || v.Type().IsPrimitiveType() {
			return name + " is not a list"
		}
		for n, item := range v.AsValueSlice() {
			if problem := want.items.problem(name+"["+strconv.Itoa(n)+"]", item); problem != "" {
				return problem
			}
		}
	case want.fields != nil:
		if !keyed {
			return name + " is not an object"
		}
		for _, key := range sortedKeys(want.fields) {
			if problem := want.fields[key].problem(name+"."+key, trial.Field(v, key)); problem != "" {
				return problem
			}
		}
	case v.Type() != want.scalar:
		return name + " is not a " + want.scalar.FriendlyName()
	case v.Type() == cty.String && trial.FullyKnown(v):
		return want.textProblem(name, v.AsString())
	}
	return ""
}

func (want valueSchema) textProblem(name, text string) string {
	switch {
	case want.isID && text == "":
		return name + " is empty"
	case want.isID && len(text) > maxIDLength:
		return fmt.Sprintf("%s has more than %d characters", name, maxIDLength)
	case want.allowedValues != nil && !slices.Contains(want.allowedValues, text):
		return name + " has the unsupported value " + quoteOutputValue(text)
	}
	return ""
}
