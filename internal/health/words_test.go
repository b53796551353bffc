package health_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// dump is the input of a run of explain.
type dump struct {
	name, text string
	parameters nodepool.Parameters
}

type caseRun struct {
	Args  []string
	Stdin string
	// Exit is a code, or a list of them.
	Exit json.RawMessage
}

// values are those of a flag.
func (r caseRun) values(flag string) []string {
	var out []string
	for i, arg := range r.Args {
		if arg == flag {
			out = append(out, r.Args[i+1])
		}
	}
	return out
}

// explainCases are the inputs of all runs of explain that read files and are not refused.
func explainCases(t *testing.T) []dump {
	t.Helper()
	paths, err := filepath.Glob("../../testdata/cases/*/*/case.json")
	require.NoError(t, err)
	var out []dump
	for _, path := range paths {
		var c struct{ Runs []caseRun }
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(text, &c), path)
		for _, run := range c.Runs {
			if !slices.Contains(run.Args, "explain") || len(run.values("-f")) == 0 || string(run.Exit) == "2" {
				continue
			}
			d := readDump(t, filepath.Dir(path), run)
			if !slices.ContainsFunc(out, func(other dump) bool { return reflect.DeepEqual(d, other) }) {
				out = append(out, d)
			}
		}
	}
	require.Greater(t, len(out), 250)
	return out
}

func readDump(t *testing.T, dir string, run caseRun) dump {
	t.Helper()
	d := dump{name: filepath.Base(dir), parameters: nodepool.Parameters{Now: now}}
	var err error
	for _, text := range run.values("--now") {
		d.parameters.Now, err = time.Parse(time.RFC3339, text)
		require.NoError(t, err, dir)
	}
	for _, text := range run.values("--assume") {
		assumed, err := nodepool.ParseAssumption(text)
		require.NoError(t, err, dir)
		d.parameters.Assume = append(d.parameters.Assume, assumed)
	}
	for _, pattern := range run.values("-f") {
		if pattern == "-" {
			pattern = run.Stdin
		}
		roots, err := filepath.Glob(filepath.Join(dir, pattern))
		require.NoError(t, err)
		for _, root := range roots {
			d.text += readManifests(t, root)
		}
	}
	return d
}

// readManifests joins a file, or those below a folder, into one stream. It leaves out what is no YAML.
func readManifests(t *testing.T, root string) (stream string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		if _, notYAML := manifests.Read(string(text)); notYAML == nil {
			stream += "\n---\n" + string(text)
		}
		return err
	}))
	return stream
}

// answers gives the health, the step and the cause's object of each pool.
func (d dump) answers(t *testing.T, text string) []string {
	t.Helper()
	s, err := manifests.Read(text)
	require.NoError(t, err, d.name)
	var out []string
	add := func(pool *model.Object, a health.Assessment, result model.Result) {
		answer := fmt.Sprint(pool.Name, " ", a.Health, " ", a.Step)
		// The edits of a NodePool follow from hashes, which hold the name of its pull secret.
		if cause, ok := a.Cause(); ok && cause.Reason != health.SpecChanged {
			answer += " " + cause.Subject()
		}
		out = append(out, answer)
		if rules, _ := warnings(t, result); a.Health == health.Stuck || a.Health == health.Degraded {
			assert.NotEmpty(t, rules, "%s: %s has no finding", d.name, answer)
		}
	}
	fleet := nodepool.NewFleet(s, d.parameters)
	for _, p := range fleet.Pools() {
		hazards.Explain(p)
		add(p.Object, p.Health().Assessment, p.Result)
	}
	for _, p := range pools.Find(pools.Input{Snapshot: s, Now: d.parameters.Now, Claimed: fleet.Claims}) {
		p.Explain()
		add(p.Object, p.Health().Assessment, p.Result)
	}
	return out
}

