package fn

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// listOf is a ResourceList with a spec and items in flow style.
func listOf(spec string, items ...string) string {
	return "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\n" +
		"functionConfig: {apiVersion: rollout-pin.dev/v1alpha1, kind: RolloutPin, spec: {" + spec + "}}\n" +
		"items: [" + strings.Join(items, ", ") + "]\n"
}

func moduleConfigMap(t *testing.T, files map[string]string) string {
	t.Helper()
	data, err := json.Marshal(files)
	require.NoError(t, err)
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: pool, namespace: a}, data: " + string(data) + "}"
}

func TestFnGroups(t *testing.T) {
	const pool = "{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: workers, namespace: a}, " +
		"spec: {clusterName: demo, replicas: 2, management: {upgradeType: Replace}, platform: {type: KubeVirt}, release: {image: 'example.com/ocp-release:4.18.5-x86_64'}}}"
	const other = "{apiVersion: v1, kind: ConfigMap, metadata: {name: other, namespace: a}}"
	versioned := func(metadata, value string) string {
		return "{apiVersion: v1, kind: ConfigMap, metadata: {name: node, " + metadata + "annotations: {rollout-pin.dev/render-version: '3'}}, data: {a: " + value + "}}"
	}
	base := func(objects ...string) string { return "base: {objects: [" + strings.Join(objects, ", ") + "]}" }
	orchestrated := strings.Replace(pool, "namespace: a", "namespace: a, annotations: {config.kubernetes.io/index: '0', kustomize.config.k8s.io/id: x}", 1)
	broken := moduleConfigMap(t, map[string]string{"main.tf": "variable \"machinepool_name\" {}\nvariable \"bootstrap_data\" {}\n"})
	nested := moduleConfigMap(t, map[string]string{
		"main.tf":          "variable \"machinepool_name\" {}\nmodule \"g\" { source = \"./group\" }\n",
		"group__bucket.tf": "resource \"aws_s3_bucket\" \"b\" {\n  lifecycle {\n    prevent_destroy = true\n  }\n}\n",
	})
	for name, c := range map[string]struct {
		list               string
		code               int
		out, errOut, lacks string
	}{
		"explain is opt-in":      {list: listOf("", pool), lacks: "state NodePool"},
		"explain":                {list: listOf("checks: [explain]", pool), out: "state: ", errOut: "state NodePool a/workers: "},
		"explain reads the base": {list: listOf("checks: [explain], "+base(pool), other), errOut: "state NodePool a/workers: "},
		"nothing to explain":     {list: listOf("checks: [explain], requireComplete: true", other), code: program.ExitIncomplete, errOut: "no pool to explain"},

		"routine notes fold": {list: listOf("", pool), out: "notEvaluated: release-version", errOut: "for lack of input: release-version (NodePool a/workers)"},
		"required notes do not": {
			list: listOf("requireComplete: true", pool), code: program.ExitIncomplete, errOut: "not evaluated release-version (NodePool a/workers): ",
		},

		"lint is opt-in":        {list: listOf("", broken), lacks: "input/required"},
		"lint a ConfigMap":      {list: listOf("checks: [lint]", broken), code: program.ExitFindings, out: "path: data[main.tf]", errOut: "warning input/sensitive ConfigMap/a/pool/main.tf:2:1"},
		"folders in keys":       {list: listOf("checks: [lint]", nested), code: program.ExitFindings, out: "path: data[group__bucket.tf]", errOut: "pool/prevent-destroy"},
		"a key that is no path": {list: listOf("checks: [lint]", moduleConfigMap(t, map[string]string{"a__..__b.tf": ""})), code: program.ExitFailed, errOut: "is not a valid path inside the module"},
		"a module that does not parse": {
			list: listOf("checks: [lint]", moduleConfigMap(t, map[string]string{"main.tf": "variable {"})), code: program.ExitFailed, errOut: "ConfigMap/a/pool/main.tf:1",
		},
		"a module of another kind": {
			list: listOf("checks: [lint]", moduleConfigMap(t, map[string]string{"main.tf": "variable \"cidr\" {}\nresource \"aws_vpc\" \"a\" {}\n"})), errOut: "not a pool module",
		},
		"a missing folder": {list: listOf("checks: [lint], modules: [absent]"), code: program.ExitFailed, errOut: "functionConfig: modules: "},
		"nothing to lint":  {list: listOf("checks: [lint], requireComplete: true", other), code: program.ExitIncomplete, errOut: "no Terraform module for a MachinePool was found to lint"},

		"modules without checks": {list: listOf("modules: [absent]", other), code: program.ExitFailed, errOut: "functionConfig: modules: "},
		"checks without lint":    {list: listOf("checks: [topology], modules: [absent]", other), lacks: "absent"},

		"a missed bump":        {list: listOf(base(versioned("", "a")), versioned("", "b")), code: program.ExitFindings, errOut: "error render/missing-bump"},
		"no base for the bump": {list: listOf("", versioned("", "b")), errOut: "no base to compare the annotation"},
		"a base from a cluster": {
			list: listOf(base(versioned("resourceVersion: '5', ", "a")), versioned("", "b")), errOut: "comes from a cluster", lacks: "error",
		},
		"objects without a version": {
			list: listOf(base(versioned("", "a"), other), versioned("", "a"), strings.Replace(other, "}}", "}, data: {a: b}}", 1)), lacks: "render/",
		},

		"the orchestrator's annotations are no change": {list: listOf("noRollout: true, "+base(pool), orchestrated), out: "kustomize.config.k8s.io/id", lacks: "rollout/"},
		"prune":                {list: listOf("noRollout: true, prune: true, "+base(pool), other), code: program.ExitFindings, errOut: "error rollout/not-allowed NodePool a/workers"},
		"without prune":        {list: listOf("noRollout: true, "+base(pool), other), code: program.ExitFindings, errOut: "error rollout/only-in-base"},
		"prune: false":         {list: listOf("noRollout: true, prune: false, "+base(pool), other), errOut: "warning rollout/only-in-base"},
		"prune without a base": {list: listOf("prune: true", pool), code: program.ExitFailed, errOut: "prune needs a base"},
		"a gate beside lint":   {list: listOf("checks: [lint], noRollout: true, prune: true, "+base(pool), other), code: program.ExitFindings, errOut: "rollout/not-allowed"},
	} {
		t.Run(name, func(t *testing.T) {
			code, out, errOut := callFn(t, c.list)
			require.Equal(t, c.code, code, errOut)
			assert.Contains(t, out, c.out)
			assert.Contains(t, errOut, c.errOut)
			if c.lacks != "" {
				assert.NotContains(t, errOut, c.lacks)
			}
		})
	}
}
