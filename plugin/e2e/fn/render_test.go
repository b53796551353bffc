package fn

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// nodeConfig is an object with a render version.
type nodeConfig struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Metadata   struct {
		Name        string            `json:"name"`
		Namespace   string            `json:"namespace,omitempty"`
		Labels      map[string]string `json:"labels,omitempty"`
		Annotations map[string]string `json:"annotations,omitempty"`
	} `json:"metadata"`
	Data map[string]string `json:"data"`
}

func drawNodeConfig(random *rand.Rand, name string) *nodeConfig {
	o := &nodeConfig{APIVersion: "v1", Kind: "ConfigMap", Data: map[string]string{"maxPods": "110", "zone": "a"}}
	if random.IntN(2) == 0 {
		o.APIVersion = "example.com/v1"
		o.Kind = "Tuning"
	}
	o.Metadata.Name = name + "-5f7b9c"
	o.Metadata.Namespace = []string{"", "prod"}[random.IntN(2)]
	o.Metadata.Labels = []map[string]string{{}, {"helm.sh/chart": "node-1.0.0"}}[random.IntN(2)]
	o.Metadata.Annotations = map[string]string{render.DefaultVersionKey: "5"}
	return o
}

func (o *nodeConfig) document(t *testing.T) string {
	t.Helper()
	text, err := json.Marshal(o)
	require.NoError(t, err)
	return "---\n" + string(text) + "\n"
}

// renderEdits have the field that a missing bump names, if they need a bump.
var renderEdits = []struct {
	field string
	apply func(*nodeConfig)
}{
	{"/data/maxPods", func(o *nodeConfig) { o.Data["maxPods"] = "250" }},
	{"/data/zone", func(o *nodeConfig) { delete(o.Data, "zone") }},
	{"/metadata/labels/team", func(o *nodeConfig) { o.Metadata.Labels["team"] = "a" }},
	{"/metadata/name", func(o *nodeConfig) { o.Metadata.Name += "d" }},
	{"", func(o *nodeConfig) { o.Metadata.Labels["helm.sh/chart"] = "node-1.1.0" }},
	{"", func(o *nodeConfig) { o.Metadata.Annotations["rollout-pin.dev/allow-rollout"] = "planned" }},
	{"", func(o *nodeConfig) { o.Metadata.Annotations["config.kubernetes.io/origin"] = "path: a.yaml" }},
}

// versionEdits have the rule that applies with and without a change of the output.
var versionEdits = []struct{ version, changed, unchanged string }{
	{"5", "render/missing-bump", ""},
	{"6", "", "render/needless-bump"},
	{"9", "render/version-skipped", "render/needless-bump"},
	{"4", "render/version-lowered", "render/version-lowered"},
	{"latest", "render/version-unreadable", "render/version-unreadable"},
	{"", "render/version-unreadable", ""},
}

// edit changes an object, and returns the finding that is due, if any.
func (o *nodeConfig) edit(random *rand.Rand) []string {
	var fields []string
	for _, i := range random.Perm(len(renderEdits))[:random.IntN(4)] {
		renderEdits[i].apply(o)
		if field := renderEdits[i].field; field != "" {
			fields = append(fields, field)
		}
	}
	slices.Sort(fields)

	next := versionEdits[random.IntN(len(versionEdits))]
	o.Metadata.Annotations[render.DefaultVersionKey] = next.version
	if next.version == "" {
		delete(o.Metadata.Annotations, render.DefaultVersionKey)
	}

	rule := next.unchanged
	if len(fields) > 0 {
		rule = next.changed
	}
	return renderFinding(rule, o.Metadata.Name, "What changed: "+strings.Join(fields, ", "))
}

// renderFinding keeps what must be equal. The rest of a message names files.
func renderFinding(rule, name, message string) []string {
	switch {
	case !strings.HasPrefix(rule, "render/"), rule == "render/single-bundle":
		return nil
	case rule == "render/missing-bump":
		_, fields, _ := strings.Cut(message, "What changed: ")
		return []string{rule + " " + name + " " + fields}
	}
	return []string{rule + " " + name}
}

func renderFindingsOfCommand(t *testing.T, args string) (found []string, code int) {
	t.Helper()
	got := program.Run(t, strings.Fields(args+" -o json")...)
	var doc struct{ Findings []model.Finding }
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc), got.Stderr)
	for _, f := range doc.Findings {
		name := ""
		if f.Object != nil {
			name = f.Object.Name
		}
		found = append(found, renderFinding(f.Rule, name, f.Message)...)
	}
	return found, got.Code
}

func renderFindingsOfFunction(t *testing.T, pin string) (found []string, code int) {
	t.Helper()
	call, err := asFunction(strings.Fields("check -f head.yaml --base base.yaml"))
	require.NoError(t, err)
	call.spec["checks"] = []string{"render"}
	if pin != "" {
		call.spec["renderPin"] = pin
	}

	got := program.RunWithInput(t, string(call.resourceList(t)), "fn")
	var list struct {
		Results []struct {
			Message     string
			ResourceRef struct{ Name string } `yaml:"resourceRef"`
			Tags        map[string]string
		}
	}
	require.NoError(t, yaml.Unmarshal([]byte(got.Stdout), &list), got.Stderr)
	for _, r := range list.Results {
		assert.NotEqual(t, "render/single-bundle", r.Tags["rule"])
		found = append(found, renderFinding(r.Tags["rule"], r.ResourceRef.Name, r.Message)...)
	}
	return found, got.Code
}

