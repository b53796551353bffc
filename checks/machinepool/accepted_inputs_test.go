package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

const (
	minorExpr    = `tonumber(split(".", var.kubernetes_version)[1])`
	ignitionOnly = `var.bootstrap_format == "ignition" && length(var.node_labels) == 0`
)

func precondition(condition string) string {
	return "precondition {\ncondition = " + condition + "\nerror_message = \"No.\"\n}\n"
}

func guardResource(conditions string) string {
	return "resource \"terraform_data\" \"guard\" {\nlifecycle {\n" + conditions + "}\n}\n"
}

func withFile(files, blocks string) string { return files + "-- module/more.tf --\n" + blocks + "\n" }

// TestModulesThatRejectFormatsOrReleases adds a rejection to sound modules. They must stay as they were,
// and their faults must still be found.
func TestModulesThatRejectFormatsOrReleases(t *testing.T) {
	const newer = "try(" + minorExpr + " >= 33, true)"
	rejections := []struct{ name, blocks string }{
		{name: "only Ignition", blocks: guardResource(precondition(ignitionOnly))},
		{name: "no cloud-config", blocks: guardResource(precondition(`!contains(["cloud-config"], var.bootstrap_format)`))},
		{name: "only JSON", blocks: guardResource(precondition(`can(jsondecode(base64decode(var.bootstrap_data)))`))},
		{name: "only plain Ignition", blocks: guardResource(precondition(ignitionOnly + ` && !startswith(var.bootstrap_data, "H4sI")`))},
		{name: "a postcondition", blocks: guardResource(strings.Replace(precondition(ignitionOnly), "pre", "post", 1))},
		{name: "an output", blocks: "output \"guard\" {\nvalue = 1\n" + precondition(newer) + "}"},
		{name: "newer releases", blocks: guardResource(precondition(newer))},
		{name: "older releases", blocks: guardResource(precondition("try(" + minorExpr + " < 29, true)"))},
		{name: "a pattern", blocks: guardResource(precondition(`var.kubernetes_version == null || can(regex("^v1\\.3[45]\\.", var.kubernetes_version))`))},
		{name: "a list of releases", blocks: guardResource(precondition(`contains(["v1.34.2", "latest"], local.release)`))},
		{name: "a rejected release that is named", blocks: guardResource(precondition(`local.release != "v1.32.0"`))},
		{name: "only RKE2", blocks: guardResource(precondition(`try(strcontains(var.kubernetes_version, "+rke2"), true)`))},
		{name: "a setting", blocks: "variable \"oldest\" { default = 33 }\n" + guardResource(precondition("try("+minorExpr+" >= var.oldest, true)"))},
		{name: "both in two conditions", blocks: guardResource(precondition(newer) + precondition(ignitionOnly))},
		{name: "both in one condition", blocks: guardResource(precondition(newer + " && " + ignitionOnly))},
		{
			name: "a validation in a called module",
			blocks: "module \"image\" {\nsource = \"./image\"\nformat = var.bootstrap_format\n}\n-- module/image/main.tf --\nvariable \"format\" {\n" +
				strings.Replace(precondition(`var.format == "ignition"`), "precondition", "validation", 1) + "}",
		},
		{name: "a list of RKE2 builds", blocks: guardResource(precondition(`var.kubernetes_version == null ? true : contains(["v1.33.2+rke2r1", "v1.34.1+rke2r3"], var.kubernetes_version)`))},
		{name: "one K3s build", blocks: guardResource(precondition(`var.kubernetes_version == null || var.kubernetes_version == "v1.33.2+k3s2"`))},
		{name: "at most one zone", blocks: guardResource(precondition(`length(var.failure_domains) <= 1`))},
		{name: "one zone and only Ignition", blocks: guardResource(precondition(`length(var.failure_domains) < 2`) + precondition(ignitionOnly))},
		{name: "three zones or none", blocks: guardResource(precondition(`contains([0, 3], length(var.failure_domains))`))},
	}
	faults := []struct {
		want  string
		edits []string
	}{
		{want: "error output/members-mismatch", edits: edit("sort(local.ids)", "sort(slice(local.ids, 0, min(2, length(local.ids))))")},
		{want: "error pool/bootstrap-stale", edits: edit("${payload}", "", ": var.bootstrap_data\n", `: base64encode("{}")`+"\n")},
		{want: "warning output/replicas-mismatch", edits: edit("{ value = local.desired }", "{ value = local.desired + 1 }")},
	}

	examples := soundExamples()
	clouds := []string{"aws", "google", "azure", "oci", "hcloud", "openstack"}
	for n, rejection := range rejections {
		cloud := clouds[n%len(clouds)]
		t.Run(cloud+"/"+rejection.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			sound := withFile(examples[cloud], rejection.blocks)
			result := evaluated(t, sound)
			assert.Subset(t, ids(evaluated(t, examples[cloud]).Findings), ids(result.Findings))
			assert.Empty(t, result.NotEvaluated)

			for _, fault := range faults {
				assert.Contains(t, ids(evaluated(t, edited(t, sound, fault.edits)).Findings), fault.want)
			}
		})
	}
}

