package apply_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestActions(t *testing.T) {
	const (
		none      = "-- pools/README.md --\n"
		finalizer = ", finalizers: [resources-finalizer.argocd.argoproj.io]"
		chart     = "-- pools/Chart.yaml --\n{apiVersion: v2, name: pools, version: 1.0.0}\n"
	)
	unit := func(gk checks.GroupKind, metadata, spec string) string {
		return none + "-- unit.yaml --\n" + pipelinetest.Object(gk, metadata, spec)
	}
	flux := func(spec string) string { return unit(manifest.Kustomization, "name: u", "path: pools, "+spec) }
	argo := func(metadata, policy string) string {
		return unit(manifest.Application, "name: u"+metadata, "source: {path: pools, directory: {recurse: true}}, syncPolicy: {"+policy+"}")
	}
	release := func(spec string) string {
		return chart + unit(manifest.HelmRelease, "name: u", "chart: {spec: {chart: pools}}, "+spec)
	}
	pool := func(annotations, image string) string {
		return "-- pools/templates/pool.yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: a, namespace: team, annotations: {"+annotations+"}", "image: "+image)
	}
	old, edited, pruning := pool("", "a"), pool("", "b"), flux("prune: true")
	namespace := "-- pools/namespace.yaml --\n" + pipelinetest.Object(manifest.Namespace, "name: team", "")
	crd := "-- pools/crd.yaml --\n" + pipelinetest.Object(manifest.CRD, "name: machinedeployments.cluster.x-k8s.io", "group: cluster.x-k8s.io, names: {kind: MachineDeployment}")
	for name, c := range map[string]struct {
		before, after string
		want          apply.Action
	}{
		"new":                    {pruning, pruning + old, apply.Create},
		"edited":                 {pruning + old, pruning + edited, apply.Update},
		"no controller":          {old, none, apply.MayDelete},
		"Flux prunes":            {pruning + old, pruning, apply.Delete},
		"Flux stops pruning":     {pruning + old, flux("prune: false"), apply.Keep},
		"Flux prune annotation":  {pruning + pool("kustomize.toolkit.fluxcd.io/prune: Disabled", "a"), pruning, apply.Keep},
		"Flux unit removed":      {pruning + old, old, apply.Delete},
		"Flux orphans":           {flux("prune: true, deletionPolicy: Orphan") + old, old, apply.Keep},
		"Flux unit renamed":      {pruning + old, strings.Replace(pruning, "name: u", "name: v", 1) + old, apply.MayDelete},
		"Flux ignores the field": {pruning + old, flux("ignore: [{paths: [/spec/image]}]") + edited, apply.Unchanged},
		"Namespace pruned":       {pruning + old + namespace, pruning + old, apply.Delete},
		"CRD pruned":             {pruning + old + crd, pruning + old, apply.Delete},
		"Argo CD prunes":         {argo("", "") + old, argo("", "automated: {prune: true}"), apply.Delete},
		"Argo CD does not prune": {argo("", "") + old, argo("", "automated: {}"), apply.Keep},
		"Argo CD manual sync":    {argo("", "") + old, argo("", ""), apply.MayDelete},
		"Argo CD cascades":       {argo(finalizer, "") + old, old, apply.Delete},
		"Argo CD no finalizer":   {argo("", "") + old, old, apply.Keep},
		"Argo CD replaces":       {argo("", "") + old, argo("", "syncOptions: [Force=true, Replace=true]") + edited, apply.Recreate},
		"Helm deletes":           {release("") + old, release(""), apply.Delete},
		"Helm keeps":             {release("") + pool("helm.sh/resource-policy: keep", "a"), release(""), apply.Keep},
		"Helm release renamed":   {release("") + old, release("releaseName: other") + old, apply.Recreate},
	} {
		options := pipelinetest.Options()
		sides := target.Compare(pipelinetest.Units(t, options, c.after), pipelinetest.Units(t, options, c.before), false)
		assert.Equal(t, []apply.Action{c.want}, lists.Pick(apply.All(sides, apply.Options{Unowned: apply.MayDelete}), func(o *apply.Outcome) (apply.Action, bool) {
			return o.Action, o.GroupKind == pipelinetest.Pool
		}), name)
	}
}
