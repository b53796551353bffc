package rules

import (
	"slices"
	"strings"

	apiversion "k8s.io/apimachinery/pkg/version"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// unknownKind reports objects that no rule looks at, because no server has their type.
var unknownKind = Rule{Meta: model.Meta{
	ID: "admission/unknown-kind", Severity: model.Error,
	Title:  "The kind, API group or version is misspelled",
	Why:    "The API server does not know this type, so applying or syncing the object fails. Its changes are not evaluated.",
	Fix:    "Correct apiVersion and kind.",
	Source: "the APIs of Cluster API, its providers and HyperShift",
	Fails:  sample.Update([]string{strings.Replace(sample.Workers{}.YAML(), "MachineDeployment", "MachineDeploymnt", 1)}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Replicas: 5}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	told := map[[2]string]string{}
	for _, o := range change.New.All() {
		wrong, seen := told[[2]string{o.APIVersion, o.Kind}]
		if !seen {
			wrong = misnamed(o)
			told[[2]string{o.APIVersion, o.Kind}] = wrong
		}
		if wrong == "" || !change.Selects(o) {
			continue
		}
		if old, _ := change.Base.Get(o.GroupKind(), o.Namespace, o.Name); old == nil || !compare.Same(old, o) {
			out.Report(model.Finding{Message: wrong + ", so the object is not evaluated", Object: o.Ref(), Position: o.At(o.Value)})
		}
	}
}}

// misnamed says what is wrong with the type of an object, nothing where that is not known.
func misnamed(o *model.Object) string {
	switch is, versions, known := compare.Meant(o.GroupKind()); {
	case !known:
		return ""
	case is.Group != o.Group():
		return o.Kind + " is not a kind of " + o.APIVersion + " (" + is.Group + " is probably meant)"
	case is.Kind != o.Kind:
		return is.Group + " has no kind " + o.Kind + " (" + is.Kind + " is probably meant)"
	case !slices.Contains(strings.Fields(versions), o.Version()) && !newer(o, versions):
		return is.Group + " has no version " + o.Version() + " of " + o.Kind + " (only " + strings.ReplaceAll(versions, " ", ", ") + ")"
	}
	return ""
}

// newer reports whether a version comes after all that are known: a provider may have begun
// to serve it. Those of Cluster API itself come with the code that judges them.
func newer(o *model.Object, versions string) bool {
	if o.Group() == compare.ClusterGroup || strings.HasPrefix(o.Kind, "Kubeadm") {
		return false
	}
	return !slices.ContainsFunc(strings.Fields(versions), func(known string) bool {
		return apiversion.CompareKubeAwareVersionStrings(o.Version(), known) <= 0
	})
}
