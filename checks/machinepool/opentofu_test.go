package machinepool

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// grammar has the expressions of each type: string, number, boolean, list and map. The first row has no operands.
// We make captf_cluster_outputs up as it is read, and OpenTofu gets exports of that shape.
var grammar = map[string][2][]string{
	"<S>": {
		{
			"var.kubernetes_version", "var.machinepool_name", "var.bootstrap_format", `""`, `"7"`, "var.captf_cluster_outputs.zone", `"a-${var.captf_cluster_outputs.zone}"`,
			`lookup(var.captf_cluster_outputs, "zone", "")`, `try(var.captf_cluster_outputs.zones[0], "")`, "element(var.captf_cluster_outputs.zones, 4)",
		},
		{
			`"${<S>}-${<N>}"`, "(<L>)[<N>]", "element(<L>, <N>)", `join(",", <L>)`, "coalesce(<S>, <S>)", "try(<S>, <S>)", "(<B> ? <S> : <S>)", "(<B> ? <N> : <S>)",
			"lookup(<M>, <S>, <S>)", "lookup(<M>, <S>, <N>)", "(<M>).squad", `trimprefix(<S>, "v")`, `replace(<S>, "/[+].*/", "")`, `regex("^v[0-9.]+$", <S>)`,
			"substr(<S>, 0, <N>)", "sha256(<S>)", "upper(<S>)", "one(<L>)", `format("%s/%s", <S>, <N>)`, `format("%02d", <N>)`, "jsonencode(<M>)", "yamlencode(<M>)",
			"base64encode(<S>)", "base64decode(var.bootstrap_data)", "tostring(<N>)", "indent(2, <S>)", "basename(<S>)", `templatefile("${path.module}/t.tftpl", { s = <S>, l = <L> })`,
		},
	},
	"<N>": {
		{"var.replicas", "var.autoscaling.max", "0", "1", "2"},
		{"length(<L>)", "length(<S>)", "length(<M>)", "(<N> - <N>)", "(<N> % 2)", "ceil(<N> / 2)", "min(<N>, <N>)", "tonumber(<S>)", "index(<L>, <S>)", "sum([for x in <L> : 1])", "max([for x in <L> : 2]...)"},
	},
	"<B>": {
		{"var.autoscaling.enabled", "(var.kubernetes_version == null)", "true"},
		{"(<S> == <S>)", "(<L> == <L>)", "(<N> > <N>)", "(<B> && <B>)", "(<B> || <B>)", "!<B>", "can(<S>)", "contains(<L>, <S>)", `startswith(<S>, "v")`, "alltrue([for x in <L> : x != <S>])"},
	},
	"<L>": {
		{
			"var.failure_domains", "var.cluster_failure_domains", "keys(var.captf_cluster_outputs.subnet_ids)", "sort(var.captf_cluster_outputs.zones)",
			"[for zone, id in var.captf_cluster_outputs.subnet_ids : zone]", "[for zone in var.failure_domains : var.captf_cluster_outputs.subnet_ids[zone]]",
		},
		{
			"[<S>, <S>]", `split(".", <S>)`, "keys(<M>)", "values(<M>)", "sort(<L>)", "distinct(<L>)", "compact(<L>)", "concat(<L>, <L>)", "slice(<L>, 0, <N>)", "coalescelist(<L>, <L>)",
			`[for x in <L> : "${<S>}/${x}" if <B>]`, "(<B> ? <L> : [])", "tolist(toset(<L>))", `formatlist("x-%s", <L>)`, "flatten([for x in <L> : { a = x }][*].a)",
		},
	},
	"<M>": {
		{"var.node_labels", "var.captf_tags"},
		{"merge(<M>, { a = <S> })", "{ for x in <L> : x => <S> }", "{ for k, v in <M> : k => v if <B> }", "zipmap(<L>, <L>)"},
	},
}

var placeholder = regexp.MustCompile(`<[SNBLM]>`)

func expand(random *rand.Rand, text string, depth int) string {
	return placeholder.ReplaceAllStringFunc(text, func(kind string) string {
		choices := grammar[kind][min(depth, 1)]
		return expand(random, choices[random.IntN(len(choices))], random.IntN(max(depth, 1)))
	})
}

// blocks are the ways from an expression to the output, with @ for a name.
var blocks = [][2]string{
	{"locals { @ = <S> }", "local.@"},
	{"locals { @ = [<N>, <B>] }", "local.@"},
	{"locals { @ = <L> }", "local.@"},
	{"locals { @ = <M> }", "local.@"},
	{"resource \"terraform_data\" \"@\" {\ncount = <N>\ninput = [count.index, <S>]\n}", "terraform_data.@[*].output"},
	{"resource \"terraform_data\" \"@\" {\nfor_each = <M>\ninput = each.key\n}", "[for r in terraform_data.@ : r.output]"},
	{"resource \"terraform_data\" \"@\" {\ninput = <S>\nlifecycle {\nprecondition {\ncondition = var.replicas >= 0 && <B>\nerror_message = \"No.\"\n}\n}\n}", "terraform_data.@.output"},
	{"module \"@\" {\nsource = \"./child\"\nfor_each = toset(var.failure_domains)\nin = { a = <S>, c = each.key }\n}", "module.@"},
}

