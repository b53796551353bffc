package explain

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// recordedHistory is a history with the objects to which it refers.
type recordedHistory struct {
	history
	recording recording
}

func readHistories(t *testing.T) map[string]recordedHistory {
	t.Helper()
	byName := map[string]recordedHistory{}
	for file, prefix := range map[string]string{"in-place": "", "dual-hash": "", "released": "released-", "released-edits": "released-"} {
		r := readRecording(t, "testdata/hypershift/histories/"+file+".json.gz")
		for _, h := range r.Histories {
			h.Name = prefix + h.Name
			byName[h.Name] = recordedHistory{history: h, recording: r}
		}
	}
	return byName
}

// eachHistory runs a subtest for every history, or for a sample of them.
func eachHistory(t *testing.T, test func(*testing.T, recordedHistory)) {
	t.Helper()
	histories := readHistories(t)
	for _, name := range sweep.Sample(t, slices.Sorted(maps.Keys(histories)), func(name string) string { return name }) {
		t.Run(name, func(t *testing.T) { test(t, histories[name]) })
	}
}

// explain returns the report of a step. A later --now among the flags replaces the step's own time.
func (h recordedHistory) explain(t *testing.T, s step, flags ...string) string {
	t.Helper()
	got := program.Run(t, append([]string{"explain", "np/" + h.Pool, "-f", h.recording.dump(t, s.Objects), "--now", s.Now}, flags...)...)
	require.NotEqual(t, program.ExitFailed, got.Code, got.Stderr)
	return got.Stdout
}

func (h recordedHistory) workloadFlag(t *testing.T, s step) string {
	t.Helper()
	return "--workload=shop=" + h.recording.dump(t, s.Hosted)
}

// poolReport is what these tests read of the JSON about a pool.
type poolReport struct {
	Health, State, EffectiveHash string
	Candidates                   []string
	Findings                     []struct{ Rule, Severity string }
	Secrets                      []struct{ Name, Verdict string }
}

func (h recordedHistory) report(t *testing.T, s step) poolReport {
	t.Helper()
	var doc struct{ Overview, Items []poolReport }
	require.NoError(t, json.Unmarshal([]byte(h.explain(t, s, "-o", "json")), &doc))
	require.Len(t, doc.Items, 1)

	report := doc.Items[0]
	report.Health = doc.Overview[0].Health
	return report
}

func TestHealthyHistoriesRaiseNoAlarm(t *testing.T) {
	failing := []string{
		"failure", "failure-same-haproxy", "revert-after-failure", // A node fails before any revert.
		"released-drift-in-flight", "released-migration-in-config", // A new machine has no instance for 20 minutes.
		"released-migration-while-paused", "released-token-deleted-in-drift", // A Secret that machines need is gone.
	}
	// These are the only warnings and errors, with the numbers of their steps.
	rightWarnings := map[string][]string{
		// The pool is in CompletedDrift, so the token that new machines boot with is not renewed.
		"dual-migration-in-config":   {"7 nodepool/rotation-hazard"},
		"dual-revert":                {"14 nodepool/rotation-hazard", "15 nodepool/rotation-hazard"},
		"released-revert-with-drift": {"7 nodepool/rotation-hazard", "8 nodepool/rotation-hazard"},
		// A new machine template replaces the nodes, and the postponed change stays behind.
		"released-new-pool-and-drift": {"9 nodepool/template-rolls-old-payload", "10 nodepool/template-rolls-old-payload"},
		// No object shows the downgrade between its rollout and the next edit.
		"released-downgrade": {
			"2 nodepool/downgrade-leftovers", "3 nodepool/downgrade-leftovers", "6 nodepool/downgrade-leftovers",
			"7 nodepool/downgrade-leftovers", "8 nodepool/downgrade-leftovers", "9 nodepool/downgrade-leftovers",
		},
	}

	eachHistory(t, func(t *testing.T, h recordedHistory) {
		if slices.Contains(failing, h.Name) {
			t.Skip("the history is not healthy")
		}

		var warnings []string
		for i, s := range h.Steps {
			report := h.report(t, s)
			assert.NotContains(t, []string{"Stuck", "Degraded"}, report.Health, "step %d: %s", i, s.Name)
			for _, f := range report.Findings {
				if f.Severity != "info" {
					warnings = append(warnings, fmt.Sprint(i, " ", f.Rule))
				}
			}
		}
		assert.Equal(t, rightWarnings[h.Name], warnings)
	})
}

