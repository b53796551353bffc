package crd

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

// Rule is an entry of x-kubernetes-validations that needs only the field's new value, such as
//
//	self.all(x, self.exists_one(y, x.name == y.name))
type Rule struct {
	Rule    string `json:"rule"`
	Message string `json:"message"`
}

// programs caches the compiled rules by their text.
var programs sync.Map

var ruleEnvironment = sync.OnceValues(func() (*cel.Env, error) { return cel.NewEnv(cel.Variable("self", cel.DynType)) })

// Compile returns the rule's program. The generator of the table calls it for each rule that it keeps.
func (r Rule) Compile() (cel.Program, error) {
	if known, ok := programs.Load(r.Rule); ok {
		return known.(cel.Program), nil
	}
	env, err := ruleEnvironment()
	if err != nil {
		return nil, err
	}
	ast, issues := env.Compile(r.Rule)
	if issues.Err() != nil {
		return nil, issues.Err()
	}
	program, err := env.Program(ast, cel.CostLimit(celconfig.PerCallLimit))
	if err == nil {
		programs.Store(r.Rule, program)
	}
	return program, err
}

// brokenRules evaluates the field's own rules on unstructured data. A rule that cannot be evaluated, as on a
// value of the wrong type, reports nothing.
func (f *tableField) brokenRules(path string, value any) []Violation {
	var out []Violation
	for _, rule := range f.Rules {
		program, err := rule.Compile()
		if err != nil {
			panic(fmt.Sprintf("built-in table, %s: %v", path, err))
		}
		if result, _, _ := program.Eval(map[string]any{"self": value}); result == types.False {
			out = append(out, Violation{path, rule.Message})
		}
	}
	return out
}

// BrokenRules evaluates the built-in rules on an object that has no manifest, because a ClusterClass generates
// it. It is safe for concurrent use.
func BrokenRules(object map[string]any) []Violation {
	apiVersion, _ := object["apiVersion"].(string)
	kind, _ := object["kind"].(string)
	return sharedTable(apiVersion, kind).children["spec"].brokenRulesBelow("spec", object["spec"])
}

func (f *tableField) brokenRulesBelow(path string, value any) []Violation {
	if f == nil || value == nil {
		return nil
	}
	out := f.brokenRules(path, value)
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			out = append(out, f.children[key].brokenRulesBelow(path+"."+key, value[key])...)
		}
	case []any:
		for i, item := range value {
			out = append(out, f.children[eachItem].brokenRulesBelow(fmt.Sprintf("%s[%d]", path, i), item)...)
		}
	}
	return out
}
