package suppress

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// object reads one document.
func object(t *testing.T, file, text string) *model.Object {
	t.Helper()
	var n yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &n))
	return model.NewObject(&n, model.Origin{File: file})
}

func snapshot(objects ...*model.Object) *model.Snapshot {
	b := model.NewBuilder()
	for _, o := range objects {
		b.Add(o)
	}
	return b.Snapshot()
}

func cluster(t *testing.T, name string, annotations ...string) *model.Object {
	t.Helper()
	text := "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata:\n  name: " + name + "\n  namespace: team-a\n  labels: {env: dev}\n"
	if len(annotations) > 0 {
		text += "  annotations:\n    " + strings.Join(annotations, "\n    ") + "\n"
	}
	return object(t, name+".yaml", text+"spec: {topology: {version: v1.32.1, token: s3cret}}\n")
}

// suppressions is a case: what is accepted, and what comes of it.
type suppressions struct {
	annotations []string
	ignores     []Ignore
	baseline    []BaselineEntry
	missing     []model.NotEvaluated
	by          string
	about       []string
}

func ceiling(o *model.Object) *model.Finding {
	return &model.Finding{
		Rule: "pin/ceiling", Severity: model.Error, Object: o.Ref(), Subject: "MachineDeployment/md-0", Field: "spec.topology.version",
		Message: "too new", Position: model.Position{File: "c1.yaml", Line: 8, Column: 3},
	}
}

func TestSuppressor(t *testing.T) {
	rules := []model.Meta{{ID: "pin/ceiling"}, {ID: "pin/skew"}, {ID: "nodepool/paused"}}
	expiredEntry := Ignore{Rule: "pin/ceiling", Reason: "r", Until: "2026-09-19"}
	for name, c := range map[string]suppressions{
		"nothing":                                      {},
		"annotation":                                   {annotations: []string{"rollout-pin.dev/ignore.pin.ceiling: it is fine"}, by: "annotation"},
		"annotation without reason":                    {annotations: []string{"rollout-pin.dev/ignore.pin.ceiling: '  '"}, about: []string{"error config/suppression-without-reason pin/ceiling"}},
		"annotation of another rule":                   {annotations: []string{"rollout-pin.dev/ignore.pin.skew: why"}, about: []string{"warning config/suppression-unused pin/skew"}},
		"annotation of an unknown rule":                {annotations: []string{"rollout-pin.dev/ignore.pin.cieling: why"}, about: []string{"error config/suppression-unknown-rule pin/cieling"}},
		"annotation of a group that was not evaluated": {annotations: []string{"rollout-pin.dev/ignore.nodepool.paused: why"}},
		"annotation of a rule that was not evaluated": {
			annotations: []string{"rollout-pin.dev/ignore.pin.skew: why"}, missing: []model.NotEvaluated{{ID: "x", Rules: []string{"pin/skew"}}},
		},
		"entry by id":              {ignores: []Ignore{{Rule: "pin/ceiling", Reason: "r"}}, by: "config"},
		"entry by pattern":         {ignores: []Ignore{{Rule: "pin/*", Reason: "r"}}, by: "config"},
		"entry for everything":     {ignores: []Ignore{{Rule: "*", Reason: "r"}}, by: "config"},
		"entry by subject":         {ignores: []Ignore{{Rule: "pin/ceiling", Subject: "MachineDeployment/*", Reason: "r"}}, by: "config"},
		"entry by file":            {ignores: []Ignore{{Rule: "pin/ceiling", File: "c*.yaml", Reason: "r"}}, by: "config"},
		"entry by object":          {ignores: []Ignore{{Rule: "pin/ceiling", Object: Selector{Kind: "Cluster", Namespace: "team-*", Name: "c?"}, Reason: "r"}}, by: "config"},
		"entry by label":           {ignores: []Ignore{{Rule: "pin/ceiling", Object: Selector{Labels: map[string]string{"env": "d*"}}, Reason: "r"}}, by: "config"},
		"entry with another label": {ignores: []Ignore{{Rule: "pin/ceiling", Object: Selector{Labels: map[string]string{"env": "prod"}}, Reason: "r"}}},
		"entry on its last day":    {ignores: []Ignore{{Rule: "pin/ceiling", Reason: "r", Until: "2026-09-20"}}, by: "config"},
		"entry after its last day": {ignores: []Ignore{expiredEntry}, about: []string{"warning config/suppression-expired ignore[0]"}},
		"entry without reason":     {ignores: []Ignore{{Rule: "pin/ceiling"}}, about: []string{"error config/suppression-without-reason ignore[0]"}},
		"entry of unknown rules":   {ignores: []Ignore{{Rule: "pins/*", Reason: "r"}}, about: []string{"error config/suppression-unknown-rule ignore[0]"}},
		"entry without a rule":     {ignores: []Ignore{{Reason: "r"}}, about: []string{"error config/suppression-unknown-rule ignore[0]"}},
		"unused entry":             {ignores: []Ignore{{Rule: "pin/skew", Reason: "r"}}, about: []string{"warning config/suppression-unused ignore[0]"}},
		"unused entry of an object elsewhere": {
			ignores: []Ignore{{Rule: "pin/skew", Object: Selector{Name: "elsewhere"}, Reason: "r"}},
		},
		"unused entry that could be another command's": {ignores: []Ignore{{Rule: "*", Subject: "x", Reason: "r"}}},
		"the second of two entries":                    {ignores: []Ignore{expiredEntry, {Rule: "pin/ceiling", Reason: "r"}}, by: "config", about: []string{"warning config/suppression-expired ignore[0]"}},
		"annotation before entry": {
			annotations: []string{"rollout-pin.dev/ignore.pin.ceiling: it is fine"}, ignores: []Ignore{{Rule: "pin/*", Reason: "r"}}, by: "annotation",
		},
		"stale baseline": {baseline: []BaselineEntry{{Rule: "pin/skew", Fingerprint: "0"}}, about: []string{"info config/baseline-stale entries[0]"}},
		"baseline of another command": {
			baseline: []BaselineEntry{{Rule: "nodepool/paused", Fingerprint: "0"}},
		},
		"expired baseline": {
			baseline: []BaselineEntry{{Rule: "pin/ceiling", Fingerprint: "0", Until: "2026-09-19"}}, about: []string{"warning config/suppression-expired entries[0]"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := cluster(t, "c1", c.annotations...)
			f := ceiling(o)
			for i := range c.ignores {
				c.ignores[i].Path = "ignore[" + string(rune('0'+i)) + "]"
			}
			s := Suppressor{
				Rules: rules, Groups: []string{"pin"}, Snapshots: []*model.Snapshot{snapshot(o)}, Ignores: c.ignores, Baseline: c.baseline,
				Clock: time.Date(2026, 9, 20, 23, 0, 0, 0, time.UTC), Missing: func() []model.NotEvaluated { return c.missing },
			}
			about := s.Apply([]*model.Finding{f})
			by := ""
			if f.Suppressed != nil {
				by = f.Suppressed.By
				assert.NotEmpty(t, f.Suppressed.Reason)
			}
			assert.Equal(t, c.by, by)
			var got []string
			for _, a := range about {
				got = append(got, string(a.Severity)+" "+a.Rule+" "+a.Subject)
			}
			assert.Equal(t, c.about, got)
		})
	}
}

