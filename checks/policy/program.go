package policy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	celgo "github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	admissionregistration "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/admission/plugin/cel"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/cel/environment"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Oldest is the oldest API server that accepts the policies. They use CEL's semver functions, which
// were added one release earlier.
var Oldest = version.MajorMinor(1, 34)

// Program is a compiled policy.
type Program struct {
	Policy *admissionregistration.ValidatingAdmissionPolicy

	compiler                               *cel.CompositedCompiler
	matchConditions, validations, messages cel.ConditionEvaluator
}

// expression implements the compiler's cel.NamedExpressionAccessor.
type expression struct {
	name, text string
	returns    *celgo.Type
}

func (e expression) GetExpression() string { return e.text }

func (e expression) GetName() string { return e.name }

func (e expression) ReturnTypes() []*celgo.Type { return []*celgo.Type{e.returns} }

// Compile compiles a policy as an API server of the given release compiles a new one: with the CEL
// libraries of the release before, which allows a rollback.
func Compile(p *admissionregistration.ValidatingAdmissionPolicy, release *version.Version) (*Program, error) {
	compiler, err := cel.NewCompositedCompiler(environment.MustBaseEnvSet(release.SubtractMinor(1)))
	if err != nil {
		return nil, fmt.Errorf("policy %s: %w", p.Name, err)
	}

	var problems []error
	for _, v := range p.Spec.Variables {
		result := compiler.CompileAndStoreVariable(expression{v.Name, v.Expression, celgo.AnyType}, cel.OptionalVariableDeclarations{}, environment.NewExpressions)
		if result.Error != nil {
			problems = append(problems, fmt.Errorf("variable %s: %w", v.Name, result.Error))
		}
	}

	var matchConditions, validations, messages []cel.ExpressionAccessor
	for _, c := range p.Spec.MatchConditions {
		matchConditions = append(matchConditions, expression{c.Name, c.Expression, celgo.BoolType})
	}
	for _, v := range p.Spec.Validations {
		validations = append(validations, expression{"", v.Expression, celgo.BoolType})
		messages = append(messages, expression{"", cmp.Or(v.MessageExpression, "''"), celgo.StringType})
	}

	program := &Program{Policy: p, compiler: compiler}
	program.matchConditions = program.compile(matchConditions)
	program.validations = program.compile(validations)
	program.messages = program.compile(messages)
	for _, compiled := range []cel.ConditionEvaluator{program.matchConditions, program.validations, program.messages} {
		problems = append(problems, compiled.CompilationErrors()...)
	}
	if err := errors.Join(problems...); err != nil {
		return nil, fmt.Errorf("policy %s: %w", p.Name, err)
	}
	return program, nil
}

func (p *Program) compile(list []cel.ExpressionAccessor) cel.ConditionEvaluator {
	return p.compiler.CompileCondition(list, cel.OptionalVariableDeclarations{}, environment.NewExpressions)
}

// Write is a request to the API server. Old is nil for a new object, New for one that
// is deleted.
type Write struct {
	Old, New *unstructured.Unstructured
	Resource schema.GroupVersionResource
	User     string
	Groups   []string
}

// Verdict is the result of evaluating a policy for a request.
type Verdict struct {
	// Judged is false if the policy does not match the request.
	Judged bool
	// Refusals are the messages of the validations that failed, in order.
	Refusals []string
	// Cost is the CEL cost of everything but the match conditions.
	Cost int64
}

// Judge evaluates a request within the cost budgets of the API server. An error means that the API
// server would refuse the request without a useful message.
func (p *Program) Judge(ctx context.Context, w Write) (Verdict, error) {
	var v Verdict
	if !p.matchesOperation(w) {
		return v, nil
	}

	conditions, _, err := w.evaluate(ctx, p.matchConditions, celconfig.RuntimeCELCostBudgetMatchConditions)
	if err != nil {
		return v, fmt.Errorf("conditions: %w", err)
	}
	for _, c := range conditions {
		if c.EvalResult == types.False {
			return v, nil
		}
		err = errors.Join(err, c.Error)
	}
	if err != nil {
		return v, fmt.Errorf("conditions: %w", err)
	}

	v.Judged = true
	results, left, err := w.evaluate(ctx, p.validations, Budget)
	if err != nil {
		return v, fmt.Errorf("validations: %w", err)
	}
	messages, left, err := w.evaluate(ctx, p.messages, left)
	if err != nil {
		return v, fmt.Errorf("messages: %w", err)
	}

	v.Cost = Budget - left
	for i, r := range results {
		if r.Error != nil {
			return v, fmt.Errorf("validation %d: %w", i, r.Error)
		}
		if r.EvalResult != types.True {
			v.Refusals = append(v.Refusals, p.message(i, messages[i]))
		}
	}
	return v, nil
}

