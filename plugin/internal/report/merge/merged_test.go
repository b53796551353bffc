package merge

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestMerge(t *testing.T) {
	var encoded bytes.Buffer
	require.NoError(t, document.EncodeJSON(&encoded, reporttest.Full(), ""))
	asJSON := encoded.Bytes()
	asYAML, err := yaml.JSONToYAML(asJSON)
	require.NoError(t, err)
	once, twice := &Merged{}, &Merged{}
	require.NoError(t, once.Merge(asJSON, "a.json"))
	require.NoError(t, twice.Merge(asJSON, "a.json"))
	require.NoError(t, twice.Merge(asYAML, "b.yaml"))
	once.Seal()
	twice.Seal()
	want := reporttest.Full()
	assert.Equal(t, want.Summary, once.Summary)
	assert.Len(t, once.Findings(), len(want.Findings()))
	assert.Equal(t, once.Result, twice.Result, "what is equal in every field is one finding")
	assert.Equal(t, 6, twice.Summary.Objects)
}

func TestMergeKeepsEqualNamesOfDifferentClusters(t *testing.T) {
	report := func(message string) []byte {
		return []byte(`{apiVersion: rollout-pin.dev/v1alpha1, kind: ExplainReport, items: [{nodePool: {namespace: a, name: p},
			findings: [{rule: nodepool/paused, severity: warning, message: ` + message + `, object: {kind: NodePool, name: p}}],
			notEvaluated: [{id: secrets, because: x}]}]}`)
	}
	m := &Merged{}
	require.NoError(t, m.Merge(report("in the east"), "east"))
	require.NoError(t, m.Merge(report("in the west"), "west"))
	m.Seal()
	assert.Equal(t, 2, m.Summary.Warnings)
	require.Len(t, m.Result.NotEvaluated, 1)
	assert.Equal(t, "p", m.Result.NotEvaluated[0].Object.Name)
}

func TestMergeRefusesWhatIsNoReport(t *testing.T) {
	for _, text := range []string{"", "{", "[]", "kind: Report", "apiVersion: v1\nkind: Report", "apiVersion: rollout-pin.dev/v1alpha1\nkind: Baseline"} {
		assert.ErrorContains(t, (&Merged{}).Merge([]byte(text), "f.json"), "f.json: ", text)
	}
}

func TestMergeKeepsAnswersAboutSecrets(t *testing.T) {
	report := func(deletable string) []byte {
		return []byte(`{"apiVersion": "rollout-pin.dev/v1alpha1", "kind": "ExplainReport", "secrets": [
			{"namespace": "a", "name": "token-1", "deletable": "` + deletable + `", "reason": "the answer is ` + deletable + `"}]}`)
	}
	m := &Merged{}
	require.NoError(t, m.Merge(report("yes"), "east"))
	require.NoError(t, m.Merge(report("no"), "west"))
	require.NoError(t, m.Merge(report("no"), "copy"))
	m.Seal()

	assert.Contains(t, m.Text(display.Style{}), "answer is yes")
	assert.Contains(t, m.Text(display.Style{}), "answer is no")

	encoded, err := m.MarshalJSON()
	require.NoError(t, err)
	again := &Merged{}
	require.NoError(t, again.Merge(encoded, "merged"))
	assert.Len(t, m.secrets, 2)
	assert.Equal(t, m.secrets, again.secrets)
}

func TestMergeReadsEveryEscapeOfJSON(t *testing.T) {
	m := &Merged{}
	require.NoError(t, m.Merge([]byte(`{"apiVersion": "rollout-pin.dev\/v1alpha1", "kind": "Report",
		"findings": [{"rule": "nodepool/paused", "severity": "warning", "message": "\ud83d\ude00"}]}`), "a.json"))
	require.Len(t, m.Result.Findings, 1)
	assert.Equal(t, "😀", m.Result.Findings[0].Message)
}

func TestMergeKeepsThePlansOfTheReportsThatHaveOne(t *testing.T) {
	var withPlan bytes.Buffer
	require.NoError(t, document.EncodeJSON(&withPlan, reporttest.Blocked(), ""))
	m := &Merged{}
	require.NoError(t, m.Merge([]byte(`{apiVersion: rollout-pin.dev/v1alpha1, kind: Report, command: check, rollouts: []}`), "old.yaml"))
	require.NoError(t, m.Merge(withPlan.Bytes(), "a.json"))
	require.NoError(t, m.Merge(withPlan.Bytes(), "again.json"))
	m.Seal()

	assert.Len(t, m.Plan, len(reporttest.Blocked().Plan))
	assert.Contains(t, m.Text(display.Style{}), "prod/shop: jobs: running machines: deleted\n")
}
