package fn

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// fnInvocation is a command line expressed as a call of the function.
type fnInvocation struct {
	args  []string
	spec  map[string]any
	items []*yaml.Node
	// input is the file or folder that is being read.
	input string
}

func (c *fnInvocation) resourceList(t *testing.T) []byte {
	t.Helper()
	text, err := yaml.Marshal(map[string]any{
		"apiVersion": "config.kubernetes.io/v1", "kind": "ResourceList", "items": append([]*yaml.Node{}, c.items...),
		"functionConfig": map[string]any{"apiVersion": config.APIVersion, "kind": config.Kind, "spec": c.spec},
	})
	require.NoError(t, err)
	return text
}

// asFunction expresses a command line in the working directory as a call of the function.
// The error says why a ResourceList cannot express it.
func asFunction(args []string) (*fnInvocation, error) {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	files, bases := flags.StringArrayP("filename", "f", nil, ""), flags.StringArray("base", nil, "")
	head, settings := flags.String("head", "", ""), flags.String("config", config.FileName, "")
	gates := flags.String("feature-gates", "", "")
	for _, name := range []string{"now", "assume", "operator-generation", "profile", "fail-on", "baseline"} {
		flags.StringArray(name, nil, "")
	}
	for _, name := range []string{"max-machines", "max-minor-skew"} {
		flags.Int(name, 0, "")
	}
	for _, name := range []string{"no-rollout", "require-approval", "require-complete", "prune", "payloads", "strict", "recursive", "show-unknown"} {
		flags.Bool(name, false, "")
	}
	flags.StringP("output", "o", "", "")
	flags.BoolP("all-namespaces", "A", false, "")
	if err := flags.Parse(args); err != nil {
		return nil, err
	}

	call := &fnInvocation{args: []string{"fn"}, spec: map[string]any{}}
	if text, err := os.ReadFile(*settings); err == nil {
		if err := yaml.Unmarshal(text, &call.spec); err != nil || call.spec["kind"] != nil {
			return nil, errors.New("the settings are not plain keys")
		}
		if bytes.Contains(text, []byte(" file: ")) {
			return nil, errors.New("a suppression names a file, which these items do not have")
		}
	}
	flags.Visit(call.take)
	if *gates != "" {
		values := map[string]bool{}
		for pair := range strings.SplitSeq(*gates, ",") {
			name, value, _ := strings.Cut(pair, "=")
			values[name] = value == "true"
		}
		if _, err := topology.ParseGates(*gates); err != nil {
			return nil, err
		}
		call.spec["featureGates"] = values
	}
	if len(*bases) > 0 && !slices.Contains(*bases, "none") {
		call.spec["base"] = map[string]any{"files": *bases}
	} else {
		delete(call.spec, "prune")
	}

	switch command := flags.Args(); {
	case slices.Equal(command, []string{"check"}):
		call.spec["checks"] = []string{"topology", "machinepool", "nodepool"}
	case slices.Equal(command, []string{"explain"}):
		if len(*files) > 1 && !slices.ContainsFunc(*files, func(name string) bool { return filepath.Ext(name) != "" }) {
			return nil, errors.New("several folders may be several management clusters, but items belong to one")
		}
		call.spec["checks"] = []string{"explain"}
	case len(command) > 1 && command[0] == "lint" && len(*files) == 0:
		call.spec["checks"], call.spec["modules"] = []string{"lint"}, command[1:]
	case slices.Equal(command, []string{"lint"}):
		call.spec["checks"] = []string{"machinepool"}
	case slices.Equal(command, []string{"render-version", "diff"}) && *head != "":
		call.spec["checks"], *files = []string{"render"}, []string{*head}
		if text, _ := os.ReadFile(*head); !bytes.Contains(text, []byte(render.DefaultVersionKey)) {
			return nil, errors.New("no object has a render version")
		}
	default:
		return nil, fmt.Errorf("the function has no %v", command)
	}
	for _, name := range *files {
		call.input = name
		if err := filepath.WalkDir(name, call.addFile); err != nil {
			return nil, err
		}
	}
	return call, nil
}

