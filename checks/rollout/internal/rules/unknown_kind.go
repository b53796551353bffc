package rules

import (
	"slices"
	"strings"

	apiversion "k8s.io/apimachinery/pkg/version"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var unknownKind = Rule{Meta: model.Meta{
	ID: "admission/unknown-kind", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByController, IfStanding: model.WarnsUnlessAffected,
	Title:  "The object's kind or apiVersion is misspelled",
	Why:    "The API server does not know this combination of apiVersion and kind, so applying or syncing the object fails. The plugin cannot check what the object would do to your machines.",
	Fix:    "Correct apiVersion or kind in the manifest.",
	Source: "the APIs of Cluster API, its providers and HyperShift",
	Fails:  sample.Update([]string{strings.Replace(sample.Workers{}.YAML(), "MachineDeployment", "MachineDeploymnt", 1)}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Replicas: 5}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	problemByType := map[[2]string]string{}
	for _, o := range change.New.All() {
		problem, seen := problemByType[[2]string{o.APIVersion, o.Kind}]
		if !seen {
			problem = typeProblem(o)
			problemByType[[2]string{o.APIVersion, o.Kind}] = problem
		}
		if problem == "" || !change.Selects(o) {
			continue
		}
		if old := change.Base.Find(o.Reference()); old == nil || !compare.Same(old, o) {
			out.Report(model.Finding{Message: problem + ", so the object is not evaluated", Object: o.Ref(), Position: o.At(o.Value)})
		}
	}
}}

// typeProblem says what is wrong with an object's apiVersion or kind, or returns "".
func typeProblem(o *model.Object) string {
	switch intended, versions, known := compare.ClosestKnownKind(o.GroupKind()); {
	case !known:
		return ""
	case intended.Group != o.Group():
		return o.Kind + " is not a kind of " + o.APIVersion + " (" + intended.Group + " is probably meant)"
	case intended.Kind != o.Kind:
		return intended.Group + " has no kind " + o.Kind + " (" + intended.Kind + " is probably meant)"
	case !slices.Contains(versions, o.Version()) && !mayBeNewerVersion(o, versions):
		return intended.Group + " has no version " + o.Version() + " of " + o.Kind + " (only " + strings.Join(versions, ", ") + ")"
	}
	return ""
}

// mayBeNewerVersion reports whether an object's API version is newer than all known ones, so that a
// provider may now serve it. The versions of Cluster API's own kinds are all known.
func mayBeNewerVersion(o *model.Object, versions []string) bool {
	if o.Group() == wellknown.ClusterAPIGroup || strings.HasPrefix(o.Kind, "Kubeadm") {
		return false
	}
	return !slices.ContainsFunc(versions, func(known string) bool {
		return apiversion.CompareKubeAwareVersionStrings(o.Version(), known) <= 0
	})
}