func TestSecretStateOfRecordedHistories(t *testing.T) {
	eachHistory(t, func(t *testing.T, h recordedHistory) {
		for i, s := range h.Steps {
			if s.Chosen.State == "" || s.Hidden {
				continue
			}

			report := h.report(t, s)
			assert.Contains(t, report.Candidates, s.Chosen.State, "step %d", i)
			assert.Contains(t, []string{"", s.Chosen.Effective}, report.EffectiveHash, "step %d", i)
			if s.Chosen.State == "CompletedDrift" {
				assert.Equal(t, "CompletedDrift", report.State, "step %d", i)
			}
		}
	})
}

// With the Nodes, the table must be exact. Without them, it may repeat HyperShift's late record of a node that
// is in the middle of its update.
func TestMachinesOfRecordedUpdatesInPlace(t *testing.T) {
	eachHistory(t, func(t *testing.T, h recordedHistory) {
		for i, s := range h.Steps {
			if s.Target == "" || len(s.Hosted) == 0 || s.Unseen || s.Hidden {
				continue
			}

			plain, withNodes := h.explain(t, s, "-o", "wide"), h.explain(t, s, "-o", "wide", h.workloadFlag(t, s))
			for name, node := range s.Nodes {
				where := fmt.Sprintf("step %d: %s", i, name)
				isDone := node.Payload == s.Target
				row := regexp.MustCompile(`(?m)^ +` + node.Machine + ` +` + name + ` +(\S+) +(yes|no|\?) `)
				if cells := row.FindStringSubmatch(plain); cells != nil && node.Phase == "idle" && strings.HasPrefix(cells[1], "4.") {
					assert.Equal(t, node.Release, cells[1], where)
					assert.True(t, isDone || cells[2] != "yes", where)
				}
				if cells := row.FindStringSubmatch(withNodes); cells != nil {
					assert.True(t, cells[1] == node.Release || !strings.HasPrefix(cells[1], "4."), "%s runs %s: %s", where, node.Release, cells[0])
					assert.True(t, isDone || cells[2] != "yes", where)
				}
			}
		}
	})
}