const seededFiles = `-- module/t.tftpl --
${s}%{ for x in l } ${x}%{ endfor }
-- module/child/main.tf --
variable "in" { type = object({ a = string, b = optional(number, 4), c = any }) }
output "out" { value = var.in }
`

// TestIntegrationOpenTofu applies seeded modules. What fails for us must fail there, and what we compute must be equal.
func TestIntegrationOpenTofu(t *testing.T) {
	program := realtest.Program(t, "tofu")
	seed, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64)
	random := rand.New(rand.NewPCG(seed, 0))

	base := seededFiles + "-- module/contract.tf --\n"
	for _, v := range contract.V1Alpha1().Inputs {
		base += fmt.Sprintf("variable %q { type = %s }\n", v.Name, v.Written)
	}

	failures, values := 0, 0
	topics := []topic{zeroReplicasTopic, autoscaledTopic, noDomainsTopic, nullVersionTopic, suffixedVersionTopic, someLabelsTopic, gzipPayloadTopic}
	for _, topic := range topics[:sweep.Size(len(topics))] {
		files := map[string]string{}
		for n := range 120 {
			name := fmt.Sprint("x", n)
			block := blocks[random.IntN(len(blocks))]
			text := "-- module/@.tf --\n" + expand(random, block[0], 3) + "\noutput \"@\" { value = [" + block[1] + "] }\n"
			files[name] = strings.ReplaceAll(text, "@", name)
		}

		in := input(t, base+strings.Join(slices.Collect(maps.Values(files)), ""), module.OpenTofu)
		s := scenariosWithTopic(in.scenarios().all, topic)[0]
		failed, outputs := applyWithOpenTofu(t, program, in.Module.Tree, s.Inputs)

		broken := map[string]bool{}
		for _, f := range s.Failures() {
			name := strings.TrimSuffix(path.Base(f.At.Filename), ".tf")
			broken[name] = true
			if f.Cause != trial.ConditionUnknown {
				failures++
				assert.True(t, failed[name], "with %s, only we fail (%s):\n%s", s.description, f.Reason, files[name])
			}
		}
		for name, got := range outputs {
			if v := s.Output(name); trial.FullyKnown(v) && !broken[name] {
				values++
				want, err := ctyjson.SimpleJSONValue{Value: v}.MarshalJSON()
				require.NoError(t, err)
				assert.JSONEq(t, string(got.Value), string(want), "with %s:\n%s", s.description, files[name])
			}
		}
	}

	t.Logf("compared %d failures and %d values", failures, values)
	assert.Positive(t, values)
	if sweep.IsWhole() {
		assert.Greater(t, failures, 50)
		assert.Greater(t, values, 300)
	}
}

func exportsFor(zones cty.Value) cty.Value {
	subnets := map[string]cty.Value{}
	for _, zone := range zones.AsValueSlice() {
		subnets[zone.AsString()] = cty.StringVal("subnet-" + zone.AsString())
	}
	return cty.ObjectVal(map[string]cty.Value{"zone": cty.StringVal("2"), "zones": zones, "subnet_ids": cty.ObjectVal(subnets)})
}

type tofuOutputs map[string]struct{ Value json.RawMessage }

// applyWithOpenTofu removes the files that fail until the rest applies.
func applyWithOpenTofu(t *testing.T, program string, tree *module.Tree, given inputs) (failed map[string]bool, outputs tofuOutputs) {
	t.Helper()
	given = maps.Clone(given)
	given[contract.ClusterOutputs] = exportsFor(given[clusterFailureDomains])
	variables, err := ctyjson.SimpleJSONValue{Value: cty.ObjectVal(given)}.MarshalJSON()
	require.NoError(t, err)

	dir := t.TempDir()
	files := map[string][]byte{"terraform.tfvars.json": variables, "empty.tfrc": nil}
	maps.Copy(files, tree.Files)
	require.NoError(t, os.Mkdir(filepath.Join(dir, "child"), 0o700))
	for name, content := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}

	tofu := func(args ...string) ([]byte, error) {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir = dir
		cmd.Env = []string{"HOME=" + dir, "CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE=empty.tfrc"}
		return cmd.Output()
	}
	_, err = tofu("get")
	require.NoError(t, err)

	failed = map[string]bool{}
	for {
		log, err := tofu("apply", "-auto-approve", "-json")
		if err == nil {
			break
		}
		names := failedFiles(t, log)
		require.NotEmpty(t, names, "%s", log)
		for _, name := range names {
			failed[strings.TrimSuffix(name, ".tf")] = true
			require.NoError(t, os.Remove(filepath.Join(dir, name)))
		}
	}

	text, err := tofu("output", "-json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &outputs))
	return failed, outputs
}

func failedFiles(t *testing.T, log []byte) []string {
	t.Helper()
	var names []string
	for line := range bytes.Lines(log) {
		var event struct {
			Diagnostic struct {
				Severity string
				Range    struct{ Filename string }
			}
		}
		require.NoError(t, json.Unmarshal(line, &event))
		if d := event.Diagnostic; d.Severity == "error" && strings.HasPrefix(d.Range.Filename, "x") {
			names = append(names, d.Range.Filename)
		}
	}
	return lists.SortedUnique(names)
}
