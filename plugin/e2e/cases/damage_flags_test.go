package cases

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// reading says what a command promises about a file.
type reading int

const (
	// asObjects is decoded, and refused if it is an error message. It is named if it is empty.
	asObjects reading = iota
	// asText is the same, but may be empty.
	asText
	// asSaved enters a digest as it is, and is refused if it is an error message.
	asSaved
	// asRender is compared as it is, so any damage is a change or an error.
	asRender
	// byName is only promised to be missed.
	byName
)

// namedFile is a command line in which a flag, or an argument, names a file of fileFixture.
type namedFile struct {
	command, flag, file string
	reading             reading
	rest                string
}

const (
	argument      = "an argument"
	standardInput = "standard input"
)

func fileFlags() []namedFile {
	const (
		change  = "-f new.yaml --base old.yaml"
		outputs = "--base first.yaml --head second.yaml"
		pinFrom = "--pin-file other.yaml --version-from version.yaml:version"
	)
	all := []namedFile{
		{"check", "filename", "new.yaml", asObjects, change + " --no-rollout"},
		{"check", "base", "old.yaml", asObjects, change + " --no-rollout"},
		{"check", "workload", "workload.yaml", asObjects, "-f drain/new.yaml --base drain/base.yaml --workload shop=workload.yaml"},
		{"check", "config", "settings.yaml", asText, change + " --config settings.yaml"},
		{"approve", "filename", "new.yaml", asObjects, change + approving},
		{"approve", "base", "old.yaml", asObjects, change + approving},
		{"approve", "workload", "workload.yaml", asObjects, "-f drain/new.yaml --base drain/base.yaml --workload shop=workload.yaml" + approving},
		{"approve", "offer-for", "report.json", byName, change + approving + " --offer-for report.json"},
		{"admission test", "filename", "new.yaml", asObjects, "rollouts " + change},
		{"admission test", "base", "old.yaml", asObjects, "rollouts " + change},
		{"explain", "filename", "old.yaml", asObjects, "-f old.yaml -f list.yaml" + atNoon},
		{"explain", "since", "old.yaml", asObjects, "-f new.yaml --since old.yaml" + atNoon},
		{"explain", "workload", "workload.yaml", asObjects, "-f drain/base.yaml --workload shop=workload.yaml" + atNoon},
		{"snapshot", "filename", "new.yaml", asObjects, "-f new.yaml -f app.yaml"},
		{"wait", "filename", "old.yaml", asObjects, "-f old.yaml --base-ref HEAD"},
		{"lint", "filename", "pool.yaml", asObjects, "-f pool.yaml" + atNoon},
		{"lint", "plan", "plan.json", asObjects, "module --plan plan.json"},
		{"lint", argument, "module", byName, "module"},
		{"init", "filename", "overlay", byName, "-f overlay"},
		{"config print", "config", "settings.yaml", asText, "--config settings.yaml"},
		{"report merge", argument, "report.json", asObjects, "report.json"},
		{"fn", standardInput, "list.yaml", asRender, ""},
		{"preflight doctor", "filename", "job.yaml", asObjects, "-f job.yaml"},
		{"render-version diff", "base", "first.yaml", asRender, outputs},
		{"render-version diff", "head", "second.yaml", asRender, outputs},
		{"render-version check", "pin-file", "renderpin.yaml", asObjects, "--pin-file renderpin.yaml"},
		{"render-version check", "base", "renderpin.yaml", asObjects, "--base renderpin.yaml"},
		{"render-version pin", "pin-file", "renderpin.yaml", asObjects, "--pin-file renderpin.yaml"},
		{"render-version init", "case", "first.yaml", byName, pinFrom + " --case a=first.yaml"},
		{"render-version init", "version-from", "version.yaml", byName, pinFrom + " --case a=first.yaml"},
		{"render-version init", "chart", "chart", byName, "--pin-file other.yaml --chart chart"},
		{"render-version init", "values", "values.yaml", byName, "--pin-file other.yaml --chart chart --values values.yaml"},
	}

	// These flags mean the same in every command that has them.
	starts := map[string]string{
		"check": change, "approve": change + approving, "admission test": change, "wait": "-f old.yaml --base-ref HEAD",
		"snapshot": "-f new.yaml", "lint": "-f pool.yaml" + atNoon, "explain": "-f old.yaml" + atNoon, "init": "",
		"report merge": "report.json", "render-version check": "", "render-version pin": "", "render-version diff": outputs,
		"render-version init": pinFrom + " --case a=first.yaml",
	}
	shared := []namedFile{
		{flag: "set-from", file: "variables.env", reading: asText},
		{flag: "lookup", file: "list.yaml", reading: asText},
		{flag: "values", file: "values.yaml", reading: asSaved},
		{flag: "crds", file: "crds.yaml", reading: asObjects},
		{flag: "baseline", file: "baseline.yaml", reading: asObjects},
		{flag: "source", file: "overlay", reading: byName, rest: "https://git.example.com/a="},
		{flag: "kustomize", file: "overlay", reading: byName},
	}
	for _, cmd := range leafCommands() {
		start, known := starts[nameOf(cmd)]
		for _, n := range shared {
			if !known || cmd.Flags().Lookup(n.flag) == nil || covers(all, nameOf(cmd), n.flag) {
				continue
			}
			n.command = nameOf(cmd)
			n.rest = start + " --" + n.flag + " " + n.rest + n.file
			if n.flag == "kustomize" {
				n.rest = strings.Join(strings.Fields(n.rest)[2:], " ") // in the place of -f
			}
			all = append(all, n)
		}
	}
	return all
}

