package inventory_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const (
	fluxLabels = "labels: {kustomize.toolkit.fluxcd.io/name: pools, kustomize.toolkit.fluxcd.io/namespace: default}"
	helmLabels = "labels: {helm.toolkit.fluxcd.io/name: shop, helm.toolkit.fluxcd.io/namespace: default}"
	helmNotes  = "annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: default}"
	trackingID = "annotations: {argocd.argoproj.io/tracking-id: 'pools:cluster.x-k8s.io/MachineDeployment:team/gpu'}"
	gpuID      = "team_gpu_cluster.x-k8s.io_MachineDeployment"
	releaseID  = "default_shop_helm.toolkit.fluxcd.io_HelmRelease"
)

// stored is an object in a cluster.
func stored(gk model.GroupKind, metadata, spec string) string {
	return pipelinetest.Object(gk, "resourceVersion: '1', "+metadata, spec)
}

func storedPool(marks string) string {
	return stored(pipelinetest.Pool, "name: gpu, namespace: team, "+marks, "replicas: 3")
}

func storedKustomization(spec string, ids ...string) string {
	entries := "{id: " + strings.Join(ids, "}, {id: ") + "}"
	return stored(manifest.Kustomization, "name: pools", "path: pools, "+spec) + "status: {inventory: {entries: [" + entries + "]}}\n"
}

func poolFile(dir, name string) string {
	return "-- " + dir + "/" + name + ".yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: '"+name+"', namespace: team", "replicas: 3")
}

func flux(spec string) string {
	return poolFile("pools", "web") + "-- flux.yaml --\n" + pipelinetest.Object(manifest.Kustomization, "name: pools", "path: pools, "+spec)
}

func argo(policy string) string {
	return poolFile("pools", "web") + "-- app.yaml --\n" + pipelinetest.Object(manifest.Application, "name: pools", "source: {path: pools}, syncPolicy: {"+policy+"}")
}

// What happens to the pool team/gpu of a dump.
func TestDeletionsAgainstADump(t *testing.T) {
	const chartSpec = "chart: {spec: {chart: chart}}"
	release := func(spec string) string {
		return "-- chart/Chart.yaml --\n{apiVersion: v2, name: chart, version: 1.0.0}\n" + poolFile("chart/templates", "other") +
			"-- release.yaml --\n" + pipelinetest.Object(manifest.HelmRelease, "name: shop", spec)
	}
	const poolCRD = "machinedeployments.cluster.x-k8s.io"
	releaseWithCRD := stored(manifest.HelmRelease, "name: shop", chartSpec) + "status: {inventory: {entries: [{id: _" + poolCRD + "_apiextensions.k8s.io_CustomResourceDefinition}]}}\n"
	pruning, automated := flux("prune: true"), argo("automated: {prune: true}")
	for name, c := range map[string]struct {
		input, dump string
		want        apply.Action
	}{
		"Flux labels":                     {pruning, storedPool(fluxLabels), apply.Delete},
		"a Flux inventory":                {pruning, storedPool("") + storedKustomization("prune: true", gpuID), apply.Delete},
		"still delivered":                 {pruning + poolFile("pools", "gpu"), storedPool(fluxLabels), apply.Update},
		"pruning is off":                  {flux("prune: false"), storedPool(fluxLabels), apply.Keep},
		"pruning is off only in git":      {flux("prune: false"), storedPool(fluxLabels) + storedKustomization("prune: true", gpuID), apply.MayDelete},
		"the pool opts out":               {pruning, storedPool(fluxLabels + ", annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}"), apply.Keep},
		"the inventory has forgotten it":  {pruning, storedPool(fluxLabels) + storedKustomization("prune: true", releaseID), apply.Absent},
		"another unit has adopted it":     {pruning, storedPool(strings.Replace(fluxLabels, "pools", "other", 1)) + storedKustomization("prune: true", gpuID), apply.Absent},
		"its unit is outside the input":   {automated, storedPool(fluxLabels), apply.Absent},
		"it is being deleted":             {pruning, storedPool(fluxLabels + ", deletionTimestamp: '2030-01-01T00:00:00Z'"), apply.Absent},
		"the dump has only the inventory": {pruning, storedKustomization("prune: true", gpuID), apply.MayDelete},
		"a name has no value":             {pruning + poolFile("pools", "${NAME}"), storedPool(fluxLabels), apply.MayDelete},
		"it moves to another unit": {
			pruning + poolFile("gpu", "gpu") + "-- gpu.yaml --\n" + pipelinetest.Object(manifest.Kustomization, "name: gpu", "path: gpu, prune: true"),
			storedPool(fluxLabels), apply.MayDelete,
		},
		"its Namespace is pruned": {pruning, storedPool("") + stored(manifest.Namespace, "name: team, "+fluxLabels, ""), apply.Delete},

		"helm-controller's labels":                  {release(chartSpec), storedPool(helmLabels), apply.Delete},
		"Helm's annotations":                        {release(chartSpec), storedPool(helmNotes), apply.Delete},
		"its chart is not at hand":                  {release("chart: {spec: {chart: remote, sourceRef: {kind: HelmRepository, name: remote}}}"), storedPool(helmLabels), apply.Absent},
		"the dump lacks a CRD that the chart drops": {release(chartSpec), storedPool("") + releaseWithCRD, apply.MayDelete},
		"that CRD is from the folder crds":          {release(chartSpec), storedPool("") + releaseWithCRD + stored(model.CRDKind, "name: "+poolCRD+", "+helmLabels, ""), apply.Absent},
		"the chart still has it there": {
			release(chartSpec) + "-- chart/crds/pool.yaml --\n" + pipelinetest.Object(model.CRDKind, "name: "+poolCRD, ""), storedPool("") + releaseWithCRD, apply.Absent,
		},
		"its HelmRelease is pruned": {
			pruning, storedPool(helmLabels) + stored(manifest.HelmRelease, "name: shop, "+fluxLabels, chartSpec), apply.Delete,
		},
		"only the inventory has that HelmRelease": {pruning, storedPool(helmLabels) + storedKustomization("prune: true", releaseID), apply.MayDelete},
		"its HelmRelease is applied by hand":      {pruning, storedPool(helmLabels) + stored(manifest.HelmRelease, "name: shop", chartSpec), apply.Absent},

		"Argo CD's annotation":     {automated, storedPool(trackingID), apply.Delete},
		"Argo CD's label":          {automated, storedPool("labels: {app.kubernetes.io/instance: pools}"), apply.Delete},
		"Argo CD does not prune":   {argo("automated: {}"), storedPool(trackingID), apply.Keep},
		"a copy of the annotation": {automated, storedPool(strings.Replace(trackingID, "team/gpu", "team/web", 1)), apply.Absent},
	} {
		t.Run(name, func(t *testing.T) {
			change, err := pipeline.Compare(pipelinetest.Side(t, c.input), pipelinetest.Side(t, "-- dump.yaml --\n"+c.dump), pipeline.Mode{})
			require.NoError(t, err)
			outcome := change.Scopes[0].Outcome(model.Reference{GroupKind: pipelinetest.Pool, Namespace: "team", Name: "gpu"})
			require.NotNil(t, outcome)
			assert.Equal(t, c.want, outcome.Action, outcome.Why)
		})
	}
}

