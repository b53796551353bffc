// Package policy generates ValidatingAdmissionPolicies from the rules that have a CEL expression, and
// evaluates requests with them as the API server does.
package policy

import (
	"fmt"
	"slices"
	"strings"

	admission "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Policy is a set of rules that apply to the same requests.
type Policy struct {
	// Name is prefixed with "rollout-pin-" in the cluster. Title describes the policy in one line.
	Name, Title string
	// Resources and Operations select the requests, and When has the match conditions.
	Resources  []metav1.GroupVersionResource
	Operations []admission.OperationType
	When       []admission.MatchCondition
	Variables  []model.Variable
	// Limits are extra validations that refuse objects that are too large to evaluate.
	Limits []admission.Validation
	Rules  []model.Meta
	// Warns is true for a policy that only warns.
	Warns bool
	// Sample returns a request that changes the given number of pools, files or annotations, for
	// measuring costs.
	Sample func(parts int) Write
	// Beyond says what the policy cannot check, and which command does.
	Beyond string
}

// Group is the API group of policies and bindings.
const Group = admission.GroupName

// ObjectName is the name of the policy and its binding in the cluster.
func (p Policy) ObjectName() string { return "rollout-pin-" + p.Name }

// Objects returns the policy and its binding as the API server stores them, with defaults written out.
func (p Policy) Objects(o Options) (*admission.ValidatingAdmissionPolicy, *admission.ValidatingAdmissionPolicyBinding) {
	name := p.ObjectName()
	fail := admission.Fail
	equivalent := admission.Equivalent
	action := admission.Deny
	if p.Warns {
		action = admission.Warn
	}

	policy := &admission.ValidatingAdmissionPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: admission.SchemeGroupVersion.String(), Kind: "ValidatingAdmissionPolicy"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{wellknown.AppManagedByLabel: program}, Annotations: map[string]string{OptionsAnnotation: o.toJSON()}},
		Spec: admission.ValidatingAdmissionPolicySpec{
			FailurePolicy: &fail,
			MatchConstraints: &admission.MatchResources{
				MatchPolicy: &equivalent, NamespaceSelector: &metav1.LabelSelector{}, ObjectSelector: &metav1.LabelSelector{}, ResourceRules: p.resourceRules(),
			},
			Validations: slices.Clone(p.Limits),
		},
	}

	for _, c := range append(o.exemptions(), p.When...) {
		c.Expression = wrapCEL(c.Expression)
		policy.Spec.MatchConditions = append(policy.Spec.MatchConditions, c)
	}

	define := func(name, cel string) {
		policy.Spec.Variables = append(policy.Spec.Variables, admission.Variable{Name: name, Expression: wrapCEL(cel)})
	}
	for _, v := range p.Variables {
		define(v.Name, v.CEL)
	}
	for _, m := range p.Rules {
		define(ruleVariableName(m.ID), m.CEL)
		policy.Spec.Validations = append(policy.Spec.Validations, p.validation(m))
	}

	// The default reason is Invalid, on which kubectl apply --force, Flux and Argo CD delete
	// the object and create it again.
	forbidden := metav1.StatusReasonForbidden
	for i := range policy.Spec.Validations {
		policy.Spec.Validations[i].Reason = &forbidden
	}

	binding := &admission.ValidatingAdmissionPolicyBinding{
		TypeMeta:   metav1.TypeMeta{APIVersion: admission.SchemeGroupVersion.String(), Kind: "ValidatingAdmissionPolicyBinding"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: policy.Labels},
		Spec:       admission.ValidatingAdmissionPolicyBindingSpec{PolicyName: name, ValidationActions: []admission.ValidationAction{action}},
	}
	if o.namespaces != nil {
		binding.Spec.MatchResources = &admission.MatchResources{MatchPolicy: &equivalent, NamespaceSelector: o.namespaces, ObjectSelector: &metav1.LabelSelector{}}
	}
	return policy, binding
}

// Resource returns the resource of a kind in the version that the policy reads, or false if the policy
// does not cover the kind.
func (p Policy) Resource(gk model.GroupKind) (_ schema.GroupVersionResource, ok bool) {
	for _, r := range p.Resources {
		if r.Group == gk.Group && r.Resource == strings.ToLower(gk.Kind)+"s" {
			return schema.GroupVersionResource(r), true
		}
	}
	return schema.GroupVersionResource{}, false
}

func (p Policy) resourceRules() []admission.NamedRuleWithOperations {
	scope := admission.AllScopes
	var out []admission.NamedRuleWithOperations
	for _, r := range p.Resources {
		out = append(out, admission.NamedRuleWithOperations{RuleWithOperations: admission.RuleWithOperations{
			Operations: p.Operations,
			Rule:       admission.Rule{APIGroups: []string{r.Group}, APIVersions: []string{r.Version}, Resources: []string{r.Resource}, Scope: &scope},
		}})
	}
	return out
}

// maxFindingsInMessage keeps a message below the API server's limit of 5 kB.
const maxFindingsInMessage = 3

// validation fails if the rule's CEL variable, a list of findings, is not empty. Its message quotes the
// first few.
func (p Policy) validation(m model.Meta) admission.Validation {
	list := "variables." + ruleVariableName(m.ID)
	message := fmt.Sprintf("'%s: ' + %s.transformList(i, m, i < %d, string(m)).join('; ') + (size(%[2]s) > %[3]d ? '; and ' + string(size(%[2]s) - %[3]d) + ' more' : '')", m.ID, list, maxFindingsInMessage)
	if p.Beyond != "" {
		message += fmt.Sprintf(" + ' (%s)'", p.Beyond)
	}
	return admission.Validation{Expression: "size(" + list + ") == 0", Message: m.ID + ": " + m.Title, MessageExpression: wrapCEL(message)}
}

// ruleVariableName returns a rule's name in CEL: pin/first-set-mismatch becomes pinFirstSetMismatch.
func ruleVariableName(id string) string {
	words := strings.FieldsFunc(id, func(r rune) bool { return r == '/' || r == '-' })
	for i, w := range words[1:] {
		words[i+1] = strings.ToUpper(w[:1]) + w[1:]
	}
	return strings.Join(words, "")
}

// wrapCEL breaks a long expression into lines at spaces outside string literals.
func wrapCEL(cel string) string {
	const width = 100
	var b strings.Builder
	var quote rune // the opening quote while inside a string literal
	column := 0
	for _, r := range cel {
		switch {
		case quote == r:
			quote = 0
		case quote == 0 && (r == '\'' || r == '"'):
			quote = r
		case quote == 0 && r == ' ' && column >= width:
			r = '\n'
			column = -1
		}
		b.WriteRune(r)
		column++
	}
	return b.String()
}
