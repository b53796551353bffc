package apiserver

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

const parallelRequests = 8

// dryRunResult is the server's answer for one object. Exactly one field is set.
type dryRunResult struct {
	// accepted is the object as the server would store it, after its mutating webhooks.
	accepted        *model.Object
	violations      []crd.Violation
	whyInconclusive string
}

// DryRun sends the changed manifests to the API server. out has what Apply predicted without a server: the
// objects after the change (Desired), and the validation errors (Rejected). The server's answers replace both.
func (c *Client) DryRun(ctx context.Context, change Change, out *Outcome) error {
	changed := lists.Filter(change.manifestsToValidate(), out.mayAlterStored)
	changed = slices.DeleteFunc(changed, change.isRenamed) // the server would validate them as updates
	results, errs := make([]dryRunResult, len(changed)), make([]error, len(changed))
	parallel.Each(parallelRequests, changed, func(i int, o *model.Object) {
		results[i], errs[i] = c.dryRunObject(ctx, o, change.Base.Find(o.Reference()))
	})
	// Report the first error in input order, so that the output is stable.
	if i := slices.IndexFunc(errs, func(err error) bool { return err != nil }); i >= 0 {
		return fmt.Errorf("%s %s/%s: %w", changed[i].Kind, changed[i].Namespace, changed[i].Name, errs[i])
	}

	var mutated []*model.Object
	for i, o := range changed {
		result := withoutDoubtfulRejection(results[i], o, changed)
		if result.whyInconclusive != "" {
			out.Result.NotEvaluated = append(out.Result.NotEvaluated, model.NotEvaluated{
				ID: "server-dry-run", Object: o.Ref(), Because: "the dry run is inconclusive: " + result.whyInconclusive, How: "remove this obstacle and repeat the dry run; the checks that need no API server have still run",
			})
			continue
		}
		out.Rejected = slices.DeleteFunc(out.Rejected, func(f model.Finding) bool { return f.Object.Reference() == o.Reference() })
		out.reject(o, result.violations)
		delete(out.RejectedBy, o.Reference())
		if len(result.violations) > 0 {
			out.RejectedBy[o.Reference()] = Server
		}
		if result.accepted != nil && usesServerVersion(o, change.Base.Find(o.Reference())) {
			mutated = append(mutated, result.accepted)
		}
	}
	out.Desired = out.Desired.With(mutated...)
	return nil
}

// withoutDoubtfulRejection makes a rejection inconclusive if another part of the change may lift it.
func withoutDoubtfulRejection(result dryRunResult, o *model.Object, changed []*model.Object) dryRunResult {
	if len(result.violations) == 0 {
		return result
	}
	other := changedAdmissionDependency(o, changed)
	if other == nil {
		return result
	}
	why := fmt.Sprintf("the API server rejects the object (%s), but the dry run does not include the change to %s %s", result.violations[0].Message, other.Kind, other.Name)
	return dryRunResult{whyInconclusive: why}
}

// usesServerVersion reports whether the rules should see an accepted object as the server mutated it.
func usesServerVersion(manifest, stored *model.Object) bool {
	switch {
	case manifest.Group() == wellknown.ClusterAPIGroup:
		return false // the rules emulate the webhooks of these kinds
	case stored == nil:
		return true
	}
	// If the object does not show which tool applies it, the dry run keeps fields that the real apply may remove.
	return mergeable(manifest, stored) && showsItsApplier(stored)
}

func showsItsApplier(stored *model.Object) bool { return ownership.Of(stored, nil).Certain() }

