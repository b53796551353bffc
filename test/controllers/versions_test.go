package controllers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// manifestEdit replaces the matches of a regular expression. It fits all manifests in testdata, in both API versions.
type manifestEdit struct {
	name, from, to string
	isBlocked      bool
}

var (
	mediumMachines    = manifestEdit{"medium machines", "name: small} #", "name: medium} #", true}
	largerWorkers     = manifestEdit{"larger workers", `name: \w+} # workers`, "name: large}", true}
	droppedWorkerSize = manifestEdit{"workers without replicas", "replicas: 2 # workers", "", true}
	comparedEdits     = []manifestEdit{
		{"more workers", "replicas: 2 # workers", "replicas: 3", false},
		largerWorkers,
		{"larger control plane", `name: \w+} # control plane`, "name: large}", true},
		droppedWorkerSize,
		{"control plane without replicas", "replicas: 2 # control plane", "", true},
		{"upgrade", "v1.32.1", "v1.32.2", true},
		{"another command", "echo control plane", "echo changed", true},
	}
)

func (e manifestEdit) of(t *testing.T, text string) string {
	t.Helper()
	require.Regexp(t, e.from, text)
	return regexp.MustCompile(e.from).ReplaceAllString(text, e.to)
}

// TestAPIVersions applies v1beta1 manifests to a cluster that stores v1beta2, and then migrates them. At each stage,
// the gate must answer with a live base as it does with the old manifests.
func TestAPIVersions(t *testing.T) {
	p := startPlane(t, planeOptions{converts: true})
	type history struct{ layout, tool string }
	histories := []history{{"plain", "Flux"}, {"plain", "Argo CD"}, {"class", "Flux"}}
	if sweep.IsWhole() {
		histories = append(histories, history{"plain", "Helm 3"}, history{"class", "kubectl"})
	}
	for _, h := range histories {
		t.Run(h.layout+"/"+h.tool, func(t *testing.T) {
			t.Parallel()
			r := &repository{world: p.world(t, "shop"), apply: appliers[h.tool]}
			r.testMigration(t, readTestdata(t, h.layout+"-v1beta1.yaml"), readTestdata(t, h.layout+"-v1beta2.yaml"))
		})
	}
	t.Run("field set by hand", p.testFieldSetByHand)
	t.Run("advice for a dump", p.testAdviceForDump)
}

func (r *repository) testMigration(t *testing.T, v1beta1, v1beta2 string) {
	r.sync(t, v1beta1)
	r.settle(t)
	require.NoError(t, r.troubles())
	r.assertSameAnswers(t, "before the migration", v1beta1)

	old := r.machines(t.Context())
	v1beta1, v1beta2 = mediumMachines.of(t, v1beta1), mediumMachines.of(t, v1beta2)
	r.sync(t, v1beta1)
	r.until(t, func() bool { return some(old, r.machines(t.Context())) })
	require.True(t, some(old, r.machines(t.Context())), "the rollout is under way")
	r.assertPassesQuietly(t, "during a rollout", v1beta1)
	r.settle(t)
	r.assertSameAnswers(t, "in the migration", v1beta2)

	old = r.machines(t.Context())
	r.sync(t, v1beta2)
	r.settle(t)
	require.Equal(t, old, r.machines(t.Context()), "the migration replaces no machine")
	r.assertSameAnswers(t, "after the migration", v1beta2)

	r.sync(t, droppedWorkerSize.of(t, v1beta2))
	r.settle(t)
	assert.Len(t, r.machines(t.Context())["MachineDeployment/web"], 1, "without replicas, the controllers delete a machine")
}