const (
	approving = " --reason test --dry-run"
	atNoon    = " --now 2026-09-20T12:00:00Z"
)

// The flags of kubectl are the root's, and client-go reads their files.
var (
	// otherTexts are the flags that take a text, and name no file that is read.
	otherTexts = strings.Fields(`allow-unbumped allow-warning annotation api-group api-versions application argocd-account
		argocd-namespace argocd-server argocd-server-name argocd-service assume base-ref chart-credentials checks ci cluster
		color configmap-namespace contexts contract controllers dir emit exempt-group fail-on feature-gates fetch-allow
		field-selector flux-namespace health hosted-cluster ignore ignore-path image image-pull-secret kube-version
		kustomization machine-kinds metrics-address name namespace-selector not-before now operator operator-generation output
		plugin-repository plugin-version preflight profile project reason report revision role rolls runtime secret
		secret-path selector service-account set shard sort-by state stuck-after termination-log unrelated until upgrade
		version-key write-baseline`)

	// namesakes name a file that is read only in other commands.
	namesakes = []string{"preflight init flux --source", "render-version diff --version-from", "render-version init --pin-file"}

	// duringASync need servers, and are damaged by TestDamagedFilesOfAPreflight in package check.
	duringASync = []string{
		"preflight argocd --argocd-ca-file", "preflight argocd --argocd-token-file", "preflight argocd --baseline",
		"preflight flux --baseline", "preflight flux --source",
	}

	// withoutFiles are the other commands, or their groups. They read no file but the settings.
	withoutFiles = []string{"admission diff", "admission print", "completion", "options", "preflight init", "rules", "version"}
)

func leafCommands() []*cobra.Command {
	var leaves []*cobra.Command
	open := []*cobra.Command{plugin.NewRootCommand("rollout-pin", genericiooptions.IOStreams{Out: io.Discard, ErrOut: io.Discard})}
	for len(open) > 0 {
		cmd := open[0]
		open = append(open[1:], cmd.Commands()...)
		if !cmd.HasSubCommands() {
			leaves = append(leaves, cmd)
		}
	}
	return leaves
}

func nameOf(cmd *cobra.Command) string {
	return strings.TrimPrefix(cmd.CommandPath(), cmd.Root().CommandPath()+" ")
}

func covers(all []namedFile, command, flag string) bool {
	return slices.ContainsFunc(all, func(n namedFile) bool { return n.command == command && n.flag == flag })
}

func TestDamageCoversEveryFileFlag(t *testing.T) {
	covered := slices.Concat(namesakes, duringASync)
	for _, n := range fileFlags() {
		covered = append(covered, n.command+" --"+n.flag)
	}

	for _, cmd := range leafCommands() {
		name := nameOf(cmd)
		isDamaged := slices.ContainsFunc(covered, func(flag string) bool { return strings.HasPrefix(flag, name+" --") })
		readsNone := slices.ContainsFunc(withoutFiles, func(group string) bool { return strings.HasPrefix(name+" ", group+" ") })
		assert.True(t, isDamaged || readsNone, "add the command %s to fileFlags, or to withoutFiles", name)

		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if !strings.HasPrefix(f.Value.Type(), "string") || slices.Contains(otherTexts, f.Name) {
				return
			}
			flag := name + " --" + f.Name
			assert.True(t, slices.Contains(covered, flag), "add %s to fileFlags, or to otherTexts if it names no file", flag)
		})
	}
}