// take turns a flag into the function's own flag, or into the setting of the same name.
func (c *fnInvocation) take(f *pflag.Flag) {
	key := regexp.MustCompile(`-.`).ReplaceAllStringFunc(f.Name, func(s string) string { return strings.ToUpper(s[1:]) })
	switch f.Name {
	case "now", "assume", "operator-generation":
		for _, value := range f.Value.(pflag.SliceValue).GetSlice() {
			c.args = append(c.args, "--"+f.Name+"="+value)
		}
	case "payloads":
		c.args = append(c.args, "--payloads")
	case "profile", "fail-on", "baseline":
		c.spec[key] = f.Value.(pflag.SliceValue).GetSlice()[0]
	case "no-rollout", "require-approval", "require-complete", "prune", "max-machines", "max-minor-skew":
		c.spec[key] = &yaml.Node{Kind: yaml.ScalarNode, Value: f.Value.String()}
	}
}

// addFile adds the documents of a manifest file to the items.
func (c *fnInvocation) addFile(name string, entry fs.DirEntry, err error) error {
	switch {
	case err != nil || entry.IsDir():
		return err
	case discover.IsMarker(filepath.ToSlash(name)):
		return fmt.Errorf("%s must be rendered", name)
	case !slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)) || strings.HasPrefix(entry.Name(), "."):
		return fmt.Errorf("%s is no manifest", name)
	}
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	if inputfile.IsWarning(text) {
		return fmt.Errorf("%s begins with kubectl's warnings, which items do not have", name)
	}
	if name == c.input && !bytes.Contains(text, []byte("kind")) {
		return fmt.Errorf("%s has no object, and items do not show that a file was named", name)
	}
	for decoder := yaml.NewDecoder(bytes.NewReader(text)); ; {
		var document yaml.Node
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		switch item := document.Content[0]; {
		case c.deliversFolder(item):
			return fmt.Errorf("%s delivers a folder, which items do not have", name)
		case item.Kind == yaml.MappingNode:
			c.items = append(c.items, item)
		case item.ShortTag() != "!!null":
			return fmt.Errorf("%s has a document that is no object", name)
		}
	}
}

// deliversFolder reports whether an object is a Flux Kustomization whose path is in the input.
func (c *fnInvocation) deliversFolder(item *yaml.Node) bool {
	var object struct {
		APIVersion string `yaml:"apiVersion"`
		Spec       struct{ Path string }
	}
	if item.Decode(&object) != nil || !strings.HasPrefix(object.APIVersion, "kustomize.toolkit.fluxcd.io/") {
		return false
	}
	_, err := os.Stat(filepath.Join(c.input, object.Spec.Path))
	return err == nil
}

// findings runs the function, and lists its findings as commandFindings does.
func (c *fnInvocation) findings(t *testing.T) []string {
	t.Helper()
	got := program.RunWithInput(t, string(c.resourceList(t)), append(c.args, "--force")...)
	require.NotEqual(t, program.ExitFailed, got.Code, got.Stderr)
	var list struct {
		Results []struct {
			Severity    string
			ResourceRef struct{ Kind, Namespace, Name string } `yaml:"resourceRef"`
			Tags        map[string]string
		}
	}
	require.NoError(t, yaml.Unmarshal([]byte(got.Stdout), &list))
	found := []string{}
	for _, r := range list.Results {
		if r.Tags["rule"] != "" {
			found = append(found, strings.Join([]string{r.Tags["rule"], r.Severity, r.ResourceRef.Kind, r.ResourceRef.Namespace, r.ResourceRef.Name, r.Tags["subject"]}, " "))
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// commandFindings runs a command, and lists the findings that count by rule, severity,
// object and subject. Messages may differ, because they name files and flags.
func commandFindings(t *testing.T, args []string) (found []string, evaluated bool) {
	t.Helper()
	got := program.Run(t, append(slices.Clone(args), "-o", "json")...)
	if got.Code == program.ExitFailed {
		return nil, false
	}
	var doc struct {
		Findings []model.Finding
		Items    []struct{ Findings []model.Finding }
		Pools    []struct{ Findings []model.Finding }
	}
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc))
	for _, pool := range slices.Concat(doc.Items, doc.Pools) {
		doc.Findings = append(doc.Findings, pool.Findings...)
	}
	found = []string{}
	for _, f := range doc.Findings {
		var o model.ObjectRef
		if f.Object != nil {
			o = *f.Object
		}
		if f.Suppressed == nil {
			found = append(found, strings.Join([]string{f.Rule, string(f.Severity), o.Kind, o.Namespace, o.Name, f.Subject}, " "))
		}
	}
	slices.Sort(found)
	return slices.Compact(found), true
}

// TestFunctionAgreesWithCommands runs every case that a ResourceList can express through
// its command and through the function.
func TestFunctionAgreesWithCommands(t *testing.T) {
	root, err := filepath.Abs("../../../testdata/cases")
	require.NoError(t, err)
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "case.json"))
	require.NoError(t, err)
	compared := map[string]int{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		var c struct {
			Git  bool
			Runs []struct{ Args []string }
		}
		require.NoError(t, json.Unmarshal(text, &c))
		if c.Git {
			continue
		}
		dir := filepath.Dir(file)
		t.Run(filepath.Base(filepath.Dir(dir))+"/"+filepath.Base(dir), func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			work := t.TempDir()
			require.NoError(t, os.CopyFS(work, os.DirFS(dir)))
			t.Chdir(work)
			for _, run := range c.Runs {
				call, err := asFunction(run.Args)
				if err != nil {
					t.Logf("%v cannot be expressed: %v", run.Args, err)
					continue
				}
				want, evaluated := commandFindings(t, run.Args)
				if !evaluated {
					continue
				}
				if call.spec["base"] == nil {
					want = slices.DeleteFunc(want, needsEmptyBase)
				}
				assert.Equal(t, slices.DeleteFunc(want, cannotReport), call.findings(t), "%v", run.Args)
				compared[run.Args[0]]++
			}
		})
	}
	t.Logf("compared runs: %v", compared)
	if sweep.IsWhole() && len(compared) > 1 { // not one folder, selected with -run
		for command, least := range map[string]int{"check": 300, "explain": 190, "lint": 130, "render-version": 2} {
			assert.GreaterOrEqual(t, compared[command], least, command)
		}
	}
}

