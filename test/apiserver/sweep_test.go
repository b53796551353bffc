package apiserver

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var binary = flag.String("binary", "", "build of the plugin that TestAdmissionSweep runs instead of this code, such as an earlier release")

// TestAdmissionSweep sets, changes and removes each field of valid objects, and moves them to the other API
// version. `check` must refuse nothing that the API server and Cluster API's webhooks accept, and may miss
// only the refusals of knownMisses.
func TestAdmissionSweep(t *testing.T) {
	crds := upstreamCRDs(t)
	valid := validObjects(t)
	trials := askServer(t, crds, valid)

	for _, mode := range []schemaSource{builtInSchemas, givenCRDs} {
		t.Run(string(mode), func(t *testing.T) {
			var flags []string
			if mode == givenCRDs {
				flags = []string{"--crds", write(t, documents(t, crds))}
			}
			var answers []answer
			for batch := range slices.Chunk(trials, 2000) {
				answers = append(answers, checkTogether(t, batch, valid["ClusterClass"], flags)...)
			}
			compareAnswers(t, mode, trials, answers)
		})
	}
}

// schemaSource says where `check` gets its schemas.
type schemaSource string

const (
	builtInSchemas schemaSource = "without CRDs"
	givenCRDs      schemaSource = "with CRDs"
)

// validObjects returns a manifest for each kind of Cluster API, by its name. HyperShift's kinds have one for
// each platform, by names such as "NodePool aws".
func validObjects(t *testing.T) map[string]*unstructured.Unstructured {
	t.Helper()
	text, err := os.ReadFile("testdata/sweep.yaml")
	require.NoError(t, err)
	all := string(text)
	for platform := range platforms {
		all += "---\n" + hosted(platform)
	}

	out := map[string]*unstructured.Unstructured{}
	for document := range strings.SplitSeq(all, "---\n") {
		o := new(unstructured.Unstructured)
		require.NoError(t, yaml.Unmarshal([]byte(document), o))
		o.SetNamespace("default")
		if strings.HasPrefix(o.GetAPIVersion(), "hypershift") {
			out[o.GetKind()+" "+o.GetName()] = o
		} else {
			out[o.GetKind()] = o
		}
	}
	return out
}

// sampledFields keeps a sample within two CPU minutes, which the usual eighth of the fields exceeds.
const sampledFields = 160

// askServer returns the trials of the fields in the sample.
func askServer(t *testing.T, crds []*definition, valid map[string]*unstructured.Unstructured) []trial {
	t.Helper()
	c := startWithWebhooks(t, crds)
	storeReconciledClass(t, c, valid["ClusterClass"])
	for _, o := range valid {
		if o.GetKind() != "ClusterClass" {
			require.NoError(t, c.Create(t.Context(), o.DeepCopy()))
		}
	}

	var fields []fieldSweep
	for _, d := range crds {
		if len(d.Spec.Versions) == 1 {
			fields = append(fields, hyperShiftFields(d, valid)...)
		} else {
			fields = append(fields, clusterAPIFields(t, c, d, valid[d.Spec.Names.Kind])...)
		}
	}
	if fields = sweep.Sample(t, fields, fieldSweep.String); !sweep.IsWhole() {
		fields = fields[:sampledFields]
	}

	// The Cluster webhook waits two seconds for a missing class, so several fields run at a time.
	var group errgroup.Group
	group.SetLimit(4)
	trials := make([][]trial, len(fields))
	for i, f := range fields {
		group.Go(func() (err error) {
			trials[i], err = f.run(t.Context(), c, fmt.Sprint("field-", i))
			return err
		})
	}
	require.NoError(t, group.Wait())
	t.Logf("%d fields", len(fields))
	return slices.Concat(trials...)
}

