package policy

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var (
	pairs = flag.Int("pairs", 300, "random changes of TestAgreesWithCheck, for each profile")
	seed  = flag.Uint64("seed", 1, "seed of TestAgreesWithCheck")
)

// versions are near each other, so that every rule gets to speak.
var versions = []string{
	"v1.30.1", "v1.31.0", "v1.31.4", "v1.32.0", "v1.32.0", "v1.32.1", "v1.33.0", "v1.34.0", "v1.34.2", "v1.35.0", "v2.1.0", "v0.31.0",
	"v1.32.0-rc.1", "v1.32.0-rc.2", "v1.32.0-rc.10", "v1.32.0-alpha", "v1.32.0-alpha.1",
	"v1.32.0+vmware.1", "v1.32.0+vmware.2", "v1.32.0+vmware.10", "v1.32.0+vmware", "v1.32.0+01", "v1.32.0+1", "v1.32.0+1.a", "v1.32.0+a-b", "v1.32.0+a.0", "v1.32.0+a.00.b",
	"v1.32.0+rke2r1", "v1.32.0+rke2r2", "v1.32.0-rc.1+k3s1",
}

var broken = []string{"1.32.0", "v1.32", "v01.32.0", "V1.32.0", "vfoo", "v1.32.0-01", "v1.32.0+", "v4294967296.1.0", "v1.2147483648.0", " v1.32.0", "v1.32.0_rke2r1"}

// draw makes random Clusters.
type draw struct{ *rand.Rand }

func (d draw) pick(list []string) string { return list[d.IntN(len(list))] }

func (d draw) version() string {
	if d.IntN(25) == 0 {
		return d.pick(broken)
	}
	return d.pick(versions)
}

func (d draw) cluster() map[string]any {
	workers := map[string]any{}
	for list, names := range map[string][]string{"machineDeployments": {"md-0", "same"}, "machinePools": {"same"}} {
		var entries []any
		for _, name := range names {
			if d.IntN(8) == 0 {
				continue
			}
			entries = append(entries, d.entry(name))
		}
		if entries != nil {
			workers[list] = entries
		}
	}
	topologyOf := map[string]any{"classRef": map[string]any{"name": "general"}, "version": d.version(), "workers": workers}
	metadata := map[string]any{"name": "prod", "namespace": "default"}
	if notes := d.annotations(); len(notes) > 0 {
		metadata["annotations"] = notes
	}
	return map[string]any{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": metadata, "spec": map[string]any{"topology": topologyOf}}
}

func (d draw) entry(name string) map[string]any {
	e := map[string]any{"class": "workers", "name": name}
	if d.IntN(3) > 0 {
		e["version"] = d.version()
	}
	if d.IntN(12) == 0 {
		key := d.pick([]string{"topology.cluster.x-k8s.io/defer-upgrade", "topology.cluster.x-k8s.io/hold-upgrade-sequence", "other"})
		e["metadata"] = map[string]any{"annotations": map[string]any{key: ""}}
	}
	return e
}

func (d draw) annotations() map[string]any {
	out := map[string]any{}
	if d.IntN(15) == 0 {
		out["runtime.cluster.x-k8s.io/pending-hooks"] = d.pick([]string{"AfterClusterUpgrade", "Other,AfterClusterUpgrade", "Other", ""})
	}
	if d.IntN(10) == 0 {
		out["unsafe.topology.cluster.x-k8s.io/disable-update-version-check"] = ""
	}
	if d.IntN(25) == 0 {
		out["topology.internal.cluster.x-k8s.io/upgrade-step"] = "v1.32.0"
	}
	return out
}

// persist adds what a stored object has.
func (d draw) persist(cluster map[string]any) map[string]any {
	cluster["metadata"].(map[string]any)["resourceVersion"] = "1"
	status := map[string]any{}
	for _, part := range []string{"controlPlane", "workers"} {
		switch d.IntN(25) {
		case 0:
			status[part] = map[string]any{"upgradePlan": []any{map[string]any{"version": "v1.33.0"}}}
		case 1:
			status[part] = map[string]any{"versions": []any{map[string]any{"version": d.pick(versions)}, map[string]any{"version": d.pick(versions)}}}
		}
	}
	cluster["status"] = status
	return cluster
}

// next is either another Cluster or a small edit of the old one.
func (d draw) next(old map[string]any) map[string]any {
	if old == nil || d.IntN(3) == 0 {
		return d.cluster()
	}
	edited := (&unstructured.Unstructured{Object: old}).DeepCopy().Object
	t := edited["spec"].(map[string]any)["topology"].(map[string]any)
	if d.IntN(2) == 0 {
		t["version"] = d.version()
	}
	for _, list := range t["workers"].(map[string]any) {
		for i, e := range list.([]any) {
			if d.IntN(3) == 0 {
				list.([]any)[i] = d.entry(e.(map[string]any)["name"].(string))
			}
		}
	}
	return edited
}

func snapshot(t testing.TB, object map[string]any) *model.Snapshot {
	text, err := yaml.Marshal(object)
	require.NoError(t, err)
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal(text, &node))
	b := model.NewBuilder()
	b.Add(model.NewObject(&node, model.Origin{File: "cluster.yaml"}))
	return b.Snapshot()
}