// needsEmptyBase is true of what --base none shows, and a function without a base cannot know.
func needsEmptyBase(finding string) bool { return strings.HasPrefix(finding, "pin/new-pool-behind ") }

func cannotReport(finding string) bool {
	rule, _, _ := strings.Cut(finding, " ")
	return catalog.NotInFunction[rule] != ""
}

// TestFunctionReportsEveryRule passes the failing example of each rule to the function.
func TestFunctionReportsEveryRule(t *testing.T) {
	for _, m := range catalog.Rules() {
		t.Run(m.ID, func(t *testing.T) {
			require.Equal(t, catalog.NotInFunction[m.ID] == "", slices.Contains(m.RunsIn, "fn"), "a rule runs in fn, or has a reason in notInFunction")
			if reason := catalog.NotInFunction[m.ID]; reason != "" {
				t.Log(reason)
				return
			}
			example := m.Fails
			if own, ok := functionExamples[m.ID]; ok {
				example = own
			}
			args, err := fixture.SplitArgs(example.Args)
			require.NoError(t, err)
			dir := t.TempDir()
			fixture.Unpack(t, dir, example.Files)
			t.Chdir(dir)
			call, err := asFunction(args)
			require.NoError(t, err)
			assert.Regexp(t, "(?m)^"+m.ID+" ", strings.Join(call.findings(t), "\n"))
		})
	}
}

// functionExamples replace the failing examples that a ResourceList cannot express.
var functionExamples = map[string]model.Example{
	"render/version-lowered":    versionedChange("4", "3", "b"),
	"render/missing-bump":       versionedChange("3", "3", "b"),
	"render/needless-bump":      versionedChange("3", "4", "a"),
	"render/version-skipped":    versionedChange("3", "6", "b"),
	"render/version-unreadable": versionedChange("3", "latest", "b"),
	"render/unpinned":           pinnedBuild(""),
	"render/stale-pin":          pinnedBuild("  pinned: {version: 6, fingerprint: 'sha256:" + strings.Repeat("0", 64) + "'}\n"),
}

func versionedObject(version, value string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: node\n  annotations: {" + render.DefaultVersionKey + ": '" + version + "'}\ndata: {a: " + value + "}\n"
}

func versionedChange(before, after, value string) model.Example {
	return model.Example{
		Args:  "render-version diff --base base.yaml --head head.yaml",
		Files: "-- base.yaml --\n" + versionedObject(before, "a") + "-- head.yaml --\n" + versionedObject(after, value),
	}
}

func pinnedBuild(pinned string) model.Example {
	example := versionedChange("3", "3", "a")
	example.Files += "-- " + config.FileName + " --\nrenderPin:\n  apiVersion: " + config.APIVersion + "\n  kind: RenderPin\n  metadata: {name: x}\n" +
		"  spec: {versionFrom: {value: 7}, cases: [{name: all}]}\n" + pinned
	return example
}
