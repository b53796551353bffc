package planned

import (
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// providerSettings returns the values at path in the configuration of r's provider, and the provider's
// version constraint. A value that is not a constant is returned as unknownValue.
func (e *evaluation) providerSettings(r *Resource, path string) (found []any, constraint string) {
	if e.plan.config == nil {
		return []any{unknownValue{}}, ""
	}

	// Each module can constrain the provider, and Terraform selects a version that meets all constraints.
	var constraints []string
	for _, config := range e.plan.config.ProviderConfigs {
		if config == nil || config.FullName != r.change.ProviderName {
			continue
		}
		if config.VersionConstraint != "" {
			constraints = append(constraints, config.VersionConstraint)
		}
		if path != "" {
			found = append(found, constantsAt(config.Expressions, strings.Split(path, "."))...)
		}
	}
	slices.Sort(constraints)
	return found, strings.Join(constraints, ", ")
}

func constantsAt(blocks map[string]*tfjson.Expression, path []string) []any {
	var out []any
	for _, e := range expressionsAt(blocks, path) {
		if len(e.References) > 0 {
			out = append(out, unknownValue{})
		} else if e.ConstantValue != nil {
			out = append(out, e.ConstantValue)
		}
	}
	return out
}

func expressionsAt(blocks map[string]*tfjson.Expression, path []string) []*tfjson.Expression {
	e := blocks[path[0]]
	if e == nil || e.ExpressionData == nil {
		return nil
	}
	if len(path) == 1 {
		return []*tfjson.Expression{e}
	}
	var out []*tfjson.Expression
	for _, nested := range e.NestedBlocks {
		out = append(out, expressionsAt(nested, path[1:])...)
	}
	return out
}

// changeCertainty returns how certain it is that a changed argument gets a different value. A value
// that is unknown until apply may turn out the same, unless it refers to an attribute that changes with
// every update of another resource.
func (e *evaluation) changeCertainty(r *Resource, path string) flow.Certainty {
	planned := valueAfter(r.change.Change)
	planned.sensitive = nil // valuesAt would report a sensitive value as unknown.
	if !slices.Contains(valuesAt(planned, path), any(unknownValue{})) {
		return flow.Yes
	}
	for _, expr := range expressionsAt(e.configOf(r), strings.Split(path, ".")) {
		for _, reference := range expr.References {
			if e.changesOnApply(r.change.ModuleAddress, reference) {
				return flow.Yes
			}
		}
	}
	return flow.Maybe
}

// changesOnApply reports whether a reference such as "aws_launch_template.lt.latest_version" has a new
// value after the apply.
func (e *evaluation) changesOnApply(module, reference string) bool {
	parts := strings.Split(reference, ".")
	if len(parts) != 3 {
		return false
	}
	resourceType, attribute := parts[0], parts[2]
	name, _, _ := strings.Cut(parts[1], "[")
	for _, r := range e.resources {
		if r.Type != resourceType || r.change.Name != name || r.change.ModuleAddress != module {
			continue
		}
		typeFacts, _ := e.Table.Resource(r.Type)
		isChanged := r.Verdict == Update || r.Verdict == Replace
		if typeFacts != nil && isChanged && updateChangesAttribute(typeFacts, r.Changes, attribute) {
			return true
		}
	}
	return false
}

// updateChangesAttribute reports whether the provider computes a new value of an attribute when these
// paths change. For example, new user_data gives an aws_launch_template a new latest_version, but new
// tags are an exception.
func updateChangesAttribute(typeFacts *provider.Row, changedPaths []string, attribute string) bool {
	for _, update := range typeFacts.Updates {
		causesUpdate := func(path string) bool {
			return !slices.Contains(update.Except, path) && !slices.Contains(update.Attributes, path)
		}
		if slices.Contains(update.Attributes, attribute) && slices.ContainsFunc(changedPaths, causesUpdate) {
			return true
		}
	}
	return false
}

func (e *evaluation) configOf(r *Resource) map[string]*tfjson.Expression {
	if module := e.plan.moduleConfig(r.change.ModuleAddress); module != nil {
		for _, c := range module.Resources {
			if c != nil && c.Mode == tfjson.ManagedResourceMode && c.Type == r.Type && c.Name == r.change.Name {
				return c.Expressions
			}
		}
	}
	return nil
}

// moduleConfig returns the configuration of the module at an address, or nil if the plan lacks it.
func (p *Plan) moduleConfig(address string) *tfjson.ConfigModule {
	if p.config == nil {
		return nil
	}
	module := p.config.RootModule
	for _, step := range strings.Split(address, "module.")[1:] {
		name, _, _ := strings.Cut(strings.TrimSuffix(step, "."), "[")
		if module == nil || module.ModuleCalls[name] == nil {
			return nil
		}
		module = module.ModuleCalls[name].Module
	}
	return module
}

// isOutputAsGroup reports whether the module's provider_id or replicas output refers to the resource,
// which marks it as the pool's scaling group.
func (p *Plan) isOutputAsGroup(c *tfjson.ResourceChange) bool {
	module := p.moduleConfig(c.ModuleAddress)
	if module == nil {
		return false
	}
	for _, name := range []string{contract.ProviderID, contract.Replicas} {
		output := module.Outputs[name]
		if output == nil || output.Expression == nil || output.Expression.ExpressionData == nil {
			continue
		}
		for _, reference := range output.Expression.References {
			parts := strings.Split(reference, ".")
			if len(parts) > 1 && parts[0] == c.Type && strings.Split(parts[1], "[")[0] == c.Name {
				return true
			}
		}
	}
	return false
}