func TestReportsOfRecordedSteps(t *testing.T) {
	histories := readHistories(t)
	for name, test := range map[string]struct {
		history    string
		step       int
		withNodes  bool
		later      time.Duration
		want, lack string
	}{
		"no machine has the new release at the start": {history: "release", step: 2, want: `host-1 +4.22.3 +no`, lack: `4.22.8 +(yes|no)`},
		"the count survives a failure":                {history: "failure-same-haproxy", step: 9, want: `1 up to date, 3 outdated`},
		"the Nodes give the count during a failure":   {history: "failure", step: 9, withNodes: true, want: `1 up to date`},
		"the Nodes show a change of configuration":    {history: "config", step: 8, withNodes: true, want: `host-2 +4.22.3 +no +updating`},
		"an ordinary drain is no obstacle":            {history: "release", step: 3, withNodes: true, want: `host-1 +4.22.3 +no +draining`, lack: `Budget`},
		"a pending drain is named at once":            {history: "refused-drain", step: 8, withNodes: true, want: `(?s)Progressing.*Node host-2: its update waits for the drain`},
		"a slow update asks for the Nodes":            {history: "refused-drain", step: 8, later: 40 * time.Minute, want: `add --workload`},
		"a recent step does not":                      {history: "refused-drain", step: 8, want: `you can wait`, lack: `--workload`},
		"a revert leaves mixed releases":              {history: "revert", step: 17, want: `(?s)Healthy.*release 4.22.8, on at least 2 nodes`},
		"the Nodes show whom the update has reached":  {history: "revert", step: 17, withNodes: true, want: `reached \(host-1, host-2, host-3\)`, lack: `at least`},
		"a failure before a revert is only a note":    {history: "revert-after-failure", step: 14, want: `(?s)Healthy.*host-2 .* may still be cordoned`, lack: `retries`},
		"the Node still fails after the revert":       {history: "revert-after-failure", step: 11, withNodes: true, want: `Node host-2 still reports`},
		"the Node has recovered after the revert":     {history: "revert-after-failure", step: 14, withNodes: true, want: `Healthy`, lack: `failed`},
		"a scale-up does not date the release":        {history: "scale-up", step: 10, want: `4.22.8 \(by kubectl-client-side-apply\)`},
		"the edit of the release does":                {history: "scale-up", step: 7, want: `4.22.8 \(by kubectl-client-side-apply 2026-09-20T09:20`},
		"CompletedDrift is named with its risk":       {history: "dual-revert", step: 14, want: `(?s)\(CompletedDrift\).*within 11 hours.*the state is ManagementDrift`},
		"an ordinary rollout leads with its Secrets, and asks for nothing": {
			history: "dual-drift-in-flight", step: 7,
			want: `kept for payload .*\(NewRollout or ContinuedRollout\)\s+The operator keeps and renews`, lack: `possibly|To be sure|skipped checks|undetermined`,
		},
		"a pool that was paused during the upgrade may lose an edit": {
			history: "released-migration-while-paused", step: 6,
			want: `takes\s+its\s+present\s+configuration\s+as\s+rolled\s+out`, lack: `Steady`,
		},
		"a rollout after a downgrade is that of the older operator": {
			history: "released-downgrade", step: 2,
			want: `(?s)\(Rolling\).*nodepool/downgrade-leftovers`, lack: `NewRollout`,
		},
		"the lost edit may be behind the drift": {
			history: "released-migration-while-paused", step: 8,
			want: `(?s)\(ManagementDrift\).*If\s+an\s+edit\s+waited`, lack: `only HyperShift itself`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := histories[test.history]
			s := h.Steps[test.step]
			flags := []string{"--now", s.time(t).Add(test.later).Format(time.RFC3339)}
			if test.withNodes {
				flags = append(flags, h.workloadFlag(t, s))
			}

			page := h.explain(t, s, flags...)
			assert.Regexp(t, test.want, page)
			if test.lack != "" {
				assert.NotRegexp(t, test.lack, page)
			}
		})
	}
}

// The operator copies the Machines' conditions to the NodePool a moment after they change.
func TestMachinesOutrankTheNodePoolAfterAReboot(t *testing.T) {
	h := readHistories(t)["release"]
	rebooting, rebooted := h.Steps[5], h.Steps[6]
	isPool := func(i int) bool { return kindOf(t, h.recording.Objects[i]) == "NodePool" }

	lagging := rebooted
	lagging.Objects = append(slices.DeleteFunc(slices.Clone(rebooted.Objects), isPool), rebooting.Objects[slices.IndexFunc(rebooting.Objects, isPool)])
	assert.NotContains(t, h.explain(t, lagging), "no healthy Node")
}

func TestOldMachinesAreOutdatedBeforeTheCounterSaysSo(t *testing.T) {
	h := readHistories(t)["dual-drift-in-flight"]
	s := h.Steps[4]
	stale := strings.ReplaceAll(fixture.Read(t, h.recording.dump(t, s.Objects)), `"upToDateReplicas":1`, `"upToDateReplicas":2`)

	got := program.RunWithInput(t, stale, "explain", "np/workers", "-f", "-", "--now", s.Now)
	assert.Contains(t, got.Stdout, "1 up to date, 2 outdated")
}

