package apply_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestDeletedLaterBy(t *testing.T) {
	const forgotten = "removing its Cluster or Namespace"
	automated := argoSync("automated: {}")
	cascading := unit(manifest.Application, "name: u, "+finalizer, poolsPath)
	argoRoot := folders + file("root.yaml", application("root", "units", "automated: {}"))
	texts{
		"an Application that remains":           {edit(automated+old, automated), "switching pruning on for Application default/u"},
		"the same, below another one":           {edit(argoRoot+automated+old, argoRoot+automated), "switching pruning on for Application default/u"},
		"the parent of a removed Application":   {edit(argoRoot+cascading+old, argoRoot), "switching pruning on for Application default/root"},
		"not without a finalizer":               {edit(argoRoot+automated+old, argoRoot), "a sync that prunes"},
		"the parent of a removed Kustomization": {edit(argoRoot+notPruning+old, argoRoot), forgotten},
		"a removed Application":                 {edit(automated+old, folders), "a new Application of the same name"},
		"the same, below a Kustomization":       {edit(root("prune: true")+automated+old, root("prune: true")), "a new Application of the same name"},
		"Flux forgets the object":               {edit(notPruning+old, notPruning), forgotten},
		"Helm forgets the object":               {edit(release("")+annotated(helmKeep, "old"), release("")), forgotten},
	}.run(t, func(t *testing.T, c change) string {
		o := c.outcome(t)
		require.Equal(t, apply.Keep, o.Action)
		return o.DeletedLaterBy()
	})
}

func TestPruningStartsWhereMachinesMayBeLeftBehind(t *testing.T) {
	const starts = "pruning is switched on"
	off, on := argoSync("automated: {}"), argoSync("automated: {prune: true}")
	over := func(files string, facts ...fact) change { return edit(off+files, on+files, facts...) }
	pending := func(content manifest.Content) fact {
		return inHead("u", func(u *target.Unit) { u.Pending, u.Content = true, content })
	}
	texts{
		"a Cluster":                         {over(delivered(model.ClusterKind, "name: a", "")), starts},
		"the cluster of a product":          {over(delivered(model.GroupKind{Group: "anywhere.eks.amazonaws.com", Kind: "Cluster"}, "name: a", "")), starts},
		"a pool that only the base has":     {edit(off+old, on), starts},
		"a pool that only the head has":     {edit(off, on+old), starts},
		"a part that is not rendered":       {over(addOn, inHead("u", missingPart)), starts},
		"a pending unit that may hold some": {over(addOn, pending(manifest.Machines)), starts},
		"a pending add-on":                  {over(addOn, pending(manifest.ConfigMapsAndSecrets)), ""},
		"a unit whose output shows none":    {over(addOn, inHead("u", func(u *target.Unit) { u.Content = manifest.Machines })), ""},
		"pruning was on already":            {edit(on+old, on+old), ""},
		"pruning stays off":                 {edit(off+old, off+old), ""},
	}.run(t, transitionsOf("u"))
}

func TestASetStartsToDeleteApplications(t *testing.T) {
	const createUpdate = "syncPolicy: {applicationsSync: create-update}"
	texts{
		"create-update ends":  {setEdit(createUpdate, ""), "pruning is switched on"},
		"create-update stays": {setEdit(createUpdate, createUpdate), ""},
	}.run(t, transitionsOf("set"))
}