// testFieldSetByHand patches the control plane in another API version than that of its manifest.
// Flux would remove what kubectl has set.
func (p *plane) testFieldSetByHand(t *testing.T) {
	v1beta1, v1beta2 := readTestdata(t, "plain-v1beta1.yaml"), readTestdata(t, "plain-v1beta2.yaml")
	patchedAfter := func(t *testing.T, tool string) *repository {
		r := &repository{world: p.world(t, "shop"), apply: appliers[tool]}
		r.sync(t, v1beta1)
		r.kubectl(t, nil, "patch", "kubeadmcontrolplane", "shop-cp", "-n", r.namespace, "--type=merge", "-p",
			`{"spec": {"kubeadmConfigSpec": {"postKubeadmCommands": ["date"], "clusterConfiguration": {"certificateValidityPeriodDays": 30}}}}`)
		r.settle(t)
		return r
	}

	t.Run("kubectl keeps it", func(t *testing.T) {
		t.Parallel()
		r := patchedAfter(t, "kubectl")
		for _, manifests := range []string{v1beta1, v1beta2, v1beta2} {
			assert.Equal(t, 1, r.check(t, strings.Replace(manifests, "preKubeadmCommands: [echo control plane]", "", 1), r.live()...).Code)
			r.assertSyncKeepsMachines(t, manifests)
		}
	})

	t.Run("Helm 3 blocks until the chart has it", func(t *testing.T) {
		t.Parallel()
		addCommand := manifestEdit{from: `preKubeadmCommands: \[echo control plane\]`, to: "$0\n    postKubeadmCommands: [date]"}
		addValidity := manifestEdit{from: "clusterConfiguration:", to: "$0\n      certificateValidityPeriodDays: 30"}
		r := patchedAfter(t, "Helm 3")

		for _, chart := range []string{v1beta1, v1beta2} {
			r.assertAdvisesCopying(t, addCommand.of(t, chart), "spec.kubeadmConfigSpec.clusterConfiguration.certificateValidityPeriodDays")
			r.assertSyncKeepsMachines(t, addCommand.of(t, addValidity.of(t, chart)))
		}

		// The command's record is still that of kubectl, but now Helm does remove it.
		withoutCommand := addValidity.of(t, v1beta2)
		r.assertAdvisesCopying(t, withoutCommand, "spec.kubeadmConfigSpec.postKubeadmCommands")
		const controlPlane = "KubeadmControlPlane/shop"
		old := r.machines(t.Context())[controlPlane]
		r.sync(t, withoutCommand)
		r.settle(t)
		assert.NotEqual(t, old, r.machines(t.Context())[controlPlane], "the control plane is replaced")
	})
}

// assertSyncKeepsMachines requires that the gate passes the manifests, and that applying them replaces no machine.
func (r *repository) assertSyncKeepsMachines(t *testing.T, manifests string) {
	t.Helper()
	machines := r.machines(t.Context())
	r.assertPassesQuietly(t, "with the field", manifests)
	r.sync(t, manifests)
	r.settle(t)
	require.Equal(t, machines, r.machines(t.Context()), "the apply keeps the field")
}

// assertAdvisesCopying requires that the gate blocks a chart, and first advises to copy a field of kubectl patch into it.
func (r *repository) assertAdvisesCopying(t *testing.T, chart, field string) {
	t.Helper()
	got := r.check(t, chart, r.live()...)
	require.Equal(t, 1, got.Code)
	require.Len(t, got.Findings, 1)
	advice := "copy " + field + " (set by hand, with kubectl-patch) from the cluster into the chart"
	assert.Regexp(t, "^"+regexp.QuoteMeta(advice), got.Findings[0].Fix.Description)
}

// testAdviceForDump follows the report's advice for a dump whose API version is not that of the manifests.
func (p *plane) testAdviceForDump(t *testing.T) {
	t.Parallel()
	manifests := readTestdata(t, "plain-v1beta1.yaml")
	r := &repository{world: p.world(t, "shop"), apply: appliers["Flux"]}
	r.sync(t, manifests)
	r.settle(t)
	edited := largerWorkers.of(t, manifests)

	dump := r.dump(t)
	notes := strings.Join(r.check(t, edited, "--base", writeFile(t, dump)).Notes, "\n")
	command := regexp.MustCompile("`kubectl (get [^`]+)`").FindStringSubmatch(notes)
	require.NotNil(t, command, notes)

	var saved unstructured.UnstructuredList
	require.NoError(t, yaml.Unmarshal(r.kubectl(t, nil, strings.Fields(command[1])...), &saved))
	var base []*unstructured.Unstructured
	for _, o := range r.inNamespace(t, manifests) {
		if !strings.HasSuffix(o.GetAPIVersion(), "v1beta1") {
			base = append(base, o)
		}
	}
	for i := range saved.Items {
		base = append(base, &saved.Items[i])
	}
	got := r.check(t, edited, "--base", writeFile(t, asJSON(t, base...)))
	assert.Equal(t, r.check(t, edited, "--base", r.file(t, manifests)).verdicts(), got.verdicts())
	assert.NotContains(t, strings.Join(got.Notes, "\n"), "kubectl get")
}

// repository is the manifests of a world, and the tool that applies them.
type repository struct {
	*world
	apply   applier
	applied string
}