func TestSuppressorFollowsTheFirstSnapshot(t *testing.T) {
	accepting := cluster(t, "c1", "rollout-pin.dev/ignore.pin.ceiling: fine")
	silent := cluster(t, "c1")
	apply := func(snapshots ...*model.Snapshot) *model.Finding {
		f := ceiling(silent)
		Suppressor{Rules: []model.Meta{{ID: "pin/ceiling"}}, Snapshots: snapshots}.Apply([]*model.Finding{f})
		return f
	}
	assert.NotNil(t, apply(nil, snapshot(accepting)).Suppressed, "only the second has it")
	assert.Nil(t, apply(snapshot(silent), snapshot(accepting)).Suppressed, "the first has it without the annotation")
}

func TestSuppressorCovers(t *testing.T) {
	o := cluster(t, "c1", "rollout-pin.dev/ignore.pin.skew: why")
	s := Suppressor{Rules: []model.Meta{{ID: "pin/skew"}}, Groups: []string{"pin"}, Snapshots: []*model.Snapshot{snapshot(o)}}
	require.Len(t, s.Apply(nil), 1)
	assert.Equal(t, model.Position{File: "c1.yaml", Line: 8, Column: 38}, s.Apply(nil)[0].Position)
	s.Covers = func(*model.Object) bool { return false }
	assert.Empty(t, s.Apply(nil))
}