// storeReconciledClass also writes the status, without which the Cluster webhook ignores the class.
func storeReconciledClass(t *testing.T, c client.Client, class *unstructured.Unstructured) {
	t.Helper()
	const status = `{"status": {"observedGeneration": 1,
		"conditions": [{"type": "VariablesReady", "status": "True", "reason": "VariablesReady", "message": "", "lastTransitionTime": "2020-01-01T00:00:00Z"}],
		"variables": [{"name": "one", "definitions": [{"from": "inline", "required": false, "schema": {"openAPIV3Schema": {"type": "string"}}}]}]}}`
	require.NoError(t, c.Create(t.Context(), class.DeepCopy()))
	require.NoError(t, c.Status().Patch(t.Context(), class.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(status))))
}

// clusterAPIFields returns the fields of both versions of a kind. It converts the stored object to v1beta1,
// and stores that manifest too.
func clusterAPIFields(t *testing.T, c client.Client, d *definition, v1beta2 *unstructured.Unstructured) []fieldSweep {
	t.Helper()
	v1beta1, err := manifestIn(t.Context(), c, v1beta2, d.Spec.Group+"/v1beta1")
	require.NoError(t, err)
	v1beta1.SetName("v1beta1")
	require.NoError(t, c.Create(t.Context(), v1beta1.DeepCopy()))

	var out []fieldSweep
	for _, v := range d.Spec.Versions {
		own, other := v1beta1, v1beta2
		if v.Name == "v1beta2" {
			own, other = v1beta2, v1beta1
		}
		for _, f := range specFields(v.Schema.OpenAPIV3Schema) {
			if !isRepetition(d.Spec.Names.Kind, f.String()) {
				out = append(out, fieldSweep{field: f, valid: own, otherAPIVersion: other.GetAPIVersion()})
			}
		}
	}
	return out
}

// isRepetition reports whether the sweep edits the same Go field elsewhere. The bootstrap configuration is in
// four kinds, of which it covers one with a mutating webhook and one without.
func isRepetition(kind, path string) bool {
	switch kind {
	case "KubeadmConfig":
		return strings.Count(path, ".") > 1
	case "KubeadmControlPlaneTemplate":
		return strings.Contains(path, ".kubeadmConfigSpec.")
	}
	return strings.Contains(path, ".extraEnvs[") && !strings.Contains(path, ".apiServer.")
}

// hyperShiftFields edits the fields of a platform in an object of that platform, and the others on AWS.
func hyperShiftFields(d *definition, valid map[string]*unstructured.Unstructured) []fieldSweep {
	var out []fieldSweep
	for _, f := range specFields(d.Spec.Versions[0].Schema.OpenAPIV3Schema) {
		o := valid[d.Spec.Names.Kind+" aws"]
		if len(f.steps) > 2 && f.steps[1] == "platform" && valid[d.Spec.Names.Kind+" "+f.steps[2]] != nil {
			o = valid[d.Spec.Names.Kind+" "+f.steps[2]]
		}
		out = append(out, fieldSweep{field: f, valid: o})
	}
	return out
}

func specFields(root *props) []schemaField {
	return schemaField{}.child("spec", root.Properties["spec"]).descendants()
}

// answer has the errors that `check` reports for the object of a trial.
type answer []finding

type finding struct {
	Rule, Severity, Message string
	Object                  struct{ Name string }
}

// checkTogether runs `check` once for many trials, whose objects get different names.
func checkTogether(t *testing.T, trials []trial, class *unstructured.Unstructured, flags []string) []answer {
	t.Helper()
	base, head := []*unstructured.Unstructured{class}, []*unstructured.Unstructured{class}
	indexes := map[string]int{}
	for i, tr := range trials {
		name := fmt.Sprint("edit-", i)
		indexes[name] = i
		head = append(head, renamed(tr.New, name))
		if tr.Old != nil {
			base = append(base, renamed(tr.Old, name))
		}
	}

	var report struct{ Findings []finding }
	output := checkOutput(t, append([]string{"-f", write(t, documents(t, head)), "--base", write(t, documents(t, base))}, flags...))
	require.NoError(t, json.NewDecoder(strings.NewReader(output)).Decode(&report), "%.2000s", output)
	require.NotEmpty(t, report.Findings, "%.2000s", output)

	answers := make([]answer, len(trials))
	for _, f := range report.Findings {
		if i, isTrial := indexes[f.Object.Name]; isTrial && f.Severity == "error" {
			answers[i] = append(answers[i], f)
		}
	}
	return answers
}