func (p *Program) matchesOperation(w Write) bool {
	operation := admissionregistration.OperationType(w.attributes().GetOperation())
	return slices.ContainsFunc(p.Policy.Spec.MatchConstraints.ResourceRules, func(r admissionregistration.NamedRuleWithOperations) bool {
		return slices.Contains(r.Operations, operation)
	})
}

// message returns the evaluated message of validation i, or its static message if that cannot be used.
func (p *Program) message(i int, r cel.EvaluationResult) string {
	if r.Error == nil {
		if text, _ := r.EvalResult.Value().(string); text != "" && len(text) <= celconfig.MaxEvaluatedMessageExpressionSizeBytes {
			return text
		}
	}
	return p.Policy.Spec.Validations[i].Message
}

// evaluate runs expressions for the request. left is the remaining budget.
func (w Write) evaluate(ctx context.Context, e cel.ConditionEvaluator, budget int64) (results []cel.EvaluationResult, left int64, err error) {
	attributes := w.attributes()
	request := cel.CreateAdmissionRequest(attributes, metav1.GroupVersionResource(w.Resource), metav1.GroupVersionKind(attributes.VersionedKind))
	return e.ForInput(ctx, attributes, request, cel.OptionalVariableBindings{}, nil, budget)
}

func (w Write) attributes() *admission.VersionedAttributes {
	object := w.New
	operation := admission.Update
	switch {
	case w.Old == nil:
		operation = admission.Create
	case w.New == nil:
		object = w.Old
		operation = admission.Delete
	}

	// A nil pointer must become a nil interface.
	asObject := func(u *unstructured.Unstructured) runtime.Object {
		if u == nil {
			return nil
		}
		return u
	}
	kind := object.GroupVersionKind()
	record := admission.NewAttributesRecord(asObject(w.New), asObject(w.Old), kind, object.GetNamespace(), object.GetName(), w.Resource, "", operation, nil, false,
		&user.DefaultInfo{Name: w.User, Groups: w.Groups})
	return &admission.VersionedAttributes{
		Attributes: record, VersionedKind: kind,
		VersionedObject: admission.NewLazyObject(asObject(w.New)), VersionedOldObject: admission.NewLazyObject(asObject(w.Old)),
	}
}

// Found returns all findings of the rules for a request. Judge returns only the API server's shortened
// messages.
func (p *Program) Found(ctx context.Context, w Write, rules []model.Meta) ([]model.Finding, error) {
	expressions := make([]cel.ExpressionAccessor, len(rules))
	for i, m := range rules {
		expressions[i] = expression{"", "variables." + ruleVariableName(m.ID), celgo.AnyType}
	}

	results, _, err := w.evaluate(ctx, p.compile(expressions), Budget)
	if err != nil {
		return nil, err
	}

	var out []model.Finding
	for i, r := range results {
		if r.Error != nil {
			return nil, fmt.Errorf("rule %s: %w", rules[i].ID, r.Error)
		}
		lines, err := r.EvalResult.ConvertToNative(reflect.TypeFor[[]string]())
		if err != nil {
			return nil, fmt.Errorf("rule %s: %w", rules[i].ID, err)
		}
		for _, line := range lines.([]string) {
			subject, message, _ := strings.Cut(line, ": ")
			out = append(out, model.Finding{Rule: rules[i].ID, Severity: rules[i].Severity, Subject: subject, Message: message})
		}
	}
	return out, nil
}
