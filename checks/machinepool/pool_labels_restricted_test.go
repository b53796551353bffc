package machinepool

import (
	"os"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestRestrictedLabels(t *testing.T) {
	const filter = ` if !can(regex("(kubernetes|k8s)\\.io/", k))`
	const list = `variable "list" { type = list(string) }`
	const joined = `[for k, v in local.labels : "${k}=${v}"]`
	testVariants(t, poolLabelsRestricted(), model.Warning, variants{
		"a tag that names Kubernetes":     adding(`locals { tag = "kubernetes.io/cluster/a" }`, filter, ""),
		"a script that names a registry":  {filter, "", "--part--", "runcmd: [sed -i s/registry.k8s.io/mirror/ config.toml]\n--part--"},
		"a pool that lint cannot try":     requiring(`var.bootstrap_format == "talos"`, filter, ""),
		"an unused filter":                {"in local.labels", "in var.node_labels"},
		"a filter of something else":      {filter, ` if v != ""`},
		"a filter of roles only":          {filter, ` if !startswith(k, "node-role.kubernetes.io/")`},
		"labels merged with unknown ones": {"in local.labels", "in merge(var.captf_cluster_outputs.extra, var.node_labels)"},
		"encoded labels":                  {joined, `[base64encode(jsonencode(var.node_labels))]`},
	}, variants{
		"a filter":                  nil,
		"a filter by prefix":        {filter, ` if !strcontains(k, "/")`},
		"an unknown filter":         adding(list, filter, " if !contains(var.list, k)"),
		"an unknown allow list":     adding(list, joined, `[for k in var.list : "${k}=${var.node_labels[k]}"]`),
		"a provider's function":     {filter, " if provider::a::allowed(k)"},
		"a precondition":            requiring(`alltrue([for k in keys(var.node_labels) : !can(regex("(kubernetes|k8s)[.]io/", k))])`, filter, ""),
		"a filter in a boot script": {filter, "", "--node-labels=${labels}", "$(echo ${labels} | tr , '\\n' | grep -Ev '(kubernetes|k8s).io/')"},
	})
}

func TestAdvisedFilterKeepsWhatAKubeletMaySet(t *testing.T) {
	filter, diags := hclsyntax.ParseExpression([]byte(allowedLabel), "", hcl.InitialPos)
	require.Empty(t, diags)

	for _, prefix := range []string{"", "node.", "a.node.", "anode.", "kubelet.", "beta.", "topology.", "failure-domain.beta.", "node-role.", "x-"} {
		for _, domain := range []string{"kubernetes.io/", "k8s.io/", "example.com/", ""} {
			for _, name := range []string{"hostname", "os", "os2", "arch", "instance-type", "zone", "region", "role"} {
				key := prefix + domain + name
				kept, diags := filter.Value(&hcl.EvalContext{Functions: language.Functions, Variables: inputs{"k": cty.StringVal(key)}})
				require.Empty(t, diags)
				assert.Equal(t, wellknown.KubeletMaySetLabel(key), kept.True(), key)
			}
		}
	}
}

func TestShippedModulesKeepWhatAKubeletMaySet(t *testing.T) {
	keys := []string{
		"team", "x-kubernetes.io/a", "node.kubernetes.io/pool", "kubernetes.io/os", "beta.kubernetes.io/arch", "topology.kubernetes.io/zone",
		"node-role.kubernetes.io/worker", "kubernetes.io/role", "k8s.io/a",
	}
	for _, example := range []string{"pool-module", "wrapped-module"} {
		payload, err := os.ReadFile("../../examples/" + example + "/payload.tf")
		require.NoError(t, err)
		files := "-- module/main.tf --\nvariable \"node_labels\" {}\noutput \"kept\" { value = length(local.labels) }\n" + string(payload)
		in := input(t, files, module.Terraform)

		for _, key := range keys {
			run := trial.New(in.Module, in.Contract).Start(inputs{"node_labels": stringMap(key, "a")}, trial.Cloud{})
			kept, known := trial.AsInt(run.Output("kept"))
			require.True(t, known)
			assert.Equal(t, wellknown.KubeletMaySetLabel(key), kept == 1, "%s in %s", key, example)
		}
	}
}
