package policytest

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

var clusterKind = model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}

// vector is one Cluster of a case, before and after.
type vector struct {
	name     string
	old, new *model.Object
	// base is everything that the case observes.
	base *model.Snapshot
}

// vectors reads the Clusters of every run of the cases that check Clusters.
func vectors(t *testing.T) []vector {
	checksClusters := func(c casetest.Case) bool {
		return !c.Git && c.Command() == "check" && c.HasKind(t, "Cluster")
	}

	var out []vector
	for _, c := range casetest.Select(t, 128, checksClusters) {
		seen := map[string]bool{}
		for _, run := range c.Runs {
			if key := strings.Join(values(run.Args, "-f", "--base"), " "); !seen[key] {
				seen[key] = true
				out = append(out, pair(c.Dir, key, load(t, c.Dir, values(run.Args, "-f"), run.Stdin), load(t, c.Dir, values(run.Args, "--base"), ""))...)
			}
		}
	}
	return out
}

func pair(dir, run string, desired, base *model.Snapshot) []vector {
	if desired == nil {
		return nil
	}
	var out []vector
	for _, o := range desired.List(clusterKind, "") {
		v := vector{name: filepath.Base(dir) + " " + run + " " + o.Name, new: o, base: base}
		if base != nil {
			v.old, _ = base.Get(clusterKind, o.Namespace, o.Name)
		}
		out = append(out, v)
	}
	return out
}

func values(args []string, flags ...string) []string {
	var out []string
	for i, a := range args {
		if slices.Contains(flags, a) && i+1 < len(args) {
			out = append(out, args[i+1])
		}
	}
	return out
}

// load reads one side; nil for inputs that are about errors.
func load(t *testing.T, dir string, names []string, stdin string) *model.Snapshot {
	var files []string
	for _, name := range names {
		if name == "-" {
			name = stdin
		}
		if name != "none" {
			files = append(files, filepath.Join(dir, name))
		}
	}
	if len(files) == 0 {
		return nil
	}
	s, err := source.Load(t.Context(), source.Options{Filenames: files, Recursive: true, Namespace: "default", Variables: source.NewVariables()})
	if err != nil {
		return nil
	}
	return s
}

// expected is what `check` says by the rules that the policies have: of the two Clusters
// alone, and with all that the case observes.
func expected(v vector) (alone, whole []string) {
	one := func(o *model.Object) *model.Snapshot {
		if o == nil {
			return nil
		}
		b := model.NewBuilder()
		b.Add(o)
		return b.Snapshot()
	}
	return checked(one(v.new), one(v.old)), checked(one(v.new), v.base)
}

func checked(desired, base *model.Snapshot) []string {
	enforced := map[string]bool{}
	for _, m := range topology.Enforced(topology.CAEP) {
		enforced[m.ID] = true
	}
	in := topology.Input{Settings: topology.Settings{Profile: topology.CAEP, Gates: topology.Gates{topology.PinningGate: true}}, New: desired, Base: base}
	out := []string{}
	for _, c := range topology.Changes(in) {
		for _, f := range topology.NewEvaluator().Evaluate(c).Findings {
			if enforced[f.Rule] && f.Severity == model.Error {
				out = append(out, f.Rule+" "+f.Subject)
			}
		}
	}
	slices.Sort(out)
	return out
}

var subjects = regexp.MustCompile(`(?:: |; )(Machine(?:Deployment|Pool)/[a-z0-9-]+): `)

// told reads rules and subjects from warnings of the API server.
func told(texts []string) []string {
	out := []string{}
	for _, text := range texts {
		_, text, ours := strings.Cut(text, "' with binding 'all': ")
		if !ours {
			continue
		}
		rule, _, _ := strings.Cut(text, ": ")
		for _, s := range subjects.FindAllStringSubmatch(text, -1) {
			out = append(out, rule+" "+s[1])
		}
	}
	slices.Sort(out)
	return out
}