// mayAlterStored reports whether applying a manifest may create the object, or change its spec, labels or
// annotations. An apply removes a label only if the applier owns it.
func (out *Outcome) mayAlterStored(manifest *model.Object) bool {
	desired, stored := out.Desired.Find(manifest.Reference()), out.Base.Find(manifest.Reference())
	if stored == nil || !crd.Equal(desired.Find("spec"), stored.Find("spec")) {
		return true
	}
	applierFields := ownership.Of(stored, nil)
	for _, field := range []string{"labels", "annotations"} {
		after, before := desired.Find("metadata", field), stored.Find("metadata", field)
		for key, v := range after.Fields() {
			if !crd.Equal(v, before.Find(key)) {
				return true
			}
		}
		for key := range before.Fields() {
			if !after.Find(key).Present() && applierFields.Get("metadata", field, key).Owned() {
				return true
			}
		}
	}
	return false
}

// changedAdmissionDependency returns the changed ClusterClass of o, or a changed Cluster that uses o. A
// dry run stores nothing, so the server validates o against the old version of that object.
func changedAdmissionDependency(o *model.Object, changed []*model.Object) *model.Object {
	for _, other := range changed {
		if model.ClassOf(o) == other.Reference() || model.ClassOf(other) == o.Reference() {
			return other
		}
	}
	return nil
}

// denial matches refusals that do not come with the status Invalid: those of webhooks and
// admission policies, and decoding errors.
var denial = regexp.MustCompile(`denied (the )?request|failed to create typed patch object|strict decoding error|cannot be handled as`)

func (c *Client) dryRunObject(ctx context.Context, manifest, stored *model.Object) (dryRunResult, error) {
	if manifest.Name == "" || manifest.Find("sops").Exists() || crd.HasUnknownValue(manifest, "metadata") {
		return dryRunResult{whyInconclusive: "the manifest has placeholders or encrypted values"}, nil
	}
	result, err := c.apply(ctx, manifest, stored)
	switch {
	case err == nil:
		return dryRunResult{accepted: crd.WithSpec(manifest, result.Object["spec"])}, nil
	case apierrors.IsInvalid(err) || denial.MatchString(err.Error()):
		found := lists.Filter(parseViolations(err, manifest, stored), func(v crd.Violation) bool {
			return !awaitsSubstitution(v.Field, manifest, stored)
		})
		if len(found) == 0 {
			return dryRunResult{whyInconclusive: "the server rejects a field that holds a placeholder"}, nil
		}
		return dryRunResult{violations: found}, nil
	case meta.IsNoMatchError(err):
		return dryRunResult{whyInconclusive: "the cluster does not serve " + manifest.APIVersion + " " + manifest.Kind}, nil
	case apierrors.IsNotFound(err), strings.Contains(err.Error(), "does not support dry run"):
		return dryRunResult{whyInconclusive: err.Error()}, nil
	case apierrors.IsForbidden(err):
		return dryRunResult{}, fmt.Errorf("%w: a dry run needs the permissions of a real apply, see gitops/rbac/dry-run.yaml", err)
	}
	return dryRunResult{}, errors.New(mask.Objects(err.Error(), manifest, stored))
}

// awaitsSubstitution reports whether a field has a placeholder such as ${VERSION}, which the real apply would not
// send. If the stored object has one there too, it is literal text, as in a script.
func awaitsSubstitution(field string, manifest, stored *model.Object) bool {
	return crd.HasUnknownValue(manifest, field) && !crd.HasUnknownValue(stored, field)
}

func parseViolations(err error, manifest, stored *model.Object) []crd.Violation {
	var out []crd.Violation
	add := func(field, message string) {
		out = append(out, crd.Violation{Field: crd.ToValuePath(manifest, field), Message: mask.Objects(message, manifest, stored) + " (server dry run)"})
	}
	if status := apierrors.APIStatus(nil); errors.As(err, &status) && status.Status().Details != nil {
		for _, cause := range status.Status().Details.Causes {
			if !strings.Contains(cause.Message, "some validation rules were not checked") {
				add(cause.Field, cause.Message)
			}
		}
	}
	if len(out) == 0 {
		add("", err.Error())
	}
	slices.SortFunc(out, func(a, b crd.Violation) int { return strings.Compare(a.Field+" "+a.Message, b.Field+" "+b.Message) })
	return out
}