// sync applies manifests. A ClusterClass is reconciled before its Cluster is written, whose webhook reads the class's status.
func (r *repository) sync(t *testing.T, text string) {
	t.Helper()
	previous, manifests := r.inNamespace(t, r.applied), r.inNamespace(t, text)
	if last := len(manifests) - 1; manifests[last].GetKind() == "Cluster" {
		r.apply(t, r.world, previous, manifests[:last])
		r.forgetReads()
		r.turn(t.Context(), r.loops[0])
		r.turn(t.Context(), r.loops[0])
		manifests = manifests[last:]
	}
	r.apply(t, r.world, previous, manifests)
	r.forgetReads()
	r.applied = text
}

// forgetReads lets the reconcilers see what was written by kubectl, or in another API version.
func (w *world) forgetReads() {
	w.memory.forget(w.namespace)
	clear(w.passes)
}

// assertSameAnswers checks each edit of the next manifests against the applied ones, the cluster and a dump of it.
func (r *repository) assertSameAnswers(t *testing.T, stage, next string) {
	t.Helper()
	r.assertPassesQuietly(t, stage, next)
	applied, dump := r.file(t, r.applied), writeFile(t, r.dump(t))
	for _, edit := range comparedEdits {
		edited := edit.of(t, next)
		want, got := r.check(t, edited, "--base", applied), r.check(t, edited, r.live()...)
		assert.Equal(t, edit.isBlocked, want.Code == 1, "%s, %s, against the manifests: %+v", stage, edit.name, want.Findings)
		assert.Equal(t, want.Code, got.Code, "%s, %s: %+v", stage, edit.name, got.Findings)
		assert.Equal(t, want.verdicts(), got.verdicts(), "%s, %s", stage, edit.name)
		if edit.isBlocked {
			assert.Equal(t, 1, r.check(t, edited, "--base", dump).Code, "%s, %s, against a dump", stage, edit.name)
		}
	}
}

func (r *repository) assertPassesQuietly(t *testing.T, stage, manifests string) {
	t.Helper()
	got := r.check(t, manifests, append(r.live(), "--fail-on", "warning")...)
	assert.Zero(t, got.Code, "%s: %+v", stage, got.Findings)
}

func (r *repository) live() []string { return append([]string{"--base", "live"}, r.connection()...) }

// gateAnswer is the exit code of the gate, with parts of its report.
type gateAnswer struct {
	Code     int
	Rollouts []rollout.Rollout
	Findings []model.Finding
	Notes    []string
}

// verdicts says for each pool that rolls how it does, and why.
func (a gateAnswer) verdicts() []string {
	var out []string
	for _, pool := range a.Rollouts {
		if pool.Rolls == rollout.No {
			continue
		}
		verdict := fmt.Sprint(pool.Kind, " ", pool.Rolls, " ", pool.How)
		for _, cause := range pool.Because {
			verdict += fmt.Sprintf("; %s: %s -> %s", cause.Path, cause.From, cause.To)
		}
		out = append(out, verdict)
	}
	slices.Sort(out)
	return out
}

func (r *repository) check(t *testing.T, manifests string, flags ...string) gateAnswer {
	t.Helper()
	args := slices.Concat([]string{"kubectl-rollout_pin", "check", "-f", r.file(t, manifests), "--require-approval", "-o", "json"}, flags)
	var stdout, stderr bytes.Buffer
	answer := gateAnswer{Code: plugin.Main(t.Context(), args, bytes.NewReader(nil), &stdout, &stderr)}
	require.NoError(t, json.Unmarshal(stdout.Bytes(), &answer), "%v: %s", args, &stderr)
	return answer
}

func (r *repository) file(t *testing.T, manifests string) string {
	t.Helper()
	return writeFile(t, asJSON(t, r.inNamespace(t, manifests)...))
}

func (r *repository) inNamespace(t *testing.T, manifests string) []*unstructured.Unstructured {
	t.Helper()
	objects := decode(t, []byte(manifests))
	for _, o := range objects {
		o.SetNamespace(r.namespace)
	}
	return objects
}

func writeFile(t *testing.T, content []byte) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "objects.json")
	require.NoError(t, os.WriteFile(file, content, 0o600))
	return file
}

// readTestdata returns the manifests of a file, after the machine templates that all files use.
func readTestdata(t *testing.T, name string) string {
	t.Helper()
	var documents []string
	for _, file := range []string{"infrastructure.yaml", name} {
		text, err := os.ReadFile(filepath.Join("testdata", file))
		require.NoError(t, err)
		documents = append(documents, string(text))
	}
	return strings.Join(documents, "---\n")
}