// TestVectors: for every change of a Cluster that the cases about `check` hold, the API
// server refuses what `check` refuses, for the same pools and reasons.
func TestVectors(t *testing.T) {
	p := start(t)
	out, errOut, code := p.run(t, "admission", "print", "--warn-headroom", "--exempt-group", exempt)
	require.Zero(t, code, errOut)
	// Of several refusals the API server tells the first one; a binding that warns tells all.
	second := textedit.All(out, "name: rollout-pin-pins\nspec:\n  policyName", "name: all\nspec:\n  policyName",
		"name: rollout-pin-headroom\nspec:\n  policyName", "name: all-too\nspec:\n  policyName", "- Deny", "- Warn")
	p.install(t, out)
	for _, doc := range strings.Split(second, "---\n") {
		if strings.Contains(doc, "name: all\n") {
			p.install(t, doc)
		}
	}
	p.await(t, object(t, probe), clusters, "with binding 'all': pin/syntax")
	p.await(t, object(t, probe), clusters, "'rollout-pin-pins' with binding 'rollout-pin-pins' denied")
	counts := map[string]int{}
	for _, v := range vectors(t) {
		counts[p.hold(t, v)]++
	}
	t.Logf("vectors: %v", counts)
	assert.Greater(t, counts["refused alike"], 25)
	assert.Greater(t, counts["accepted alike"], 60)
}

const probe = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: probe, namespace: default}
spec:
  topology:
    classRef: {name: general}
    version: v1.32.0
    workers: {machineDeployments: [{class: workers, name: md-0, version: broken}]}
`

// hold applies both sides and compares the answers.
func (p *plane) hold(t *testing.T, v vector) string {
	t.Helper()
	if v.new.Version() != "v1beta2" || (v.old != nil && v.old.Version() != "v1beta2") {
		return "left out: v1beta1 needs the conversion webhook"
	}
	wanted, err := policy.Stored(v.new)
	if err != nil {
		return "left out: no API server takes it"
	}
	client := p.setup.Resource(clusters).Namespace("default")
	defer func() { _ = client.Delete(t.Context(), v.new.Name, metav1.DeleteOptions{}) }()
	wanted.SetNamespace("default")
	wanted.SetFinalizers(nil)
	wanted.SetUID("")
	wanted.SetResourceVersion("")
	write := func() error {
		_, err := p.user.Resource(clusters).Namespace("default").Create(t.Context(), wanted, metav1.CreateOptions{})
		return err
	}
	if v.old != nil {
		stored, ok := p.store(t, v.old)
		if !ok {
			return "left out: the schema refuses the base"
		}
		wanted.SetResourceVersion(stored.GetResourceVersion())
		write = func() error {
			_, err := p.user.Resource(clusters).Namespace("default").Update(t.Context(), wanted, metav1.UpdateOptions{})
			return err
		}
	}
	p.warned.take()
	err = write()
	got := told(p.warned.take())
	alone, whole := expected(v)
	if err != nil && !strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
		require.True(t, errors.IsInvalid(err) || errors.IsBadRequest(err), "%s: %v", v.name, err)
		return "left out: the schema refuses the change"
	}
	assert.Subset(t, got, alone, "%s: two Clusters are enough for this", v.name)
	assert.Subset(t, append(whole, alone...), got, "%s: check does not say this", v.name)
	assert.Equal(t, len(got) > 0, err != nil, "%s: %v", v.name, err)
	if err != nil {
		return "refused alike"
	}
	return "accepted alike"
}

// store writes the persisted side with its status.
func (p *plane) store(t *testing.T, o *model.Object) (*unstructured.Unstructured, bool) {
	client := p.setup.Resource(clusters).Namespace("default")
	old, err := policy.Stored(o)
	require.NoError(t, err)
	old.SetNamespace("default")
	old.SetResourceVersion("")
	old.SetUID("")
	old.SetFinalizers(nil)
	stored, err := client.Create(t.Context(), old, metav1.CreateOptions{})
	if err != nil {
		t.Logf("%s: %v", o.Origin.File, err)
		return nil, false
	}
	if status, ok := old.Object["status"]; ok {
		stored.Object["status"] = status
		if stored, err = client.UpdateStatus(t.Context(), stored, metav1.UpdateOptions{}); err != nil {
			t.Logf("%s: %v", o.Origin.File, err)
			return nil, false
		}
	}
	return stored, true
}

func object(t testing.TB, text string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	require.NoError(t, yamlInto(text, &o.Object))
	return o
}
