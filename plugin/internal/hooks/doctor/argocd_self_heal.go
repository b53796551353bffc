package doctor

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/ignorediff"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// checkIgnoredSizes reports the ignoreDifferences rules that cover the size of a pool of machines.
//
// Users ignore spec.replicas so that an autoscaler can own it, but a sync of the pool still applies the
// value from git. Self-heal normally syncs only what has drifted. Our MutatingAdmissionPolicy turns it
// into a full sync, so that the preflight hook runs. Then the drift of any object resets the size.
func (a *argoChecker) checkIgnoredSizes(ctx context.Context) error {
	findings, failures := inspect.IgnoredSizes(ctx, a.cluster, a.app, a.argoNamespace())
	for _, failure := range failures {
		// This is only a warning, because existing roles may lack these permissions.
		a.addWarning("doctor could not check whether an ignoreDifferences rule covers the size of a pool ("+failure.Error()+")", "")
	}
	if len(findings) == 0 {
		return nil
	}

	hasPolicy, err := a.hasMutatingPolicy(ctx)
	for _, finding := range findings {
		switch {
		case finding.Effect != ignorediff.ResetByAnyDrift:
			a.addWarning(finding.Message, finding.Fix)
		case err != nil:
			a.addWarning(finding.Message+". Whether that policy is applied could not be read ("+err.Error()+")", finding.Fix)
		case hasPolicy:
			a.addProblem(finding.Message, finding.Fix)
		default:
			a.addWarning(finding.Message, "before you apply the mutating policy, "+finding.Fix)
		}
	}
	return nil
}

func (a *argoChecker) hasMutatingPolicy(ctx context.Context) (bool, error) {
	policies, sim, err := a.readPolicies(ctx)
	if err != nil {
		return false, err
	}
	return policies.makesSelfHealFull(sim), policies.mutatingErr
}

// checkSelfHealRuns warns if Argo CD has stopped healing. It starts no automated sync of what it has
// already failed to sync, even after the cause is gone.
func (a *argoChecker) checkSelfHealRuns(context.Context) error {
	phase := a.app.Get("status", "operationState", "phase").Text()
	hasFailed := phase == "Failed" || phase == "Error"
	if !hasFailed || a.app.Get("operation").Exists() || hasChangedSinceLastSync(a.app) {
		return nil
	}

	a.addWarning("self-heal has stopped, because the last sync was blocked or failed",
		"if the change that stopped the sync is still there, approve or undo that change. Then sync once: "+shell.Command("argocd app sync %s", nameOf(a.app.Reference())))
	return nil
}

// hasChangedSinceLastSync reports whether the revisions or sources of an Application differ from those
// of its last sync. Argo CD then syncs at the next drift, whatever became of the last sync.
func hasChangedSinceLastSync(app *model.Object) bool {
	lastSync := app.Get("status", "operationState", "syncResult")
	if !lastSync.Exists() {
		return false
	}

	sourceField := "source"
	revisionField := "revision"
	if len(app.Get("spec", "sources").Items()) > 0 {
		sourceField = "sources"
		revisionField = "revisions"
	}
	if areSetAndDiffer(app.Get("spec", sourceField), lastSync.Get(sourceField)) {
		return true
	}

	// With this annotation, a commit outside its paths does not count as a new revision.
	if paths, _ := app.Annotation(generatePathsAnnotation); paths != "" {
		return false
	}
	return areSetAndDiffer(app.Get("status", "sync", revisionField), lastSync.Get(revisionField))
}

func areSetAndDiffer(a, b model.Value) bool {
	return a.Exists() && b.Exists() && manifest.Canonical(a) != manifest.Canonical(b)
}

// hasNullInValuesObject reports whether a source of the Application sets a Helm value to null.
//
// Our ValidatingAdmissionPolicy admits a self-heal only if the sources equal those of the last sync in
// status.history. Argo CD writes that history with a merge patch, which drops null values, so with a null
// every self-heal is refused. The policy cannot disregard nulls, because CEL has no recursion, and they
// do change what is rendered.
func hasNullInValuesObject(app *model.Object) bool {
	sources := app.Get("spec", "sources").Items()
	if len(sources) == 0 {
		sources = []model.Value{app.Get("spec", "source")}
	}
	return slices.ContainsFunc(sources, func(source model.Value) bool {
		return hasNullField(source.Get("helm", "valuesObject"))
	})
}

// hasNullField reports whether a map at any depth has a null value. A merge patch keeps a null that is
// an item of a list.
func hasNullField(value model.Value) bool {
	return value.Any(func(key string, field model.Value) bool {
		isInMap := key != ""
		return isInMap && field.Null()
	})
}
