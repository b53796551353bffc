package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

const (
	applyPoliciesAdvice = "repeat your preflight init command with --overwrite, and run kubectl apply -k on the policies folder that the command writes"
	untilFullSync       = " until the next full sync"

	generatePathsAnnotation = argoAnnotationPrefix + "manifest-generate-paths"
)

// admissionPolicies holds the cluster's admission policies. The validating policy refuses Argo CD syncs
// that skip the preflight hook. The mutating policy turns self-heal into a full sync, which runs the
// hook.
type admissionPolicies struct {
	served               inspect.PolicyVersions
	validating, mutating []inspect.Policy
	// mutatingErr is not fatal, because the mutating policy is optional.
	mutatingErr error
}

func readAdmissionPolicies(ctx context.Context, cluster *inspect.Cluster) (*admissionPolicies, error) {
	served, err := cluster.PolicyVersions(ctx)
	if err != nil {
		return nil, err
	}
	validating, err := cluster.ValidatingPolicies(ctx, served.Validating)
	if err != nil {
		return nil, err
	}

	found := &admissionPolicies{served: served, validating: validating}
	found.mutating, found.mutatingErr = cluster.MutatingPolicies(ctx, served.Mutating)
	return found, nil
}

// checkPolicies checks that an admission policy refuses the syncs of the Application that would skip
// the preflight Job. A missing policy is a problem with self-heal, which starts such syncs by itself.
// Otherwise it is a warning, because a person must request them.
func (a *argoChecker) checkPolicies(ctx context.Context) error {
	if a.app == nil {
		return errors.New("the Application was not read; if it has selfHeal, its cluster needs the admission policies")
	}
	a.warnOfEndlessRetries()

	selfHeals := inspect.SelfHeals(a.app)
	policies, sim, err := a.readPolicies(ctx)
	switch {
	case err != nil && selfHeals:
		return fmt.Errorf("the Application has selfHeal, which is safe only with the validating admission policy, but the policies could not be read: %w", err)
	case err != nil:
		a.addWarning("the admission policies could not be read, so a rollback or a selective sync may skip the Job ("+err.Error()+")", "")
		return nil //nolint:nilerr // it is reported as a warning
	}

	problem, fix := policies.validatingProblem(sim)
	switch {
	case problem != "" && selfHeals:
		a.addProblem("the Application has selfHeal, and "+problem+", so Argo CD can apply a commit without any hook", fix)
	case problem != "":
		a.addWarning(problem+", so a rollback, a selective sync and the apply strategy skip the Job", fix)
	default:
		a.passWithCaveat("kubectl, deleting the Application and a sync with --info rollout-pin.dev/allow-rollout still skip the Job")
		if selfHeals && !policies.makesSelfHealFull(sim) {
			a.warnOfSelfHeal(policies.mutatingPolicyAdvice())
		}
	}
	return nil
}

func (a *argoChecker) readPolicies(ctx context.Context) (*admissionPolicies, syncSimulator, error) {
	policies, err := a.admissionPolicies()
	if err != nil {
		return nil, syncSimulator{}, err
	}
	namespace, err := a.cluster.Kube.CoreV1().Namespaces().Get(ctx, a.app.Namespace, metav1.GetOptions{})
	if err != nil {
		return nil, syncSimulator{}, err
	}
	sim, err := newSyncSimulator(a.app, namespace.Labels)
	return policies, sim, err
}

// validatingProblem says why no policy refuses the Application's syncs that run no hook. It returns ""
// if one does.
func (ap *admissionPolicies) validatingProblem(sim syncSimulator) (problem, fix string) {
	if ap.served.Validating != "v1" {
		return "this Kubernetes version does not support admission policies", "upgrade Kubernetes to 1.30 or later; until then, leave selfHeal off"
	}

	// If a suitable policy exists but is not bound properly, that more specific problem replaces this one.
	problem, fix = "no validating admission policy matches the Application", applyPoliciesAdvice
	for _, policy := range ap.validating {
		if !sim.enforcesPreflight(policy) {
			continue
		}

		bindings := sim.matchingBindings(policy)
		for _, binding := range bindings {
			if slices.Contains(binding.ValidationActions, admissionv1.Deny) {
				return "", ""
			}
		}
		problem = "no binding of ValidatingAdmissionPolicy " + policy.Metadata.Name + " selects the Application"
		if len(bindings) > 0 {
			problem = "ValidatingAdmissionPolicy " + policy.Metadata.Name + " has no binding with the action Deny"
			fix = "leave out --report-only, " + applyPoliciesAdvice
		}
	}
	return problem, fix
}