func checkOutput(t *testing.T, args []string) string {
	t.Helper()
	if *binary == "" {
		return check(t, args...).text
	}
	output, _ := exec.CommandContext(t.Context(), *binary, append([]string{"check", "-o", "json"}, args...)...).Output() // Errors give exit code 1.
	return string(output)
}

func renamed(o *unstructured.Unstructured, name string) *unstructured.Unstructured {
	o = o.DeepCopy()
	o.SetName(name)
	return o
}

func documents[T any](t *testing.T, objects []T) string {
	t.Helper()
	var out bytes.Buffer
	for _, o := range objects {
		out.WriteString("---\n")
		require.NoError(t, json.NewEncoder(&out).Encode(o))
	}
	return out.String()
}

// refuses reports whether an error says that the API server refuses an object of the kind.
func (a answer) refuses(kind string) bool {
	rules := []string{"admission/refused", "pin/nodepool-immutable"}
	if kind == "MachinePool" { // On a Cluster or a class, these are about the MachinePools that it generates.
		rules = append(rules, "machinepool/failure-domains", "machinepool/provider-id", "machinepool/taints")
	}
	return slices.ContainsFunc(a, func(f finding) bool { return slices.Contains(rules, f.Rule) })
}

// moreSpecificRules explain an invalid field in their own words, and may take the place of admission/refused.
var moreSpecificRules = regexp.MustCompile(`^(topology/|machinepool/(failure-domains|taints)$|config/ambiguous-scalar$|pin/nodepool-(invalid-config|release-refused)$)`)

func (a answer) hasMoreSpecificError() bool {
	return slices.ContainsFunc(a, func(f finding) bool { return moreSpecificRules.MatchString(f.Rule) })
}

// newerHyperShiftRules matches the refusals that crd.HyperShiftRevision has, and the CRDs of the Go module lack.
var newerHyperShiftRules = regexp.MustCompile(`^spec\S*\.(clusterID|infraID|generateID|secretEncryption|ovnKubernetesConfig): cannot be removed` +
	`|^spec\S*\.(allocateNodeCIDRs|restoreSnapshotURL|ovnKubernetesConfig\S*): (is immutable|cannot be removed)` +
	`|: (restoreSnapshotURL|kms) cannot be added or removed`)

func (a answer) followsNewerHyperShift(tr trial) bool {
	return tr.New.GetKind() == "HostedCluster" && slices.ContainsFunc(a, func(f finding) bool { return newerHyperShiftRules.MatchString(f.Message) })
}

func compareAnswers(t *testing.T, mode schemaSource, trials []trial, answers []answer) {
	t.Helper()
	counts := map[string]int{}
	for i, tr := range trials {
		switch ours := answers[i]; {
		case tr.Refusal == "" && mode == builtInSchemas && ours.followsNewerHyperShift(tr):
			counts["refused only by a newer HyperShift"]++
		case tr.Refusal == "" && ours.refuses(tr.New.GetKind()):
			counts["false refusals"]++
			t.Errorf("false refusal: %s: %.300s", tr, fmt.Sprint(ours))
		case tr.Refusal == "":
			counts["accepted by both"]++
		case ours.refuses(tr.New.GetKind()) || ours.hasMoreSpecificError():
			counts["refused by both"]++
		default:
			kind, isKnown := knownMiss(mode, tr)
			counts["missed: "+kind]++
			if !isKnown {
				t.Errorf("missed refusal: %s: %.300s", tr, tr.Refusal)
			}
		}
	}
	for _, outcome := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%5d of %d edits: %s", counts[outcome], len(trials), outcome)
	}
	assert.Greater(t, min(counts["accepted by both"], counts["refused by both"]), len(trials)/5, "both answers must be common")
}