// subjects finds the pools of a message.
var subjects = regexp.MustCompile(`(?:: |; )(Machine(?:Deployment|Pool)/[a-z0-9-]+): `)

func refusals(messages []string) []string {
	out := []string{}
	for _, m := range messages {
		rule, _, _ := strings.Cut(m, ": ")
		for _, s := range subjects.FindAllStringSubmatch(m, -1) {
			out = append(out, rule+" "+s[1])
		}
	}
	slices.Sort(out)
	return out
}

// TestAgreesWithCheck: of what the old and the new Cluster tell, the policies say the
// same as `check`.
func TestAgreesWithCheck(t *testing.T) {
	for _, profile := range []topology.Profile{topology.CAEP, topology.DraftImpl} {
		t.Run(string(profile), func(t *testing.T) { agree(t, profile) })
	}
}

func agree(t *testing.T, profile topology.Profile) {
	o := Options{Profile: profile}
	programs := map[model.Severity]*Program{}
	severities := map[string]model.Severity{}
	for _, p := range Catalog(o)[:2] { // those about pins
		policy, _ := p.Objects(o)
		program, err := Compile(policy, Oldest)
		require.NoError(t, err)
		for _, m := range p.Rules {
			programs[m.Severity], severities[m.ID] = program, m.Severity
		}
	}
	evaluator := topology.NewEvaluator()
	d := draw{rand.New(rand.NewPCG(*seed, 0))}
	judged, found := 0, map[string]int{}
	for i := range *pairs {
		var old map[string]any
		if d.IntN(10) > 0 {
			old = d.persist(d.cluster())
		}
		next := d.next(old)
		in := topology.Input{Settings: topology.Settings{Profile: profile, Gates: topology.Gates{topology.PinningGate: true}}, New: snapshot(t, next)}
		write := Write{New: &unstructured.Unstructured{Object: next}, Resource: schema.GroupVersionResource(clusters)}
		if old != nil {
			in.Base, write.Old = snapshot(t, old), &unstructured.Unstructured{Object: old}
		}
		want := map[model.Severity][]string{model.Error: {}, model.Warning: {}}
		for _, f := range evaluator.Evaluate(topology.Changes(in)[0]).Findings {
			if f.Rule == "pin/headroom" && strings.Contains(f.Field, "annotations") {
				continue // the policies are about pins
			}
			if s := severities[f.Rule]; s != "" && s == f.Severity {
				want[s] = append(want[s], f.Rule+" "+f.Subject)
			}
		}
		for severity, program := range programs {
			got, err := program.Judge(t.Context(), write)
			require.NoError(t, err, "seed %d, change %d", *seed, i)
			if !got.Judged && versionsOf(old) == versionsOf(next) {
				continue // the Cluster is as wrong as it was
			}
			judged++
			slices.Sort(want[severity])
			require.Equal(t, want[severity], refusals(got.Refusals), "seed %d, change %d, %s:\n%s\n%s", *seed, i, severity, text(old), text(next))
			for _, r := range want[severity] {
				rule, _, _ := strings.Cut(r, " ")
				found[rule]++
			}
		}
	}
	t.Logf("%d changes judged alike, findings: %v", judged, found)
	for id := range severities {
		require.NotZero(t, found[id], "%s was never tried", id)
	}
}

// versionsOf is what the policies about pins look at.
func versionsOf(cluster map[string]any) string {
	if cluster == nil {
		return ""
	}
	t := cluster["spec"].(map[string]any)["topology"].(map[string]any)
	out := fmt.Sprintln(t["version"])
	for _, list := range []string{"machineDeployments", "machinePools"} {
		entries, _ := t["workers"].(map[string]any)[list].([]any)
		for _, e := range entries {
			e := e.(map[string]any)
			note := text(e)
			out += fmt.Sprintln(list, e["name"], e["version"], strings.Contains(note, "defer-upgrade"), strings.Contains(note, "hold-upgrade"))
		}
	}
	return out
}

func text(v map[string]any) string {
	out, _ := yaml.Marshal(v)
	return string(out)
}