var errorMessages = []string{
	"error: You must be logged in to the server (Unauthorized)\n",
	"Error: no such chart\n",
	"Error from server (NotFound): configmaps \"values\" not found\r\n",
	"E0920 10:00:00.000000 1 memcache.go:265] couldn't get current server API group list\nUnable to connect to the server: EOF\n",
}

const twoWarnings = "Warning: v1beta1 MachineDeployment is deprecated\nWarning: v1beta1 MachineSet is deprecated\n"

// resavings give a text the forms in which shells redirect it.
var resavings = []func(string) string{
	func(text string) string { return "\ufeff" + text },
	func(text string) string { return inUTF16(strings.ReplaceAll(text, "\n", "\r\n"), unicode.LittleEndian) },
	func(text string) string { return inUTF16(text, unicode.BigEndian) },
}

func inUTF16(text string, order unicode.Endianness) string {
	encoded, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(text) // the fixtures are valid UTF-8
	return encoded
}

// Every file that a command line names is lost, emptied, replaced by an error message, and saved in another way.
func TestDamageOfEveryNamedFile(t *testing.T) {
	dir := fileFixture(t)
	random := rand.New(rand.NewPCG(*seed, 8))
	for _, n := range sweep.Sample(t, fileFlags(), func(n namedFile) string { return n.command + " " + n.flag }) {
		resave := resavings[random.IntN(len(resavings))]
		message := errorMessages[random.IntN(len(errorMessages))]
		t.Run(n.command+" "+n.flag, func(t *testing.T) { n.tryDamages(t, dir, resave, message) })
	}
}

func (n namedFile) tryDamages(t *testing.T, dir string, resave func(string) string, message string) {
	if n.flag != standardInput {
		n.assertRefused(t, "a missing file", n.runWithout(t, dir))
	}
	if n.reading == byName {
		return
	}
	if n.reading == asRender {
		for _, content := range []string{message, ""} {
			if got := n.runWith(t, dir, content); got.Code == 0 {
				first, _, _ := strings.Cut(string(got.Stdout), "\n")
				assert.Regexp(t, qualified, first, "%q is a plain pass", content)
			}
		}
		return
	}

	n.assertRefused(t, "an error message", n.runWith(t, dir, message))
	n.assertRefused(t, "a resaved error message", n.runWith(t, dir, resave(message)))
	if n.reading == asSaved {
		return
	}

	if n.reading == asObjects {
		got := n.runWith(t, dir, "")
		assert.Contains(t, string(got.Stdout)+string(got.Stderr), n.file, "an empty file is named")
	}
	if n.command == "wait" && n.flag == "filename" {
		return // a file of a revision is rendered, and an added line is a change
	}

	whole, err := os.ReadFile(filepath.Join(dir, n.file))
	require.NoError(t, err)
	want := n.runWith(t, dir, "\n\n"+string(whole))
	assert.NotContains(t, string(want.Stderr), n.file+":", "the fixture is valid")
	got := n.runWith(t, dir, resave(twoWarnings+string(whole)))
	assert.Equal(t, want.Code, got.Code, "resaved with warnings: %s", got.Stderr)
	assert.Equal(t, string(want.Stdout), string(got.Stdout), "resaved with warnings")
}

func (n namedFile) assertRefused(t *testing.T, damage string, got answer) {
	assert.Equal(t, 2, got.Code, "%s: %s%s", damage, got.Stdout, got.Stderr)
	named := n.file
	if n.flag == "source" { // The text after "=" may be a token from the URL's query, so the error names only the host.
		named = "--source for git.example.com"
	}
	assert.Contains(t, string(got.Stderr), named, damage)
}

func (n namedFile) runWith(t *testing.T, dir, content string) answer {
	if n.flag == standardInput {
		return n.run(t, dir, content)
	}

	file := filepath.Join(dir, n.file)
	whole, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, []byte(content), 0o600))
	defer func() { require.NoError(t, os.WriteFile(file, whole, 0o600)) }()
	return n.run(t, dir, "")
}

// runWithout misspells the name, since a file that a revision has may be deleted.
func (n namedFile) runWithout(t *testing.T, dir string) answer {
	last := strings.LastIndex(n.rest, n.file)
	n.rest = n.rest[:last] + "x" + n.rest[last:]
	return n.run(t, dir, "")
}

func (n namedFile) run(t *testing.T, dir, stdin string) answer {
	got, err := pool.run(request{dir, strings.Fields(n.command + " " + n.rest), []byte(stdin)})
	require.NoError(t, err)
	require.NoError(t, os.RemoveAll(filepath.Join(dir, "other.yaml")))
	return got
}