func kindOf(t *testing.T, object json.RawMessage) string {
	t.Helper()
	var o struct{ Kind string }
	require.NoError(t, json.Unmarshal(object, &o))
	return o.Kind
}

func TestCompletedDriftNeedsAllItsSigns(t *testing.T) {
	h := readHistories(t)["dual-revert"]
	s := h.Steps[14]
	dump := fixture.Read(t, h.recording.dump(t, s.Objects))

	for name, edit := range map[string]func(string) string{
		"the completed token is missing": replacing("token-workers-21599fb1", "other"),
		"the pool is paused":             replacing(`"clusterName":"shop",`, `"clusterName":"shop","pausedUntil":"true",`),
		"the conditions are outdated":    func(text string) string { return observedGeneration.ReplaceAllString(text, `"observedGeneration":1`) },
	} {
		t.Run(name, func(t *testing.T) {
			got := program.RunWithInput(t, edit(dump), "explain", "np/workers", "-f", "-", "--now", s.Now, "-o", "jsonpath={.items[0].state}")
			assert.Equal(t, "Undetermined", strings.TrimSpace(got.Stdout), got.Stderr)
		})
	}
}

var observedGeneration = regexp.MustCompile(`"observedGeneration":\d+`)

func (s step) time(t *testing.T) time.Time {
	t.Helper()
	now, err := time.Parse(time.RFC3339, s.Now)
	require.NoError(t, err)
	return now
}

func TestCheckWarnsOfARevertInPlace(t *testing.T) {
	const warning = "HyperShift does not restore any node"
	check := func(t *testing.T, h recordedHistory, base step, manifests string) program.Result {
		t.Helper()
		return program.Run(t, "check", "-f", manifests, "--base", h.recording.dump(t, base.Objects), "--now", base.Now, "--no-rollout")
	}

	histories := readHistories(t)
	for name, test := range map[string]struct {
		history     string
		step        int
		wantWarning bool
	}{
		"the release is reverted":        {history: "revert", step: 12, wantWarning: true},
		"after a node has failed":        {history: "revert-after-failure", step: 9, wantWarning: true},
		"the pool is at rest":            {history: "revert", step: 17},
		"the pool replaces its machines": {history: "dual-revert", step: 5},
	} {
		t.Run(name, func(t *testing.T) {
			h := histories[test.history]
			s := h.Steps[test.step]
			got := check(t, h, s, h.recording.manifests(t, s.Edit.Manifests))
			assert.Equal(t, program.ExitFindings, got.Code, "the change needs an approval")
			assert.Equal(t, test.wantWarning, strings.Contains(got.Stdout, warning), got.Stdout)
		})
	}

	// Both histories add an entry to spec.config, but only in the second was a new HAProxy image pending then.
	for name, wantWarning := range map[string]bool{"config": true, "dual-in-place": false} {
		t.Run("the configuration is reverted in "+name, func(t *testing.T) {
			h := histories[name]
			got := check(t, h, h.Steps[8], write(t, []string{h.manifestOfPool(t, h.Steps[0])}))
			assert.Equal(t, program.ExitFindings, got.Code, got.Stdout+got.Stderr)
			assert.Equal(t, wantWarning, strings.Contains(got.Stdout, warning), got.Stdout)
		})
	}
}

// manifestOfPool returns the NodePool of a step as a user would write it.
func (h recordedHistory) manifestOfPool(t *testing.T, s step) string {
	t.Helper()
	for _, i := range s.Objects {
		var o struct {
			Kind string
			Spec json.RawMessage
		}
		require.NoError(t, json.Unmarshal(h.recording.Objects[i], &o))
		if o.Kind == "NodePool" {
			return fmt.Sprintf(`{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: %s, namespace: clusters}, spec: %s}`, h.Pool, o.Spec)
		}
	}
	require.Fail(t, "the step has no NodePool")
	return ""
}
