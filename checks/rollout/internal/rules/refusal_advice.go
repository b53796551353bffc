package rules

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// immutableWords are those with which webhooks and CRDs refuse every edit of a field. Kubernetes has no error
// type for that, so a dry run returns only the text.
var immutableWords = regexp.MustCompile(`(?i)immutable|cannot (change|be (modified|changed|added|removed|disabled))`)

// inUseWords are those with which the webhook refuses to remove a worker class or health check from a ClusterClass.
const inUseWords = "cannot be deleted because it is used by Cluster"

// autoscalerWords are those with which the webhook refuses replicas for an autoscaled pool of a topology.
const autoscalerWords = "has autoscaler annotations"

const classMigrationAdvice = "make three commits, and let each sync: first keep the old entries of the ClusterClass beside any new ones, " +
	"then move the Clusters off the old entries, and then remove those entries"

// refusalAdvice says how to get an object admitted. It quotes no value but a version, since others may be secret.
func refusalAdvice(change *compare.Change, r compare.Refusal) string {
	old := change.Before.Find(r.Object.GroupKind(), r.Object.Namespace, r.Object.Name)
	value := nearestField(r.Object, r.Field)
	switch {
	case r.Field == "":
		return "correct the manifest of " + r.Object.Kind + " " + r.Object.Name + ", or revert its change"
	case change.RefusedOrderRemedy(r.Object) != "": // A new template would replace machines for nothing.
		return string(change.RefusedOrderRemedy(r.Object))
	case strings.HasPrefix(r.Field, "spec.kubeadmConfigSpec") && old != nil && old.Follow(r.Field).IsMap() && r.Object.Follow(r.Field).Blank():
		return "keep at least one setting in " + r.Field + ", such as a default value, because Cluster API refuses to remove the whole section"
	case strings.Contains(r.Message, inUseWords):
		return classMigrationAdvice
	case immutableWords.MatchString(r.Message):
		return immutableFieldAdvice(r.Object, r.Field)
	case r.Field == "spec.autoScaling" && r.Object.Find("spec", "replicas").Exists():
		return "remove spec.replicas to let the autoscaler size the pool, or else remove spec.autoScaling"
	case strings.HasSuffix(r.Field, ".replicas") && strings.Contains(r.Message, autoscalerWords):
		return "remove " + r.Field + " to let the autoscaler size the pool, or else remove the autoscaler's annotations"
	case r.Field == "spec.template.metadata.labels" && old != nil && !compare.Equal(old.Get("spec", "selector"), r.Object.Get("spec", "selector")):
		return "restore spec.selector, which must keep matching the existing Machines"
	case kinds.NamedLikeControlPlane(r.Object.Kind):
		if advice, found := controlPlaneAdvice(r.Field, value, versionBefore(change, r.Object)); found {
			return advice
		}
	}

	return fallbackAdvice(old, r, value)
}

// fallbackAdvice returns general advice for a refused field. It claims neither that a valid value exists, nor that the
// refused object has the faulty edit. If a ClusterClass drops a variable, for example, the webhook refuses a Cluster
// that nobody has edited.
func fallbackAdvice(old *model.Object, r compare.Refusal, value model.Value) string {
	correct, object := "correct "+r.Field, r.Object.Kind+" "+r.Object.Name
	if old == nil {
		return correct
	}
	switch oldValue := old.Follow(value.Path()); {
	case !oldValue.Exists():
		return correct + ", or remove it again"
	case compare.Equal(oldValue, value):
		return correct + " in " + object + ", or undo any edit that conflicts with it; the field itself is unchanged"
	}
	return correct + ", or revert the edit of " + object
}

func immutableFieldAdvice(o *model.Object, field string) string {
	switch {
	case strings.HasSuffix(o.Kind, "Template"):
		// Old MachineSets still need the old template, so it must not simply be renamed.
		return "put the edit into a copy of the template with a new name, and refer to the copy; keep " + o.Name + " as it was until the rollout has finished"
	case strings.HasSuffix(o.Kind, "Pool"), o.GroupKind() == model.MachineDeploymentKind:
		return "restore " + field + newPoolAdvice
	case strings.HasSuffix(o.Kind, "Cluster"), kinds.NamedLikeControlPlane(o.Kind):
		return "restore " + field + "; do not recreate the " + o.Kind + " instead, because that can destroy the cluster"
	}
	return "restore " + field
}

const newPoolAdvice = "; to use another value, add a pool with a new name, and remove this one once the new nodes are ready"

// controlPlaneAdvice covers the usual refusals of a control plane's size and version. oldVersion may be zero.
func controlPlaneAdvice(field string, value model.Value, oldVersion version.Version) (advice string, found bool) {
	if replicas, isNumber := value.Int(); field == "spec.replicas" && isNumber && replicas%2 == 0 {
		return "give the control plane an odd number of replicas, such as 3 or 5", true
	}

	switch wanted := compare.ParseVersion(value); {
	case field != "spec.version", oldVersion.IsZero(), wanted.IsZero():
		return "", false
	case version.Older(wanted, oldVersion, version.CoreOnly):
		return "keep the version at " + oldVersion.String(), true
	case version.Skew(wanted, oldVersion) > 1:
		next := version.MinorOf(oldVersion.Major(), oldVersion.Minor()+1)
		return "upgrade the control plane to " + next + " first, and continue once that upgrade has finished", true
	}
	return "", false
}

// generatedRefusalAdvice is for a field that the user sets only through the Cluster or its ClusterClass.
func generatedRefusalAdvice(p compare.Pool, r engine.Refusal) string {
	source := sourceInCluster(p, r.Field)
	restore := "restore the variable, patch or template that sets " + r.Field
	switch immutable := immutableWords.MatchString(r.Message); {
	case immutable && p.IsControlPlane():
		return restore
	case immutable:
		return restore + newPoolAdvice
	case p.IsControlPlane():
		if advice, found := controlPlaneAdvice(r.Field, source, p.Before().Version); found {
			return advice
		}
	}

	if source.IsScalar() {
		return "correct " + source.Path()
	}
	return "correct the value that " + r.Field + " gets from " + source.Path() + ", or from a variable, patch or template of the ClusterClass"
}