func TestCopiedMarksDeleteNothing(t *testing.T) {
	set := model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineSet"}
	dump := stored(set, "name: web-1, namespace: team, labels: {app.kubernetes.io/instance: pools, cluster.x-k8s.io/deployment-name: web}", "replicas: 3")
	dump += stored(manifest.Secret, "name: web, namespace: team, labels: {app.kubernetes.io/instance: pools}, ownerReferences: [{kind: ExternalSecret, name: web}]", "")
	change, err := pipeline.Compare(pipelinetest.Side(t, argo("automated: {prune: true}")), pipelinetest.Side(t, "-- dump.yaml --\n"+dump), pipeline.Mode{})
	require.NoError(t, err)
	assert.Empty(t, change.Scopes[0].Deleted())
}

func TestPrunedObjectsThatADumpLacksAreNamed(t *testing.T) {
	const work = "team_pools_work.open-cluster-management.io_ManifestWork"
	inHouse := model.GroupKind{Group: "platform.example.com", Kind: "WorkerGroup"}
	for name, c := range map[string]struct {
		prune, file, entry string
		wantNamed          int
	}{
		"a ManifestWork": {prune: "prune: true", entry: work, wantNamed: 1},
		"pruning is off": {prune: "prune: false", entry: work},
		"a Service":      {prune: "prune: true", entry: "team_web__Service"},
		"a cluster-scoped object that stays": {
			prune: "prune: true", entry: "_gpu_platform.example.com_WorkerGroup",
			file: "-- pools/group.yaml --\n" + pipelinetest.Object(inHouse, "name: gpu", ""),
		},
	} {
		t.Run(name, func(t *testing.T) {
			dump := pipelinetest.Side(t, "-- dump.yaml --\n"+storedKustomization(c.prune, c.entry))
			mode := pipeline.Mode{Pruning: inventory.Settings{MachineKinds: []kinds.Link{{Group: inHouse.Group, Kind: inHouse.Kind}}}}
			change, err := pipeline.Compare(pipelinetest.Side(t, flux(c.prune)+c.file), dump, mode)
			require.NoError(t, err)
			assert.Len(t, change.PrunedUnexamined(nil), c.wantNamed)
			assert.Empty(t, change.Scopes[0].Deleted())
		})
	}
}
