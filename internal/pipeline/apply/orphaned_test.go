package apply_test

import (
	"strings"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func staying(name string) func(*testing.T, change) string {
	return func(t *testing.T, c change) string {
		sides, _ := c.decide(t)
		return named(t, sides.Base, name).WhyObjectsStay
	}
}

func TestTheObjectsOfARemovedUnitStay(t *testing.T) {
	const running = "stays in the cluster"
	keeper, deleter := root("prune: false"), root("prune: true")
	object := func(gk model.GroupKind, spec string) string {
		return file("other/object.yaml", pipelinetest.Object(gk, "name: other", spec))
	}
	// The unit v delivers one object, which u may read.
	other := func(spec string) string {
		return file("other/README.md") + file("v.yaml", pipelinetest.Object(manifest.Kustomization, "name: v", "path: other, "+spec))
	}
	reads := func(gk model.GroupKind) fact {
		return inBase("u", func(u *target.Unit) {
			u.LookedUpObjects = []model.Reference{{GroupKind: gk, Namespace: "default", Name: "other"}}
		})
	}
	git := model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "GitRepository"}
	values, newValues, readsValues := object(manifest.ConfigMap, "size: 1"), object(manifest.ConfigMap, "size: 2"), reads(manifest.ConfigMap)
	removedWith := func(rest, before, after string, facts ...fact) change {
		return edit(rest+notPruning+before, rest+after, facts...)
	}
	v, keepingV := other("prune: true"), other("prune: false")
	texts{
		"it does not prune":                     {edit(notPruning, folders), orphans},
		"it prunes":                             {edit(pruning, folders), ""},
		"it is not removed":                     {edit(notPruning, notPruning), ""},
		"its parent does not prune it":          {edit(keeper+pruning, keeper), running},
		"it keeps running, with other files":    {edit(keeper+notPruning, keeper, inputsChanged), ""},
		"it may keep running, with other files": {edit(root("")+notPruning, root(""), inputsChanged), ""},
		"it is deleted, so files do not count":  {edit(deleter+notPruning, deleter, inputsChanged), orphans},
		"the same without a parent":             {edit(notPruning, folders, inputsChanged), orphans},

		"a Namespace is deleted":     {removedWith(v, object(manifest.Namespace, ""), ""), ""},
		"a Namespace may be deleted": {removedWith(other(""), object(manifest.Namespace, ""), ""), ""},
		"a CRD is deleted":           {removedWith(v, object(model.CRDKind, ""), ""), ""},
		"a Namespace is kept":        {removedWith(keepingV, object(manifest.Namespace, ""), ""), orphans},
		"a Namespace is created":     {removedWith(v, "", object(manifest.Namespace, "")), orphans},

		"it keeps running, and its values change":  {removedWith(keeper+v, values, newValues, readsValues), ""},
		"its values stay":                          {removedWith(keeper+v, values, values, readsValues), running},
		"values that it does not read change":      {removedWith(keeper+v, values, newValues), running},
		"it is deleted, so values do not count":    {removedWith(deleter+v, values, newValues, readsValues), orphans},
		"its values are deleted":                   {removedWith(keeper+v, values, "", readsValues), ""},
		"its values are kept":                      {removedWith(keeper+keepingV, values, "", readsValues), running},
		"its source changes":                       {removedWith(keeper+v, object(git, "ref: {branch: a}"), object(git, "ref: {branch: b}"), reads(git)), ""},
		"its source is deleted, so it cannot sync": {removedWith(keeper+v, object(git, "ref: {branch: a}"), "", reads(git)), running},
	}.run(t, staying("u"))
}

func TestTheObjectsOfARemovedSetStay(t *testing.T) {
	preserving := appSet("syncPolicy: {preserveResourcesOnDeletion: true}")
	withFinalizer := strings.Replace(preserving, "'{{name}}'", "'{{name}}', "+finalizer, 1)
	texts{
		"with preserveResourcesOnDeletion":      {edit(preserving, folders), "has preserveResourcesOnDeletion"},
		"not without it":                        {edit(appSet(""), folders), ""},
		"not if the template has the finalizer": {edit(withFinalizer, folders), ""},
		"not if its files change too":           {edit(preserving, folders, inBase("set", func(u *target.Unit) { u.InputsChanged = true })), ""},
		"a set that is not pruned says so":      {edit(root("prune: false")+preserving, root("prune: false")), "stays in the cluster"},
	}.run(t, staying("set"))
}
