package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func messages(t *testing.T, changed, base []string) ([]Rollout, string) {
	t.Helper()
	list, result := evaluate(t, changed, base)
	var out []string
	for _, f := range result.Findings {
		out = append(out, f.Rule+" "+f.Object.Kind+" "+f.Message)
	}
	return list, strings.Join(out, "\n")
}

func TestMisspeltVariableIsRefusedOnce(t *testing.T) {
	misspelt := strings.Replace(sample.Cluster{}.YAML(), "name: registry", "name: registri", 1)
	_, said := messages(t, []string{misspelt}, append(strings.Split(sample.Classes, "---\n"), sample.Cluster{}.YAML()))
	assert.Equal(t, 1, strings.Count(said, "variables[registri]: "), said)
}

// The server compares both sides in one API version.
func TestNewAPIVersionAlone(t *testing.T) {
	old := strings.NewReplacer(
		"x-k8s.io/v1beta2", "x-k8s.io/v1beta1",
		"    spec:\n      infrastructureRef:\n        apiGroup: infrastructure.cluster.x-k8s.io\n        kind: DockerMachineTemplate\n        name: prod-1\n",
		"    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: prod-1}\n",
	).Replace(sample.ControlPlane{}.YAML()) + "status: {ready: true}\n"
	got, _ := one(t, sample.ControlPlane{}.YAML(), old)
	assert.Equal(t, No, got.Rolls)

	pool, _, _ := strings.Cut(sample.ScaleSet("v1.32.1", ""), "---\n")
	old = strings.NewReplacer(
		"cluster.x-k8s.io/v1beta2", "cluster.x-k8s.io/v1beta1",
		"apiGroup: bootstrap.cluster.x-k8s.io", "apiVersion: bootstrap.cluster.x-k8s.io/v1beta1",
		"apiGroup: infrastructure.cluster.x-k8s.io", "apiVersion: infrastructure.cluster.x-k8s.io/v1beta1",
	).Replace(pool)
	got, _ = one(t, pool, old)
	assert.Equal(t, No, got.Rolls)
}

func TestVersionsThatNoServerHas(t *testing.T) {
	old := strings.Replace(sample.Workers{}.YAML(), "v1beta2", "v1alpha4", 1)
	got, _ := evaluate(t, []string{old}, []string{sample.Workers{}.YAML()})
	assert.Equal(t, Refused, got[0].Rolls)
	got, _ = evaluate(t, []string{sample.Workers{}.YAML()}, []string{old})
	assert.Equal(t, Unknown, got[0].Rolls, "the base is no fault of the change")
	dropped := sample.Workers{Version: "v1.32.4", Spec: "strategy: {type: OnDelete}"}.YAML()
	got, _ = evaluate(t, []string{dropped}, []string{sample.Workers{}.YAML()})
	assert.Equal(t, Replace, got[0].How, "the field is one of v1beta1")
	legacy := strings.Replace(sample.ControlPlane{Config: "{clusterConfiguration: {apiServer: {extraArgs: {a: b}}}}"}.YAML(), "v1beta2", "v1alpha4", 1)
	_, text := messages(t, []string{legacy}, []string{sample.ControlPlane{}.YAML()})
	assert.Contains(t, text, "does not serve", "and not that a field has another type than in v1beta2")
}

func TestRefusalsOfOneCause(t *testing.T) {
	o := &model.ObjectRef{Kind: "Cluster", Name: "prod"}
	ours := model.Finding{Severity: model.Error, Object: o, Field: "spec.topology.version"}
	assert.True(t, sameCause(ours, model.Finding{Object: o, Field: "spec.topology.version"}))
	assert.False(t, sameCause(ours, model.Finding{Object: o, Field: "spec.paused"}), "neither has a position")
	ours.Position = model.Position{File: "f.yaml", Line: 3}
	assert.True(t, sameCause(ours, model.Finding{Object: o, Position: ours.Position}))
}

// A class may drop what its Clusters leave in the same change, once they have left it.
func TestClassesThatDropWhatIsUsed(t *testing.T) {
	used := strings.ReplaceAll(sample.Cluster{}.YAML(), "class: worker", "class: another")
	offered := strings.Replace(sample.Classes, "    - class: worker\n", sample.WorkerClass("another")+"    - class: worker\n", 1)
	for name, v := range map[string]struct {
		changed []string
		told    string
	}{
		"left before": {documents(sample.Cluster{}.YAML(), sample.Classes), "admission/order"},
		"still used":  {documents(sample.Classes), "admission/refused"},
	} {
		_, said := messages(t, v.changed, documents(used, offered))
		for _, rule := range []string{"admission/order", "admission/refused"} {
			assert.Equal(t, rule == v.told, strings.Contains(said, rule), "%s: %s", name, said)
		}
	}
}

func TestClusterThatMustLeaveAClassFirstIsNamed(t *testing.T) {
	usesDroppedWorkers := strings.ReplaceAll(sample.Cluster{}.YAML(), "class: worker", "class: another")
	oldClass := strings.Replace(sample.Classes, "    - class: worker\n", sample.WorkerClass("another")+"    - class: worker\n", 1)
	moved := strings.Replace(usesDroppedWorkers, "name: general", "name: successor", 1)
	unaffected := strings.Replace(sample.Cluster{}.YAML(), "name: prod", "name: dev", 1)

	for name, otherClusters := range map[string][]string{
		"no Cluster remains":      nil,
		"another Cluster remains": {unaffected},
	} {
		t.Run(name, func(t *testing.T) {
			base := documents(append(otherClusters, usesDroppedWorkers, oldClass)...)
			changed := documents(append(otherClusters, moved, sample.Classes)...)

			_, text := messages(t, changed, base)
			assert.Contains(t, text, "Cluster prod must be applied before ClusterClass general")
		})
	}
}

func TestInvalidNameNamesItsFieldOnce(t *testing.T) {
	invalid := strings.Replace(sample.Workers{}.YAML(), "name: prod-md-0", "name: Prod_0", 1)
	_, text := messages(t, []string{invalid}, []string{sample.Workers{}.YAML()})
	assert.Contains(t, text, "admission/refused MachineDeployment metadata.name: a lowercase RFC 1123 subdomain")
}