// rename puts a word before the names of the clusters and pools, and so before those of their parts.
func (d dump) rename(t *testing.T, word string) string {
	t.Helper()
	s, err := manifests.Read(d.text)
	require.NoError(t, err)
	var names []string
	for _, o := range s.All() {
		if o.Name != "" && (slices.Contains([]string{"Cluster", "HostedCluster", "NodePool", "MachineDeployment", "MachinePool"}, o.Kind) || strings.HasSuffix(o.Kind, "ControlPlane")) {
			names = append(names, regexp.QuoteMeta(o.Name))
		}
	}
	if len(names) == 0 {
		return d.text
	}
	// A name that a colon and a line end follow is a key, such as the workers of a topology.
	return regexp.MustCompile(`\b(`+strings.Join(names, "|")+`)\b("?: *[\n{])?`).ReplaceAllStringFunc(d.text, func(name string) string {
		if strings.Contains(name, ":") {
			return name
		}
		return word + "-" + name
	})
}

// neutralize gives the reasons that only providers use new names, also where Cluster API repeats them.
func (d dump) neutralize(t *testing.T) string {
	t.Helper()
	s, err := manifests.Read(d.text)
	require.NoError(t, err)
	text := d.text
	for i, o := range s.All() {
		if !strings.HasPrefix(o.Group(), "infrastructure.") && !strings.Contains(o.Group(), "kubevirt") && !strings.Contains(o.Group(), "metal3") {
			continue
		}
		for j, c := range conditions.Of(o) {
			// Cluster API defines these reasons, so they may decide.
			if conditions.HasGenericReason(c) {
				continue
			}
			if conditions.AwaitedPrerequisite(c) != conditions.NoPrerequisite {
				continue
			}
			// These reasons are constants of the Terraform provider's API, which links.yaml lists.
			if state := c.ApplyState(); state == provider.ApplyRunning || state == provider.ApplyBlocked {
				continue
			}

			text = regexp.MustCompile(`(reason"?: ["']?)`+regexp.QuoteMeta(c.Reason)+`\b`).ReplaceAllString(text, fmt.Sprintf("${1}Reason%dx%d", i, j))
		}
	}
	return text
}

func TestWordsDoNotMatter(t *testing.T) {
	neutralized := 0
	var withoutPools []string
	for _, d := range explainCases(t) {
		want := d.answers(t, d.text)
		if len(want) == 0 {
			withoutPools = append(withoutPools, d.name)
		}
		for _, word := range sweep.Sample(t, []string{"failover", "error-pages", "quota-lab"}, func(word string) string { return d.name + word }) {
			plain := func(answer string) string { return strings.ReplaceAll(answer, word+"-", "") }
			assert.ElementsMatch(t, lists.Map(want, plain), lists.Map(d.answers(t, d.rename(t, word)), plain), "%s as %s", d.name, word)
		}
		if text := d.neutralize(t); text != d.text {
			neutralized++
			assert.ElementsMatch(t, want, d.answers(t, text), "%s with neutral reasons", d.name)
		}
	}
	assert.Greater(t, neutralized, 15)
	expected := []string{
		"form-archive", "dump-json-lines", "cluster-without-pools-a", "explain-no-dump-a", "dump-without-pools-says-what-to-add",
		"cluster-page-speaks-of-the-cluster", "standalone-machines-are-named", "cluster-of-machinesets", "empty-array-dump-a", "bracketed-credential-a",
	}
	assert.ElementsMatch(t, expected, lists.Distinct(withoutPools), "only these are no YAML or have no pool")
}

// Programs call Pool.Explain, and the command hazards.Explain.
func TestLibraryAndCommandAgree(t *testing.T) {
	for _, d := range explainCases(t) {
		if !strings.Contains(d.text, "NodePool") {
			continue
		}
		s, err := manifests.Read(d.text)
		require.NoError(t, err, d.name)

		library := nodepool.NewFleet(s, d.parameters).Pools()
		for i, command := range nodepool.NewFleet(s, d.parameters).Pools() {
			library[i].Explain()
			hazards.Explain(command)

			want := command.Health().Assessment
			got := library[i].Health().Assessment
			assert.Equal(t, want.Health, got.Health, d.name)
			assert.Equal(t, want.Step, got.Step, d.name)
			assert.Equal(t, want.Advice, got.Advice, d.name)
		}
	}
}
