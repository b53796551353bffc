package hooks

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/synced"
)

// Reconciliation is what a gated Flux Kustomization will apply once its preflight passes. The preflight
// is a Job that another Kustomization, the runner, applies.
type Reconciliation struct {
	Revision string
	// Files are the files of the verified artifact.
	Files *revision.Tree
	// Warning is set if the Kustomization does not wait for the preflight.
	Warning string

	read          Reader
	kustomization *model.Object
	source        model.Reference
	runner        model.Reference
}

// NextReconciliation downloads the revision that the target Kustomization is about to apply. Flux
// attributes the Job's result to the revision that the runner is reconciling, so the two must be equal.
// runner is nil in a manual run.
func NextReconciliation(ctx context.Context, read Reader, target model.Reference, runner *model.Object) (*Reconciliation, error) {
	kustomization, err := read.Require(ctx, target)
	if err != nil {
		return nil, err
	}
	r := &Reconciliation{read: read, kustomization: kustomization, source: SourceOf(kustomization)}
	source, err := read.Require(ctx, r.source)
	if err != nil {
		return nil, err
	}

	r.Revision = artifactRevision(source)
	r.runner = KustomizationRef(target.Namespace, RunnerName(target.Name))
	blocked := []model.Reference{target}
	if runner != nil {
		if err := r.verifyRunner(runner); err != nil {
			return nil, err
		}
		r.runner = runner.Reference()
		blocked = append(blocked, r.runner)
	}

	if r.Files, err = downloadFiles(ctx, source); err != nil {
		return nil, err
	}
	if err := r.awaitInputs(ctx, blocked); err != nil {
		return nil, err
	}

	switch {
	case SourceOf(r.kustomization) != r.source:
		return nil, fmt.Errorf("%s changed its source during the check", describeRef(target))
	case isRemote(r.kustomization):
		return nil, fmt.Errorf("%s applies to another cluster (spec.kubeConfig), which the preflight cannot read; run check in CI instead", describeRef(target))
	case runner != nil && !dependsOn(r.kustomization, r.lenientGetter(ctx), runner.Reference()):
		r.Warning = fmt.Sprintf("%s does not wait for this result. Add %s to its dependsOn, without a readyExpr.", describeRef(target), runner.Name)
	}
	return r, nil
}

// lenientGetter treats an object that cannot be read as missing. That is safe, because it can only add
// a warning or a wait.
func (r *Reconciliation) lenientGetter(ctx context.Context) objectGetter {
	return func(ref model.Reference) *model.Object {
		object, _ := r.read(ctx, ref)
		return object
	}
}

// verifyRunner checks that the runner uses the target's source, and is reconciling the same revision.
func (r *Reconciliation) verifyRunner(runner *model.Object) error {
	if other := SourceOf(runner); other != r.source {
		return fmt.Errorf("%s uses %s; set its sourceRef to %s, because otherwise dependsOn does not make Flux wait for the same revision", describeRef(runner.Reference()), describeRef(other), describeRef(r.source))
	}
	if attempted := runner.Get("status", "lastAttemptedRevision").Text(); r.Revision != "" && attempted != r.Revision {
		return revisionChangedError(attempted, r.Revision)
	}
	return nil
}

func revisionChangedError(from, to string) error {
	return fmt.Errorf("the source's revision changed from %q to %q during the check; Flux will run the preflight again", from, to)
}

// awaitInputs waits until the revision is applied by the target's dependencies, and by the
// Kustomizations that deliver its spec, variables and values. Otherwise a commit that edits those would
// be checked against their old content. The runner cannot use dependsOn for this, which deadlocks if a
// parent waits for the health of its children.
func (r *Reconciliation) awaitInputs(ctx context.Context, blocked []model.Reference) error {
	w := &waiter{Reconciliation: r, waitingForCheck: blocked, seen: map[model.Reference]bool{}}
	err := w.awaitOwner(ctx, r.kustomization)
	if err != nil {
		return err
	}
	// Read the target again, because its parent may have just changed its spec.
	if r.kustomization, err = r.read.Require(ctx, r.kustomization.Reference()); err != nil {
		return err
	}

	for _, dependency := range dependencies(r.kustomization) {
		if err := w.await(ctx, dependency); err != nil {
			return err
		}
	}
	for _, ref := range valueRefs(r.kustomization) {
		values, err := r.read(ctx, ref)
		if values != nil {
			err = w.awaitOwner(ctx, values)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// waiter waits for Kustomizations to apply the revision under check.
type waiter struct {
	*Reconciliation
	// waitingForCheck are the target and the runner. Waiting for them would deadlock.
	waitingForCheck []model.Reference
	seen            map[model.Reference]bool
}

func (w *waiter) waitsForCheck(ref model.Reference) bool {
	return slices.Contains(w.waitingForCheck, ref)
}

func (w *waiter) awaitOwner(ctx context.Context, object *model.Object) error {
	if owner, found := AppliedBy(object); found {
		return w.await(ctx, owner)
	}
	return nil
}

// await waits until a Kustomization and its ancestors have applied the revision. It does not wait for
// one that is missing or suspended, has another source, or waits for this check.
func (w *waiter) await(ctx context.Context, ref model.Reference) error {
	if w.seen[ref] || w.waitsForCheck(ref) {
		return nil
	}
	w.seen[ref] = true
	kustomization, err := w.read(ctx, ref)
	if kustomization == nil {
		return err
	}
	if err := w.awaitOwner(ctx, kustomization); err != nil {
		return err
	}

	const maxPolls = 120
	for range maxPolls {
		if kustomization, err = w.read(ctx, ref); kustomization == nil {
			return err
		}
		suspended := poolspec.IsTrue(kustomization.Get("spec", "suspend"))
		waitsForThisCheck := func() bool { return dependsOn(kustomization, w.lenientGetter(ctx), w.waitingForCheck...) }
		if suspended || SourceOf(kustomization) != w.source || hasApplied(kustomization, w.Revision) || waitsForThisCheck() {
			return nil
		}
		source, err := w.read.Require(ctx, w.source)
		if err != nil {
			return err
		}
		if current := artifactRevision(source); current != w.Revision {
			return revisionChangedError(w.Revision, current)
		}
		if !sleep(ctx, retryDelay) {
			break
		}
	}

	advice := "check its Ready condition"
	if manifest.IsTrue(kustomization.Get("spec", "wait")) {
		advice += ", and if it waits for the Kustomization that this preflight checks, remove its spec.wait or shorten its spec.timeout"
	}
	return fmt.Errorf("%s must apply revision %s first; %s", describeRef(ref), w.Revision, advice)
}

// hasApplied reports whether a Kustomization has applied the objects of a revision, whether or not they
// are healthy.
func hasApplied(kustomization *model.Object, revision string) bool {
	if kustomization.Get("status", "lastAttemptedRevision").Text() != revision {
		return false
	}
	generation, _ := kustomization.Get("metadata", "generation").Int()
	if ready := conditions.Of(kustomization).Get("Ready"); ready.True() && ready.ObservedGeneration == generation {
		return true
	}
	condition, reached := synced.ReachedHealthChecks(kustomization)
	return reached && condition.ObservedGeneration == generation
}