func TestFaultsOfIgnitionModules(t *testing.T) {
	const passed = ": var.bootstrap_data\n"
	testMutations(t, withFile(awsPool(), guardResource(precondition(ignitionOnly))), []mutation{
		{name: "merged", old: passed, new: `: base64encode(jsonencode({ ignition = { config = { merge = [{ source = "data:;base64,${var.bootstrap_data}" }] } } }))` + "\n"},
		{name: "wrapped", old: passed, new: ": base64encode(local.multipart)\n", want: []string{"warning pool/bootstrap-ignition"}},
		{name: "appended", old: passed, new: `: base64encode("${base64decode(var.bootstrap_data)} x")` + "\n", want: []string{"error pool/bootstrap-mismatch"}},
	})
}

func TestGzipRejectedTogetherWithCloudConfig(t *testing.T) {
	decoding := awsPool(": var.bootstrap_data\n", ": base64encode(base64decode(var.bootstrap_data))\n")
	guarded := withFile(decoding, guardResource(precondition(ignitionOnly+` && !startswith(var.bootstrap_data, "H4sI")`)))
	unguarded := withFile(decoding, guardResource(precondition(ignitionOnly)))
	assert.Empty(t, of(evaluated(t, guarded).Findings, "pool/bootstrap-gzip"))
	assert.Len(t, of(evaluated(t, unguarded).Findings, "pool/bootstrap-gzip"), 1)
}

func TestFormatThatASettingAllowsIsExamined(t *testing.T) {
	faulty := awsPool("Content-Transfer-Encoding: base64\n", "")
	files := withFile(faulty, guardResource(precondition(`var.bootstrap_format == "ignition" || var.instance_type == "other"`)))
	assert.Contains(t, ids(evaluated(t, files).Findings), "error pool/bootstrap-mismatch")
}

func TestAdviceForARejectedNullVersion(t *testing.T) {
	const (
		remove = "remove the condition that a version is set"
		extend = "by starting it with: var.kubernetes_version == null ||"
	)
	tests := []struct{ condition, wantAdvice string }{
		{condition: "var.kubernetes_version != null", wantAdvice: remove},
		{condition: `var.kubernetes_version != null && var.kubernetes_version != ""`, wantAdvice: remove},
		{condition: "can(length(var.kubernetes_version))", wantAdvice: remove},
		{condition: `can(regex("^v1", var.kubernetes_version))`, wantAdvice: extend},
		{condition: "try(" + minorExpr + " >= 33, false)", wantAdvice: extend},
	}
	for _, test := range tests {
		t.Run(test.condition, func(t *testing.T) {
			findings := runVariant(t, poolApplyFails(), requiring(test.condition)).Findings
			require.Len(t, findings, 1)
			assert.Contains(t, findings[0].Fix.Description, test.wantAdvice)
		})
	}
}
