package inspect

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/ignorediff"
)

// IgnoredSizes finds the ignoreDifferences rules that hide a number of machines, such as spec.replicas of
// a MachineDeployment, in an Argo CD Application. It gathers the rules of the Application and of argocd-cm,
// and the pools that they select. It returns an error for each of these that it had to leave out.
//
// If cluster is nil, only the Application's own rules are examined.
func IgnoredSizes(ctx context.Context, cluster *Cluster, app *model.Object, argoNamespace string) ([]ignorediff.Finding, []error) {
	var failures []error
	rules, err := ignorediff.ApplicationRules(app.Get("spec"))
	if err != nil {
		failures = append(failures, err)
	}

	if cluster != nil {
		systemRules, err := cluster.systemRules(ctx, argoNamespace)
		if err != nil {
			failures = append(failures, err)
		}
		rules = append(rules, systemRules...)
	}

	pools, err := selectedPools(ctx, cluster, app, rules)
	if err != nil {
		failures = append(failures, err)
	}

	findings, invalidRules := ignorediff.Examine(ctx, app.Get("spec"), rules, pools)
	return findings, append(failures, invalidRules...)
}

func (c *Cluster) systemRules(ctx context.Context, argoNamespace string) ([]ignorediff.Rule, error) {
	settings, err := c.Kube.CoreV1().ConfigMaps(argoNamespace).Get(ctx, "argocd-cm", metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the rules of ConfigMap %s/argocd-cm: %w", argoNamespace, err)
	}
	return ignorediff.SystemRules(settings.Data)
}

// selectedPools returns the pools of an Application that some rule selects. A pool that cannot be read is
// replaced by a made-up sample of its kind, so the result is usable even with an error.
func selectedPools(ctx context.Context, cluster *Cluster, app *model.Object, rules []ignorediff.Rule) ([]ignorediff.Pool, error) {
	refs, err := inventory.Entries(app)
	if cluster == nil || len(refs) == 0 {
		return ignorediff.SamplePools(rules), err
	}

	var pools []ignorediff.Pool
	var firstFailure error
	for _, ref := range refs {
		isSelected := slices.ContainsFunc(rules, func(rule ignorediff.Rule) bool { return rule.Selects(ref) })
		if !isSelected || !ignorediff.HasSize(ref.GroupKind) {
			continue
		}

		object, err := cluster.Read(ctx, ref)
		if forbidden, ok := errors.AsType[*hooks.ForbiddenError](err); ok {
			err = forbidden // Drop the wrapping advice, which is meant for the Job.
		}
		if firstFailure == nil {
			firstFailure = err
		}

		if object == nil {
			pools = append(pools, ignorediff.SamplePool(ref))
		} else {
			pools = append(pools, ignorediff.LivePool(object))
		}
	}
	return pools, firstFailure
}
