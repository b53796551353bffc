package apply_test

import (
	"strings"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func namespace(name string) string { return delivered(manifest.Namespace, "name: "+name, "") }

func crd(group, kind string) string {
	return delivered(model.CRDKind, "name: "+strings.ToLower(kind)+"s."+group, "group: "+group+", names: {kind: "+kind+"}")
}

// rootNamespace is a Namespace that root delivers.
func rootNamespace(name string) string {
	return file("units/namespace.yaml", pipelinetest.Object(manifest.Namespace, "name: "+name, ""))
}

// inOps is the Kustomization u in the namespace ops.
func inOps(spec string) string {
	return unit(manifest.Kustomization, "name: u, namespace: ops", "path: pools, "+spec)
}

// lessNamespace is a change in which root stops delivering a Namespace, and nothing else happens.
func lessNamespace(name, rootSpec, rest string) change {
	return edit(root(rootSpec)+rest+rootNamespace(name), root(rootSpec)+rest)
}

func TestADeletionTakesOtherObjectsWithIt(t *testing.T) {
	const removed = "its Namespace is removed because Kustomization default/"
	drops := func(definition, dropped string) change { return edit(definition+old+dropped, definition+old) }
	inDefault := delivered(pipelinetest.Pool, "name: a, namespace: default", "")
	remote := flux("prune: true, kubeConfig: {secretRef: {name: east}}")
	actions{
		"its Namespace":                  {drops(pruning, namespace("team")), apply.Delete, removed},
		"its OpenShift Project":          {drops(pruning, delivered(manifest.Project, "name: team", "")), apply.Delete, "(an OpenShift Project) is removed"},
		"a Namespace that may be pruned": {drops(flux(""), namespace("team")), apply.MayDelete, removed},
		"a Namespace of another unit":    {lessNamespace("team", "prune: true", notPruning+old), apply.Delete, removed + "root"},
		"not a Namespace that is kept":   {drops(notPruning, namespace("team")), apply.Unchanged, ""},
		"not another Namespace":          {drops(pruning, namespace("other")), apply.Unchanged, ""},
		"a Namespace at another address": {lessNamespace("team", "prune: true", remote+old), apply.MayDelete, removed + "root"},
		"not one without a controller":   {drops(folders, namespace("team")), apply.Unchanged, ""},
		"one without a controller, with --prune": {
			edit(folders+old+namespace("team"), folders+old, unowned(apply.Delete)), apply.Delete, "--prune is set",
		},
		"not the Namespace default":         {edit(pruning+inDefault+namespace("default"), pruning+inDefault), apply.Unchanged, ""},
		"not an object that does not exist": {edit(pruning+namespace("team"), pruning+old), apply.Create, ""},
		"a pruned object keeps its reason":  {edit(pruning+old+namespace("team"), pruning), apply.Delete, prunes},
		"an object that opts out of pruning": {
			edit(pruning+annotated(fluxKey+"prune: disabled", "old")+namespace("team"), pruning), apply.Delete, removed,
		},
		"its CRD":                    {drops(pruning, crd(wellknown.ClusterAPIGroup, "MachineDeployment")), apply.Delete, "its CustomResourceDefinition is removed"},
		"not a CRD of another kind":  {drops(pruning, crd(wellknown.ClusterAPIGroup, "MachinePool")), apply.Unchanged, ""},
		"not a CRD of another group": {drops(pruning, crd("example.com", "MachineDeployment")), apply.Unchanged, ""},

		"the Namespace of its unit":           {lessNamespace("ops", "prune: true", inOps("prune: true")+old), apply.Delete, "it is deleted with Kustomization ops/u"},
		"perhaps the Namespace of its unit":   {lessNamespace("ops", "", inOps("prune: true")+old), apply.MayDelete, "it is deleted with Kustomization ops/u"},
		"not if that unit leaves its objects": {lessNamespace("ops", "prune: true", inOps("prune: false")+old), apply.Unchanged, ""},
	}.run(t)
}

func TestARemainingUnitIsEndangered(t *testing.T) {
	const team = "Namespace team is removed"
	texts{
		"nothing is deleted":               {edit(root("prune: true")+pruning, root("prune: true")+pruning), ""},
		"its own Namespace is deleted":     {lessNamespace("ops", "prune: true", inOps("prune: true")), "its Namespace is removed"},
		"but it leaves its objects":        {lessNamespace("ops", "prune: true", inOps("prune: false")), ""},
		"its targetNamespace is deleted":   {lessNamespace("team", "prune: true", flux("targetNamespace: team")), team},
		"its destination's one is deleted": {lessNamespace("team", "prune: true", argo("destination: {namespace: team}")), team},
		"another Namespace is deleted":     {lessNamespace("other", "prune: true", flux("targetNamespace: team")), ""},
		"it calls the cluster by a name":   {lessNamespace("team", "prune: true", argo("destination: {name: east, namespace: team}")), team},
	}.run(t, func(t *testing.T, c change) string {
		sides, _ := c.decide(t)
		return named(t, sides.Head, "u").DeletionRisk.String()
	})
}