func TestBaselineOnly(t *testing.T) {
	o := cluster(t, "c1", "rollout-pin.dev/ignore.pin.ceiling: fine")
	f := ceiling(o)
	f.Suppressed = &model.Suppression{By: "comment", Reason: "r"}
	s := Suppressor{Snapshots: []*model.Snapshot{snapshot(o)}, Ignores: []Ignore{{Rule: "*", Reason: "r"}}, BaselineOnly: true}
	assert.Empty(t, s.Apply([]*model.Finding{f}), "nothing is said about suppressions that are switched off")
	assert.Nil(t, f.Suppressed)
	s.Baseline = s.NewBaseline([]*model.Finding{f})
	s.Apply([]*model.Finding{f})
	require.NotNil(t, f.Suppressed)
	assert.Equal(t, "baseline", f.Suppressed.By)
}

func TestBaseline(t *testing.T) {
	o := cluster(t, "c1")
	s := Suppressor{Rules: []model.Meta{{ID: "pin/ceiling"}}, Groups: []string{"pin"}, Snapshots: []*model.Snapshot{snapshot(o)}}
	s.Baseline = s.NewBaseline([]*model.Finding{ceiling(o), {Rule: "config/suppression-unused", Severity: model.Warning, Message: "m"}})
	require.Len(t, s.Baseline, 1, "what is wrong with suppressions cannot be accepted")

	moved := ceiling(o)
	moved.Line, moved.Message, moved.Severity = 99, "reworded", model.Warning
	assert.Empty(t, s.Apply([]*model.Finding{moved}))
	require.NotNil(t, moved.Suppressed, "neither line nor wording matter")

	changed := object(t, "c1.yaml", strings.ReplaceAll(`{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: c1, namespace: team-a}, spec: {topology: {version: v1.33.0}}}`, "\t", ""))
	s.Snapshots = []*model.Snapshot{snapshot(changed)}
	other := ceiling(changed)
	about := s.Apply([]*model.Finding{other})
	assert.Nil(t, other.Suppressed, "another version was not accepted")
	require.Len(t, about, 1)
	assert.Equal(t, "config/baseline-stale", about[0].Rule)
}

func TestBaselineCountsEqualFindings(t *testing.T) {
	list := func(n int) []*model.Finding {
		var out []*model.Finding
		for range n {
			out = append(out, &model.Finding{Rule: "pool/size", Severity: model.Error, Subject: "output.x", Position: model.Position{File: "main.tf"}})
		}
		return out
	}
	s := Suppressor{}
	s.Baseline = s.NewBaseline(list(2))
	require.Len(t, s.Baseline, 1)
	three := list(3)
	s.Apply(three)
	assert.NotNil(t, three[1].Suppressed)
	assert.Nil(t, three[2].Suppressed)
}

func TestBaselineKeepsReasons(t *testing.T) {
	o := cluster(t, "c1")
	s := Suppressor{Snapshots: []*model.Snapshot{snapshot(o)}}
	s.Baseline = s.NewBaseline([]*model.Finding{ceiling(o)})
	s.Baseline[0].Reason, s.Baseline[0].Until = "moves in spring", "2027-03-01"
	again := s.NewBaseline([]*model.Finding{ceiling(o)})
	assert.Equal(t, s.Baseline, again)
}

func TestBaselineHashesNoSecret(t *testing.T) {
	o := cluster(t, "c1")
	f := ceiling(o)
	f.Field = "spec.topology.token"
	assert.Equal(t, f.FingerprintWith(""), baselineFingerprint(f, o))
	for _, text := range []string{"hunter2", "12345678901234567890", "v1.2.3.4", "abc.def", "a1.2"} {
		assert.NotRegexp(t, harmlessValue, text)
	}
	for _, text := range []string{"v1.32.1", "1.30", "v1.31.4+rke2r1", "3", "false", "v1.33.0-rc.0"} {
		assert.Regexp(t, harmlessValue, text)
	}
}

func TestNextExpiry(t *testing.T) {
	s := Suppressor{
		Clock:    time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC),
		Ignores:  []Ignore{{}, {Until: "2026-09-19"}, {Until: "2026-09-20"}, {Until: "2026-12-31"}},
		Baseline: []BaselineEntry{{}, {Until: "2026-10-05"}},
	}
	for _, until := range []string{"2026-09-20", "2026-10-05", "2026-12-31"} {
		s.Clock = s.NextExpiry()
		assert.True(t, expired(until, s.Clock), until)
		assert.False(t, expired(until, s.Clock.Add(-time.Nanosecond)), until)
	}
	assert.Zero(t, s.NextExpiry())
	s.Baseline = []BaselineEntry{{Until: "2027-2-1"}}
	assert.Equal(t, s.Clock.AddDate(0, 0, 1), s.NextExpiry(), "no date")
}