func (ap *admissionPolicies) makesSelfHealFull(sim syncSimulator) bool {
	return slices.ContainsFunc(ap.mutating, func(policy inspect.Policy) bool {
		return sim.makesSelfHealFull(policy) && len(sim.matchingBindings(policy)) > 0
	})
}

func (ap *admissionPolicies) mutatingPolicyAdvice() string {
	switch {
	case ap.mutatingErr != nil:
		return "make sure that the mutating admission policy is applied; doctor could not read it: " + ap.mutatingErr.Error()
	case ap.served.Mutating == "":
		return "apply policies/mutating.yaml once the cluster has Kubernetes 1.36"
	}
	// With --offline, init leaves the policy out of that folder's kustomization.
	return "to add the mutating policy, leave out --offline, " + applyPoliciesAdvice
}

// warnOfSelfHeal lists the effects of having only the validating policy. That policy admits a self-heal,
// which runs no hook, only if it provably repeats the last full sync in status.history and prunes nothing.
// Several settings of an Application make that impossible to prove, so harmless self-heals are refused.
func (a *argoChecker) warnOfSelfHeal(advice string) {
	a.addWarning("without the mutating admission policy, self-heal reapplies the last synced commit without running the Job, although that can change live objects, for example after a manual edit or after you remove an ignoreDifferences rule", advice)
	a.addWarning("without the mutating admission policy, self-heal waits for Argo CD's next poll after an unrelated commit, and a commit that you first synced with --dry-run is not applied"+untilFullSync, "")

	const orMutating = ", or add the mutating policy"
	policy := a.app.Get("spec", "syncPolicy")
	if poolspec.IsTrue(policy.Get("retry", "refresh")) {
		a.addWarning("with retry.refresh, self-heal corrects no drift"+untilFullSync, "remove spec.syncPolicy.retry.refresh and set a finite limit"+orMutating)
	}
	if paths, _ := a.app.Annotation(generatePathsAnnotation); paths != "" {
		a.addWarning("with the annotation manifest-generate-paths, Argo CD neither corrects drift after an unrelated commit, nor applies a commit that arrives during a sync,"+untilFullSync, "remove that annotation"+orMutating)
	}
	if limit, set := a.app.Get("spec", "revisionHistoryLimit").Int(); set && limit == 0 {
		a.addWarning("with revisionHistoryLimit: 0, self-heal corrects no drift"+untilFullSync, "raise spec.revisionHistoryLimit"+orMutating)
	}
	if hasNullInValuesObject(a.app) {
		a.addWarning("helm.valuesObject has a null, which Argo CD omits from its sync history, so self-heal corrects no drift"+untilFullSync+
			". If you remove the null and do a dry run, self-heal can apply that edit without running the Job",
			"move all of valuesObject into the text of helm.values"+orMutating)
	}
	if resource, found := a.resourceAwaitingPrune(); found && poolspec.IsTrue(policy.Get("automated", "prune")) {
		a.addWarning("while "+describe(resource)+" waits to be pruned, for example because of Prune=false, self-heal corrects no drift"+untilFullSync, "put that object back into git, or delete it only if no machine or workload depends on it"+orMutating)
	}
}

func (a *argoChecker) resourceAwaitingPrune() (model.Reference, bool) {
	for _, resource := range a.app.Get("status", "resources").Items() {
		if poolspec.IsTrue(resource.Get("requiresPruning")) && !poolspec.IsTrue(resource.Get("hook")) {
			return manifest.ArgoResource(resource), true
		}
	}
	return model.Reference{}, false
}

func (a *argoChecker) warnOfEndlessRetries() {
	retry := a.app.Get("spec", "syncPolicy", "retry")
	if limit, _ := retry.Get("limit").Int(); limit < 0 && !poolspec.IsTrue(retry.Get("refresh")) {
		a.addWarning("the Application retries a blocked commit for ever, so the commit with the approval is never synced", "give spec.syncPolicy.retry a finite limit, or refresh: true")
	}
}
