package hooks

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Reconciliation is what a Kustomization will apply once its preflight is Ready.
type Reconciliation struct {
	Revision string
	// Files are those of the verified artifact.
	Files *revision.Tree
	// Warning says why the result would not block anything, if that is so.
	Warning string

	read          Reader
	kustomization *model.Object
	source        model.Reference
	// runner is the Kustomization that runs the Job.
	runner model.Reference
}

// NextReconciliation downloads the revision that the target Kustomization is about to
// apply. Flux attributes the Job's result to the revision that the preflight
// Kustomization is reconciling, so the two must be equal. In a manual run preflight is nil.
func NextReconciliation(ctx context.Context, read Reader, target model.Reference, preflight *model.Object) (*Reconciliation, error) {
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
	skip := []model.Reference{target}
	if preflight != nil {
		if err := r.verify(preflight); err != nil {
			return nil, err
		}
		r.runner = preflight.Reference()
		skip = append(skip, r.runner)
	}
	if r.Files, err = downloadFiles(ctx, source); err != nil {
		return nil, err
	}
	if err := r.awaitInputs(ctx, skip); err != nil {
		return nil, err
	}
	switch {
	case SourceOf(r.kustomization) != r.source:
		return nil, fmt.Errorf("%s changed its source during the check", describe(target))
	case isRemote(r.kustomization):
		return nil, fmt.Errorf("%s applies to another cluster (spec.kubeConfig), which the preflight cannot read; run check in CI instead", describe(target))
	case preflight != nil && !dependsOn(r.kustomization, r.get(ctx), preflight.Reference()):
		r.Warning = fmt.Sprintf("%s does not wait for this result. Add %s to its dependsOn, without a readyExpr.", describe(target), preflight.Name)
	}
	return r, nil
}

// get treats an object that cannot be read as missing, which can only add a warning or a wait.
func (r *Reconciliation) get(ctx context.Context) getter {
	return func(ref model.Reference) *model.Object {
		object, _ := r.read(ctx, ref)
		return object
	}
}

func (r *Reconciliation) verify(preflight *model.Object) error {
	if other := SourceOf(preflight); other != r.source {
		return fmt.Errorf("%s uses %s; set its sourceRef to %s, or dependsOn does not compare revisions", describe(preflight.Reference()), describe(other), describe(r.source))
	}
	if attempted := preflight.Get("status", "lastAttemptedRevision").Text(); r.Revision != "" && attempted != r.Revision {
		return movedOn(attempted, r.Revision)
	}
	return nil
}

func movedOn(from, to string) error {
	return fmt.Errorf("the revision moved on from %q to %q; Flux will run the preflight again", from, to)
}

// awaitInputs waits for the Kustomizations of the same source that deliver the target's
// spec, variables and values, and for its dependencies. Otherwise a commit that edits
// those would be checked with their old content. The preflight cannot use dependsOn for
// this, which deadlocks with a parent that waits for the health of its children.
func (r *Reconciliation) awaitInputs(ctx context.Context, skip []model.Reference) error {
	w := &waiter{Reconciliation: r, blocked: skip, seen: map[model.Reference]bool{}}
	err := w.awaitOwner(ctx, r.kustomization)
	if err != nil {
		return err
	}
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

type waiter struct {
	*Reconciliation
	// blocked cannot proceed before this check ends.
	blocked []model.Reference
	seen    map[model.Reference]bool
}

func (w *waiter) isBlocked(ref model.Reference) bool { return slices.Contains(w.blocked, ref) }

func (w *waiter) awaitOwner(ctx context.Context, object *model.Object) error {
	if owner, found := AppliedBy(object); found {
		return w.await(ctx, owner)
	}
	return nil
}

// await returns when a Kustomization and its ancestors have applied the revision.
func (w *waiter) await(ctx context.Context, ref model.Reference) error {
	if w.seen[ref] || w.isBlocked(ref) {
		return nil
	}
	w.seen[ref] = true
	k, err := w.read(ctx, ref)
	if k == nil {
		return err
	}
	if err := w.awaitOwner(ctx, k); err != nil {
		return err
	}
	const polls = 120
	for range polls {
		if k, err = w.read(ctx, ref); k == nil {
			return err
		}
		suspended := poolspec.IsTrue(k.Get("spec", "suspend"))
		if suspended || SourceOf(k) != w.source || hasApplied(k, w.Revision) || dependsOn(k, w.get(ctx), w.blocked...) {
			return nil
		}
		source, err := w.read.Require(ctx, w.source)
		if err != nil {
			return err
		}
		if current := artifactRevision(source); current != w.Revision {
			return movedOn(w.Revision, current)
		}
		if !sleep(ctx, retryDelay) {
			break
		}
	}
	advice := "check its Ready condition"
	if manifest.True(k.Get("spec", "wait")) {
		advice += ", and if it waits for the gated Kustomization, remove its spec.wait or shorten its spec.timeout"
	}
	return fmt.Errorf("%s must apply revision %s first; %s", describe(ref), w.Revision, advice)
}

// hasApplied reports whether a Kustomization has written the objects of a revision,
// healthy or not.
func hasApplied(k *model.Object, revision string) bool {
	if k.Get("status", "lastAttemptedRevision").Text() != revision {
		return false
	}
	return slices.ContainsFunc(k.Get("status", "conditions").Items(), func(c model.Value) bool {
		if c.Get("observedGeneration").Text() != k.Get("metadata", "generation").Text() {
			return false
		}
		switch c.Get("type").Text() {
		case "Ready":
			return c.Get("status").Text() == "True" || c.Get("reason").Text() == "HealthCheckFailed"
		case "Reconciling":
			return strings.HasPrefix(c.Get("message").Text(), "Running health checks")
		}
		return false
	})
}