// fileFixture is a repository with a valid file for each flag.
func fileFixture(t *testing.T) string {
	example := func(name string) string {
		text, err := os.ReadFile(filepath.Join("../../../examples", name))
		require.NoError(t, err)
		return string(text)
	}
	const settingsOf = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app, annotations: {rollout-pin.dev/render-version: '1'}}\ndata: {maxPods: '%d'}\n"
	old := strings.NewReplacer("v1beta1\nkind", "v1beta2\nkind", "apiVersion: bootstrap.cluster.x-k8s.io/v1beta1", "apiGroup: bootstrap.cluster.x-k8s.io",
		"apiVersion: infrastructure.cluster.x-k8s.io/v1beta1", "apiGroup: infrastructure.cluster.x-k8s.io").Replace(wrappedPool)

	files := map[string]string{
		"old.yaml":  old,
		"new.yaml":  textedit.First(old, "v1.33.2", "v1.33.3"),
		"pool.yaml": textedit.First(old, "MachineDeployment", "MachinePool"),
		"app.yaml":  textedit.First(old, "name: web", "name: app"),
		"list.yaml": "apiVersion: v1\nitems: []\nkind: List\n",
		"crds.yaml": "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: dockermachinetemplates.infrastructure.cluster.x-k8s.io},\n" +
			"  spec: {group: infrastructure.cluster.x-k8s.io, scope: Namespaced, names: {kind: DockerMachineTemplate, plural: dockermachinetemplates},\n" +
			"    versions: [{name: v1beta2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}\n",

		"overlay/kustomization.yaml": "resources: []\n",
		"chart/Chart.yaml":           "{apiVersion: v2, name: app, version: 1.0.0}\n",
		"chart/templates/app.yaml":   fmt.Sprintf(settingsOf, 110),
		"values.yaml":                "replicas: 3\n",
		"variables.env":              "VERSION=v1.33.2\n",
		"settings.yaml":              "noRollout: true\n",
		"baseline.yaml":              "apiVersion: rollout-pin.dev/v1alpha1\nkind: Baseline\nentries: []\n",

		"first.yaml":   fmt.Sprintf(settingsOf, 110),
		"second.yaml":  fmt.Sprintf(settingsOf, 120),
		"version.yaml": "version: 1\n",

		"module/main.tf": "variable \"machinepool_name\" {\n  type = string\n}\n",
		"plan.json":      `{"format_version": "1.2", "planned_values": {"root_module": {}}, "resource_changes": []}`,

		"drain/base.yaml": example("drain/base.yaml"),
		"drain/new.yaml":  example("drain/new.yaml"),
		"workload.yaml":   example("drain/workload.yaml"),
		"job.yaml":        "{apiVersion: batch/v1, kind: Job, spec: {template: {spec: {containers: [{args: [preflight, flux]}]}}}}\n",
	}
	dir := commitAndEdit(t, files, files)

	for _, line := range []string{
		"render-version init --version-from version.yaml:version --case a=first.yaml",
		"check -f new.yaml --base old.yaml --report json=report.json",
	} {
		got, err := pool.run(request{Dir: dir, Args: strings.Fields(line)})
		require.NoError(t, err)
		require.Zero(t, got.Code, "%s: %s", line, got.Stderr)
	}
	return dir
}

// What makes a dump readable must not hide a change of a render.
func TestARenderIsReadAsItWasWritten(t *testing.T) {
	const userData = "#cloud-config\nhostname: web\n"
	const manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app}\n"
	for name, sides := range map[string][2]string{
		"a warning above a manifest":  {manifest, "Warning: this is deprecated\n" + manifest},
		"a warning above user data":   {userData, "Warning: this is deprecated\n" + userData},
		"a byte order mark":           {userData, "\ufeff" + userData},
		"an error below the manifest": {manifest, manifest + "error: this has failed\n"},
	} {
		dir := writeFiles(t, map[string]string{"render.yaml": sides[0], "version.yaml": "version: 1\n"})
		run := func(line string) answer {
			got, err := pool.run(request{Dir: dir, Args: strings.Fields("render-version " + line)})
			require.NoError(t, err)
			return got
		}
		require.Zero(t, run("init --version-from version.yaml:version --case a=render.yaml").Code, name)

		require.NoError(t, os.WriteFile(filepath.Join(dir, "render.yaml"), []byte(sides[1]), 0o600))
		got := run("check -o json")
		assert.Equal(t, 1, got.Code, name)
		assert.Contains(t, string(got.Stdout), "render/missing-bump", name)
	}
}
