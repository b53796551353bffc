package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkRBAC asks the API server for each permission that init would grant today.
func (e *examination) checkRBAC(ctx context.Context) error {
	account := e.account()
	_, err := e.Kube.CoreV1().ServiceAccounts(account.Namespace).Get(ctx, account.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		e.problem(fmt.Sprintf("ServiceAccount %s does not exist", account), "run kubectl apply -k on the folder that preflight init wrote")
		return nil
	} else if err != nil {
		return err
	}

	use := accountUse{account, e.Target.GroupKind}
	denied, known := e.denied[use]
	if !known {
		if denied, err = e.deniedRequests(ctx, account); err != nil {
			return err
		}
		e.denied[use] = denied
	}
	if len(denied) > 0 {
		e.problem(fmt.Sprintf("ServiceAccount %s may not %s", account, lists.Few(lists.Distinct(denied), 5)), e.regenerate())
	}
	return nil
}

// accountUse is a ServiceAccount, and the kind of object that its Job gates.
type accountUse struct {
	account types.NamespacedName
	gates   model.GroupKind
}

func (e *examination) deniedRequests(ctx context.Context, account types.NamespacedName) ([]string, error) {
	rules, err := e.neededRules(ctx)
	if err != nil {
		return nil, err
	}
	var denied []string
	for _, request := range lists.Concat(rules, requestsOf) {
		allowed, err := e.Can(ctx, account, request)
		if err != nil {
			return nil, err
		}
		if !allowed {
			denied = append(denied, request.Verb+" "+strings.TrimSuffix(request.Resource+"."+request.Group, "."))
		}
	}
	return denied, nil
}

// neededRules leaves out the API groups that the cluster does not have.
func (e *examination) neededRules(ctx context.Context) (rules []rbacv1.PolicyRule, err error) {
	var hook install.Hook
	if e.Target.GroupKind != manifest.Application {
		hook.Flux = &install.Flux{}
	}
	if hook.Providers, err = e.ProviderResources(ctx); err != nil {
		return nil, err
	}
	if rules, err = hook.Rules(); err != nil {
		return nil, err
	}
	served, err := e.Kube.Discovery().ServerGroups()
	if err != nil {
		return nil, err
	}
	return lists.Filter(rules, func(rule rbacv1.PolicyRule) bool {
		if rule.APIGroups[0] == kinds.AgentProvider && slices.Equal(rule.Resources, []string{"agentmachinetemplates"}) {
			return false // older roles lack it, and the few verdicts that need it say so
		}
		return slices.ContainsFunc(served.Groups, func(group metav1.APIGroup) bool { return group.Name == rule.APIGroups[0] })
	}), nil
}

func requestsOf(rule rbacv1.PolicyRule) (requests []authorizationv1.ResourceAttributes) {
	var name string
	if len(rule.ResourceNames) > 0 {
		name = rule.ResourceNames[0]
	}
	for _, resource := range rule.Resources {
		for _, verb := range rule.Verbs {
			requests = append(requests, authorizationv1.ResourceAttributes{Group: rule.APIGroups[0], Resource: resource, Verb: verb, Name: name})
		}
	}
	return requests
}

// checkApplier checks that the account of Flux or Argo CD may create the hook's Jobs.
func (e *examination) checkApplier(ctx context.Context, account types.NamespacedName, jobs []string, fix string) error {
	for _, name := range jobs {
		job := types.NamespacedName{Namespace: e.Job.Namespace, Name: name}
		allowed, err := e.CanRunJob(ctx, account, job)
		if err != nil {
			return err
		}
		if !allowed {
			e.problem(fmt.Sprintf("ServiceAccount %s may not create and replace Job %s", account, job), fix)
			break
		}
	}
	return nil
}
