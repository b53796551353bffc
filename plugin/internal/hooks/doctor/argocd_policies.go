package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

const (
	applyPolicies = "repeat your preflight init command with --overwrite, and run kubectl apply -k on its folder policies"
	untilSync     = " until the next whole sync"
)

// admission holds the admission policies of the cluster.
type admission struct {
	served               inspect.PolicyVersions
	validating, mutating []inspect.Policy
	// mutatingErr is apart, as self-heal is accepted without that policy.
	mutatingErr error
}

func readAdmission(ctx context.Context, cluster *inspect.Cluster) (*admission, error) {
	served, err := cluster.PolicyVersions(ctx)
	if err != nil {
		return nil, err
	}
	validating, err := cluster.ValidatingPolicies(ctx, served.Validating)
	if err != nil {
		return nil, err
	}

	found := &admission{served: served, validating: validating}
	found.mutating, found.mutatingErr = cluster.MutatingPolicies(ctx, served.Mutating)
	return found, nil
}

// checkPolicies finds out what holds the syncs that run no hook. Only self-heal makes their
// absence a problem, because every other such sync is somebody's own command.
func (a *argoGate) checkPolicies(ctx context.Context) error {
	if a.app == nil {
		return errors.New("the Application was not read; if it has selfHeal, its cluster needs the admission policies")
	}
	a.warnOfEndlessRetries()

	selfHeals := inspect.SelfHeals(a.app)
	policies, p, err := a.readPolicies(ctx)
	switch {
	case err != nil && selfHeals:
		return fmt.Errorf("it has selfHeal, which is safe only with the validating admission policy, and that could not be read: %w", err)
	case err != nil:
		a.warn("the admission policies could not be read, so a rollback or a selective sync may skip the Job ("+err.Error()+")", "")
		return nil //nolint:nilerr // it is reported as a warning
	}

	fault, fix := policies.validatingFault(p)
	switch {
	case fault != "" && selfHeals:
		a.problem("it has selfHeal, and "+fault+", so Argo CD can apply a commit without any hook", fix)
	case fault != "":
		a.warn(fault+", so a rollback, a selective sync and the apply strategy skip the Job", fix)
	default:
		a.pass("kubectl, deleting the Application and a sync with --info rollout-pin.dev/allow-rollout still skip the Job")
		if selfHeals && !policies.widensSelfHeal(p) {
			a.warnOfSelfHeal(policies.mutatingFix())
		}
	}
	return nil
}

func (a *argoGate) readPolicies(ctx context.Context) (*admission, probe, error) {
	policies, err := a.admission()
	if err != nil {
		return nil, probe{}, err
	}
	namespace, err := a.Kube.CoreV1().Namespaces().Get(ctx, a.app.Namespace, metav1.GetOptions{})
	if err != nil {
		return nil, probe{}, err
	}
	p, err := newProbe(a.app, namespace.Labels)
	return policies, p, err
}

// validatingFault is "" if a policy refuses the syncs of the Application that run no hook.
func (ad *admission) validatingFault(p probe) (fault, fix string) {
	if ad.served.Validating != "v1" {
		return "this Kubernetes has no admission policies", "upgrade it to 1.30 or later; until then, leave selfHeal off"
	}

	fault, fix = "no validating admission policy matches it", applyPolicies
	for _, policy := range ad.validating {
		if !p.holdsSyncs(policy) {
			continue
		}

		bindings := p.bindings(policy)
		for _, binding := range bindings {
			if slices.Contains(binding.ValidationActions, admissionv1.Deny) {
				return "", ""
			}
		}
		fault = "no binding of ValidatingAdmissionPolicy " + policy.Metadata.Name + " selects it"
		if len(bindings) > 0 {
			fault = "ValidatingAdmissionPolicy " + policy.Metadata.Name + " is not bound with Deny"
			fix = "without --report-only, " + applyPolicies
		}
	}
	return fault, fix
}

func (ad *admission) widensSelfHeal(p probe) bool {
	return slices.ContainsFunc(ad.mutating, func(policy inspect.Policy) bool { return p.widensSelfHeal(policy) && len(p.bindings(policy)) > 0 })
}

func (ad *admission) mutatingFix() string {
	switch {
	case ad.mutatingErr != nil:
		return "make sure that the mutating policy is applied, which could not be read: " + ad.mutatingErr.Error()
	case ad.served.Mutating == "":
		return "apply policies/mutating.yaml once the cluster has Kubernetes 1.36"
	}
	// Offline, init leaves it out of that folder's kustomization.
	return "add the mutating policy: without --offline, " + applyPolicies
}

// warnOfSelfHeal names what the validating policy alone lets through, and where it refuses a harmless sync.
func (a *argoGate) warnOfSelfHeal(addMutating string) {
	a.warn("without the mutating policy, self-heal skips the Job when the synced commit applies something else, as after drift or a removed ignoreDifferences rule", addMutating)
	a.warn("without the mutating policy, drift after an unrelated commit waits for the next poll, and a commit that was dry-run first stalls"+untilSync, "")

	const orMutating = ", or add the mutating policy"
	policy := a.app.Get("spec", "syncPolicy")
	if manifest.True(policy.Get("retry", "refresh")) {
		a.warn("with retry.refresh, all drift stalls"+untilSync, "remove spec.syncPolicy.retry.refresh and set a finite limit"+orMutating)
	}
	if paths, _ := a.app.Annotation(argoAnnotation + "manifest-generate-paths"); paths != "" {
		a.warn("with manifest-generate-paths, drift after an unrelated commit, and a commit during a sync, stall"+untilSync, "remove that annotation"+orMutating)
	}
	if limit, set := a.app.Get("spec", "revisionHistoryLimit").Int(); set && limit == 0 {
		a.warn("with revisionHistoryLimit: 0, all drift stalls"+untilSync, "raise spec.revisionHistoryLimit"+orMutating)
	}
	if kept, found := a.unpruned(); found && manifest.True(policy.Get("automated", "prune")) {
		a.warn("while "+describe(kept)+" waits to be pruned, as with Prune=false, all drift stalls"+untilSync, "delete that object or put it back into git"+orMutating)
	}
}

func (a *argoGate) unpruned() (model.Reference, bool) {
	for _, resource := range a.app.Get("status", "resources").Items() {
		if manifest.True(resource.Get("requiresPruning")) && !manifest.True(resource.Get("hook")) {
			return referenceOf(resource), true
		}
	}
	return model.Reference{}, false
}

func (a *argoGate) warnOfEndlessRetries() {
	retry := a.app.Get("spec", "syncPolicy", "retry")
	if limit, _ := retry.Get("limit").Int(); limit < 0 && !manifest.True(retry.Get("refresh")) {
		a.warn("it retries a blocked commit for ever, so the commit with the approval is never synced", "give spec.syncPolicy.retry a finite limit, or refresh: true")
	}
}
