package delivery

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

var appliedTwice = model.Meta{
	ID: "rollout/applied-twice", Severity: model.Warning,
	Title: "A second Kustomization, HelmRelease or Application applies a pool or cluster",
	Why: "This happens if you copy the Kustomization of a cluster, and forget to change the cluster's name or path. " +
		"Nothing rolls while both apply the same content. But once the copy has synced, correcting or removing it may prune the running cluster.",
	Fix:    "If the new one is a copy, give its objects other names before you merge.",
	Source: "the pruning of Flux's kustomize-controller, Helm and Argo CD",
	Fails:  copiedKustomizationExample("prod"),
	Passes: copiedKustomizationExample("test"),
}

func copiedKustomizationExample(poolOfCopy string) model.Example {
	kustomization := func(folder, name, pool string) string {
		return "-- " + folder + "/" + name + ".yaml --\n" + model.ExampleObject("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, `spec:
  path: ./template
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild:
    substitute: {NAME: `+pool+"}\n")
	}
	repository := func(folder string) string {
		return "-- " + folder + "/template/pool.yaml --\n" + examplePool("${NAME}-md-0", "prod") + kustomization(folder, "prod", "prod")
	}
	return model.Example{Args: "check -R -f new --base base", Files: repository("new") + kustomization("new", "test", poolOfCopy) + repository("base")}
}

// AppliedTwice reports that a change lets the Kustomization, HelmRelease or Application added apply an object
// that other applies too.
func AppliedTwice(object, added, other *model.Object) model.Finding {
	title := func(o *model.Object) string { return wording.Object(o.Kind, o.Namespace, o.Name) }
	f := appliedTwice.Finding(title(added) + " applies " + title(object) + ", which " + title(other) + " applies too")
	f.Object, f.Subject, f.Position = added.Ref(), object.Kind+"/"+object.Name, added.At(added.Get("spec"))
	f.Related = []model.Related{{Position: other.At(other.Get("spec")), Message: title(other)}}
	f.Fix = &model.Fix{Description: "if " + title(added) + " is a copy, give its objects other names before you merge, because correcting or removing it later may delete them"}
	return *f
}