// assertOneJudge returns the findings of the command.
func assertOneJudge(t *testing.T, command, gate, pin string) []string {
	t.Helper()
	want, wantCode := renderFindingsOfCommand(t, command)

	found, code := renderFindingsOfCommand(t, gate+" --checks render")
	assert.ElementsMatch(t, want, found, "the gate")
	assert.Equal(t, wantCode, code, "the gate")

	found, code = renderFindingsOfFunction(t, pin)
	assert.ElementsMatch(t, want, found, "the function")
	assert.Equal(t, wantCode, code, "the function")
	return want
}

func TestCommandGateAndFunctionAgreeOnVersionedObjects(t *testing.T) {
	for seed := range sweep.Size[uint64](120) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			var base, head, want []string
			for i := range 1 + random.IntN(3) {
				o := drawNodeConfig(random, "node"+strconv.Itoa(i))
				base = append(base, o.document(t))
				want = append(want, o.edit(random)...)
				head = append(head, o.document(t))
			}
			slices.Reverse(head)

			t.Chdir(t.TempDir())
			files := "-- base.yaml --\n" + strings.Join(base, "") + "-- head.yaml --\n" + strings.Join(head, "")
			fixture.Unpack(t, ".", files)
			assert.ElementsMatch(t, want, assertOneJudge(t, "render-version diff base.yaml head.yaml", "check -f head.yaml --base base.yaml", ""), files)
		})
	}
}

func TestCommandGateAndFunctionAgreeOnAPin(t *testing.T) {
	for seed := range uint64(12) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			o := drawNodeConfig(random, "node")
			clear(o.Metadata.Annotations)
			write := func(version uint64) {
				fixture.Unpack(t, ".", fmt.Sprintf("-- version.yaml --\nversion: %d\n-- head.yaml --\n%s", version, o.document(t)))
			}

			t.Chdir(t.TempDir())
			write(5)
			require.NoError(t, os.WriteFile("base.yaml", []byte(o.document(t)), 0o600))
			require.Zero(t, program.Run(t, "render-version", "init", "head.yaml", "--version-from", "version.yaml:version").Code)
			fixture.CommitOnMain(t, ".")

			edit := renderEdits[random.IntN(4)] // those of the output
			edit.apply(o)
			write(4 + seed%4)
			assert.NotEmpty(t, assertOneJudge(t, "render-version check --base-ref HEAD", "check -f head.yaml --base-ref HEAD", "renderpin.yaml"))
		})
	}
}

func TestAnotherAPIVersionHidesNoRenderVersion(t *testing.T) {
	const object = "{apiVersion: example.com/%s, kind: Tuning, metadata: {name: a, annotations: {rollout-pin.dev/render-version: '%s'}}}\n"
	for _, test := range []struct {
		version  string
		findings []string
		noted    bool
	}{
		{version: "4", findings: []string{"render/version-lowered a"}},
		{version: "5", noted: true},
		{version: "latest", noted: true},
		{version: "6"},
	} {
		t.Run(test.version, func(t *testing.T) {
			t.Chdir(t.TempDir())
			fixture.Unpack(t, ".", fmt.Sprintf("-- base.yaml --\n---\n"+object+"-- head.yaml --\n---\n"+object, "v1", "5", "v2", test.version))

			const command, gate = "render-version diff base.yaml head.yaml", "check -f head.yaml --base base.yaml"
			assert.ElementsMatch(t, test.findings, assertOneJudge(t, command, gate, ""))
			for _, args := range []string{command, gate + " --checks render"} {
				got := program.Run(t, strings.Fields(args+" -o json")...)
				assert.Equal(t, test.noted, strings.Contains(got.Stdout, "are not compared with those of example.com/v1"), args)
			}
		})
	}
}

func TestADamagedBaseIsNoSilentPass(t *testing.T) {
	const pin = "-- renderpin.yaml --\napiVersion: rollout-pin.dev/v1alpha1\nkind: RenderPin\nmetadata: {name: node}\n" +
		"spec: {versionFrom: {value: 5}, cases: [{name: a, renders: [out.yaml]}]}\n"
	const sound = pin + "-- out.yaml --\nmaxPods: 110\n-- k/a.yaml --\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"

	for _, test := range []struct {
		name, damage string
		code         int
	}{
		{"pin", pin + "junk: 1\n", 2},
		{"render", "-- out.yaml --\na: [\n", 2},
		{"version", strings.Replace(pin, "value: 5", "field: {file: gone.yaml, path: version}", 1), 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			fixture.Unpack(t, ".", sound)
			fixture.Unpack(t, ".", test.damage)
			fixture.CommitOnMain(t, ".")
			fixture.Unpack(t, ".", strings.Replace(sound, "110", "250", 1))
			require.Zero(t, program.Run(t, "render-version", "pin").Code)

			command := program.Run(t, "render-version", "check", "--base-ref", "HEAD")
			assert.Equal(t, test.code, command.Code, command.Stderr)

			gate := program.Run(t, strings.Fields("check -f k --base-ref HEAD --checks render -o json")...)
			assert.Zero(t, gate.Code, gate.Stderr)
			assert.Contains(t, gate.Stdout, "neither a usable pin nor a render")
		})
	}
}
