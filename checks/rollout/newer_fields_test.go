package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func clusterAPIOf(release string) []string {
	if release == "" {
		return nil
	}
	return []string{operatorProvider("CoreProvider", "cluster-api", release)}
}

// classWith adds a line to the class of the workers.
func classWith(line string) string {
	return textedit.First(sample.Classes, "    - class: worker\n", "    - class: worker\n      "+line+"\n")
}

func TestWarningsAboutFieldsOfV115(t *testing.T) {
	const expressions = "[{expression: 'false', message: a}]"
	inline := textedit.First(sample.Classes, sample.TemplateRef("        ", "bootstrap", "KubeadmConfigTemplate"),
		"        template: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, spec: {}}\n")
	healthCheck := func(apiVersion string) string {
		return model.ExampleObject("cluster.x-k8s.io/"+apiVersion, "MachineHealthCheck", "a", "spec: {unhealthyExpressions: "+expressions+"}\n")
	}

	for _, test := range []struct{ name, release, manifest, want string }{
		{name: "an expression", manifest: classWith("healthCheck: {checks: {unhealthyExpressions: " + expressions + "}}"), want: "^$"},
		{name: "an expression in v1beta1", manifest: healthCheck("v1beta1"), want: "^$"},
		{name: "its place of v1beta1 in v1beta2", manifest: healthCheck("v1beta2"), want: "has no field spec.unhealthyExpressions"},
		{name: "a typo", manifest: classWith("healthCheck: {checks: {unhealthyExpression: []}}"), want: "write unhealthyExpressions"},
		{name: "an inline template", manifest: inline, want: "^$"},
		{name: "a deferred file", manifest: sample.ControlPlane{Config: "{files: [{path: /a, defer: true}]}"}.YAML(), want: "^$"},
		{name: "a release that has the field", release: "v1.15.0", manifest: healthCheck("v1beta1"), want: "^$"},
		{name: "a release that lacks it", release: "v1.14.5", manifest: healthCheck("v1beta1"), want: "needs Cluster API v1.15, but .* v1.14.5"},
	} {
		t.Run(test.name, func(t *testing.T) {
			installed := clusterAPIOf(test.release)
			assert.Regexp(t, test.want, findingsOf(t, "admission/unknown-field", append(documents(test.manifest), installed...), installed))
		})
	}
}

func TestDeferredFileOnAReleaseThatLacksIt(t *testing.T) {
	controlPlane := func(config string) []string {
		return append(clusterAPIOf("v1.14.5"), sample.ControlPlane{Config: config}.YAML())
	}
	list, _ := evaluate(t, controlPlane("{files: [{path: /a, defer: true}]}"), controlPlane("{files: [{path: /a}]}"))
	assert.Equal(t, []Answer{Unknown}, answersOf(list))
}

func TestExpressionThatHoldsForAHealthyMachine(t *testing.T) {
	for expression, wantError := range map[string]bool{
		`node.has_condition_since("Ready", "Unknown", "5m") || node.has_condition_since("Ready", "False", "5m")`:   false,
		`node.has_condition("Ready", "True") && node.has_condition("GPUFailed", "True")`:                           false,
		`node.has_condition_since("Ready", "True", "30m") && !node.has_condition("GPUReady", "True")`:              false,
		`node.has_condition_since("Ready", "False", "5m") && !node.has_condition("MaintenanceInProgress", "True")`: false,
		`node.has_condition_since("example.com/GPUReady", "False", "Lost", "5m")`:                                  false,
		`node.has_condition_since("5m")`:                    false,
		`node.has_condition("Ready", "True", "SomeReason")`: false,
		`not CEL (`: false,

		`true`: true,
		`!node.has_condition("example.com/GPUReady", "True")`:                            true,
		`!node.has_condition_since("Ready", "True", "5m")`:                               true,
		`node.has_condition_since("Ready", "True", "KubeletReady", "5m")`:                true,
		`!node.has_condition("Ready", "False", "KubeletNotReady")`:                       true,
		`node.has_condition_since("Ready", "True", "5m")`:                                true,
		`!machine.has_condition("NodeReady", "False")`:                                   true,
		`node.has_condition("GPUFailed", "True") || node.has_condition("Ready", "True")`: true,
	} {
		t.Run(expression, func(t *testing.T) {
			class := classWith("healthCheck: {checks: {unhealthyExpressions: [{message: a, expression: '" + expression + "'}]}}")
			cluster := sample.Cluster{}.YAML()
			found := findingsOf(t, "rollout/healthy-remediated", documents(cluster, class), documents(cluster, sample.Classes))
			assert.Equal(t, wantError, strings.HasPrefix(found, "error "), found)
		})
	}
}

func TestRolloutAfterKeepsTheStrategyOfTheClass(t *testing.T) {
	class := classWith("rollout: {strategy: {type: OnDelete}}")
	for release, want := range map[string]string{"": Replace, "v1.14.5": Replace, "v1.15.0": OnDelete} {
		t.Run(release, func(t *testing.T) {
			state := func(entry string) []string {
				return append(documents(sample.Cluster{Pool: entry}.YAML(), class), clusterAPIOf(release)...)
			}
			list, _ := evaluate(t, state("rollout: {after: '2026-09-20T10:00:00Z'}"), state(""))
			require.Equal(t, []Answer{No, Yes, No}, answersOf(list))
			assert.Equal(t, want, list[1].How)
		})
	}
}

func TestTemplateThatMovesToAnotherAPIVersionIsNotRenamed(t *testing.T) {
	workers := strings.ReplaceAll(sample.Workers{}.YAML(), "DockerMachineTemplate", "OpenStackMachineTemplate")
	template := func(apiVersion, flavor string) string {
		return model.ExampleObject("infrastructure.cluster.x-k8s.io/"+apiVersion, "OpenStackMachineTemplate", "prod-md-0", "spec: {template: {spec: {flavor: "+flavor+"}}}\n")
	}
	_, result := evaluate(t, []string{workers, template("v1beta2", "{filter: {name: a}}")}, []string{workers, template("v1beta1", "a")})

	require.Len(t, result.Findings, 1)
	assert.Equal(t, "rollout/template-edited-in-place", result.Findings[0].Rule)
	assert.Contains(t, result.Findings[0].Fix.Description, "keep the name")
}
