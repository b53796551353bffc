package admission

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// evaluateObject predicts the API server's answer to applying obj on top of base, and sets that beside
// the findings of `check`. It returns nil if no policy is for the object's kind.
func (o *admissionTestOptions) evaluateObject(ctx context.Context, obj *model.Object, base cli.Base, checkFindings []model.Finding) (*objectResult, error) {
	change := objectChange{after: obj}
	change.before = base.Snapshot.Find(obj.Reference())
	policies, err := o.runPolicies(ctx, change)
	if err != nil || len(policies) == 0 {
		return nil, err
	}

	result := &objectResult{Object: obj.Ref()}
	for _, p := range policies {
		result.Messages = append(result.Messages, p.messages...)
		if len(p.messages) > 0 && !p.policy.Warns {
			result.Refused = true
		}
	}
	aboutObject := lists.Filter(checkFindings, func(f model.Finding) bool {
		return f.Object != nil && *f.Object == *obj.Ref() && o.isExpectedFromPolicy(f)
	})
	result.Rules = o.compareWithCheck(change, policies, aboutObject)
	return result, nil
}

// isExpectedFromPolicy reports whether a user would expect the policies to report a finding of `check`
// too. That holds for every error, but for a milder finding only if a policy warns of its rule.
func (o *admissionTestOptions) isExpectedFromPolicy(f model.Finding) bool {
	return f.Severity == model.Error || slices.ContainsFunc(o.policies, func(p policy.Policy) bool { return p.Warns && hasRule(p, f.Rule) })
}

// objectChange is the update of an object, or its creation if before is nil.
type objectChange struct{ before, after *model.Object }

// runPolicies evaluates each policy for the object's kind on the admission request for the change.
func (o *admissionTestOptions) runPolicies(ctx context.Context, change objectChange) ([]policyResult, error) {
	request := policy.Write{User: *o.Config.Impersonate, Groups: *o.Config.ImpersonateGroup}
	var err error
	if request.New, err = policy.Stored(change.after); err != nil {
		return nil, err
	}
	if change.before != nil {
		if request.Old, err = policy.Stored(change.before); err != nil {
			return nil, err
		}
	}

	var results []policyResult
	for i, p := range o.policies {
		resource, isForKind := p.Resource(change.after.GroupKind())
		if !isForKind {
			continue
		}
		if err := change.requireAPIVersion(resource.Version); err != nil {
			return nil, err
		}
		request.Resource = resource
		result, err := runPolicy(ctx, p, o.programs[i], request)
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w", change.after.Kind, change.after.Name, err)
		}
		results = append(results, result)
	}
	return results, nil
}

func (c objectChange) requireAPIVersion(version string) error {
	for _, obj := range []*model.Object{c.after, c.before} {
		if obj != nil && obj.Version() != version {
			return fmt.Errorf("%s: %s is %s, but the policies see the converted object: give it as %s",
				document.Place(obj.At(obj.Value)), document.About(obj.Ref(), ""), obj.Version(), version)
		}
	}
	return nil
}

// policyResult is the answer of one policy to an admission request.
type policyResult struct {
	policy policy.Policy
	match  requestMatch
	// messages are those of the failed validations, and findings name the violated rules.
	messages []string
	findings []model.Finding
}

// requestMatch says whether the matchConditions of a policy select a request.
type requestMatch int

const (
	requestNotMatched requestMatch = iota
	userExempt                     // They would select the same request from an anonymous user.
	requestMatched
)

func runPolicy(ctx context.Context, p policy.Policy, program *policy.Program, request policy.Write) (policyResult, error) {
	verdict, err := program.Judge(ctx, request)
	if err != nil {
		return policyResult{}, err
	}
	if verdict.Judged {
		findings, err := program.Found(ctx, request, p.Rules)
		return policyResult{policy: p, match: requestMatched, messages: verdict.Refusals, findings: findings}, err
	}

	// The policy skipped the request. Repeat it anonymously, to see whether the user was the reason.
	request.User, request.Groups = "", nil
	verdict, err = program.Judge(ctx, request)
	if verdict.Judged {
		return policyResult{policy: p, match: userExempt}, nil
	}
	return policyResult{policy: p, match: requestNotMatched}, err
}
