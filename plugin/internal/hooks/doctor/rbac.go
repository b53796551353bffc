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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkRBAC checks that the Job's ServiceAccount has each permission that `preflight init` would grant
// today.
func (c *checker) checkRBAC(ctx context.Context) error {
	account := c.preflight.account()
	_, err := c.cluster.Kube.CoreV1().ServiceAccounts(account.Namespace).Get(ctx, account.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		c.addProblem(fmt.Sprintf("ServiceAccount %s does not exist", account), "run kubectl apply -k on the folder that preflight init wrote")
		return nil
	} else if err != nil {
		return err
	}

	key := accountKey{account, c.preflight.Target.GroupKind}
	denied, known := c.deniedByAccount[key]
	if !known {
		if denied, err = c.deniedRequests(ctx, account); err != nil {
			return err
		}
		c.deniedByAccount[key] = denied
	}
	if len(denied) > 0 {
		c.addProblem(fmt.Sprintf("ServiceAccount %s may not %s", account, lists.JoinAtMost(lists.Distinct(denied), 5)), c.regenerateAdvice())
	}
	return nil
}

// accountKey identifies a ServiceAccount and the kind of object that its Job gates.
type accountKey struct {
	account    types.NamespacedName
	targetKind model.GroupKind
}

func (c *checker) deniedRequests(ctx context.Context, account types.NamespacedName) ([]string, error) {
	rules, err := c.neededRules(ctx)
	if err != nil {
		return nil, err
	}
	var denied []string
	for _, request := range lists.FlatMap(rules, requestsOf) {
		allowed, err := c.cluster.Can(ctx, account, request)
		if err != nil {
			return nil, err
		}
		if !allowed {
			denied = append(denied, request.Verb+" "+strings.TrimSuffix(request.Resource+"."+request.Group, "."))
		}
	}
	return denied, nil
}

// neededRules returns the RBAC rules that the Job needs, without the API groups that the cluster does
// not serve.
func (c *checker) neededRules(ctx context.Context) (rules []rbacv1.PolicyRule, err error) {
	// Ask the generator of `preflight init`. Its rules depend only on whether the Job is for Flux, and on
	// the installed Cluster API providers.
	var hook install.Hook
	if c.preflight.Target.GroupKind != manifest.Application {
		hook.Flux = &install.Flux{}
	}
	if hook.Providers, err = c.cluster.ProviderResources(ctx); err != nil {
		return nil, err
	}
	if rules, err = hook.Rules(); err != nil {
		return nil, err
	}
	served, err := c.cluster.Kube.Discovery().ServerGroups()
	if err != nil {
		return nil, err
	}
	return lists.Filter(rules, func(rule rbacv1.PolicyRule) bool {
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

// checkCanCreateJobs checks that the account of Flux or Argo CD may create and replace the hook's Jobs.
func (c *checker) checkCanCreateJobs(ctx context.Context, account types.NamespacedName, jobs []string, fix string) error {
	for _, name := range jobs {
		job := types.NamespacedName{Namespace: c.preflight.Job.Namespace, Name: name}
		allowed, err := c.cluster.CanRunJob(ctx, account, job)
		if err != nil {
			return err
		}
		if !allowed {
			c.addProblem(fmt.Sprintf("ServiceAccount %s may not create and replace Job %s", account, job), fix)
			break
		}
	}
	return nil
}
