package explainrun

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// dump is the input of a run of explain.
type dump struct {
	name     string
	snapshot *model.Snapshot
	params   nodepool.Parameters
}

func (d dump) at(now time.Time) []poolRecord {
	req := (&Request{Parameters: d.params, Now: now}).withDefaults()
	return explainPools(req, selectPools(req, query{}, d.snapshot)).records()
}

// dumpOfRun is false for a run of another command, without files, or with input that is refused.
func dumpOfRun(t *testing.T, dir string, args []string) (d dump, ok bool) {
	t.Helper()
	d = dump{name: filepath.Base(dir), params: nodepool.Parameters{Payloads: slices.Contains(args, "--payloads")}}
	files := source.Options{Recursive: true, Tolerant: true, Kinds: isRelevantKind, Namespace: "default"}
	for i := 1; i < len(args); i++ {
		switch value := args[i]; args[i-1] {
		case "-f":
			files.Filenames = append(files.Filenames, filepath.Join(dir, value))
		case "--now":
			d.params.Now, _ = time.Parse(time.RFC3339, value)
		case "--assume":
			if a, err := nodepool.ParseAssumption(value); err == nil {
				d.params.Assume = append(d.params.Assume, a)
			}
		}
	}
	if !slices.Contains(args, "explain") || len(files.Filenames) == 0 || d.params.Now.IsZero() {
		return d, false
	}
	var err error
	d.snapshot, err = source.Load(t.Context(), files)
	return d, err == nil
}

// caseDumps has the first run of explain of each case.
func caseDumps(t *testing.T) (out []dump) {
	t.Helper()
	paths, err := filepath.Glob("../../../testdata/cases/*/*/case.json")
	require.NoError(t, err)
	for _, path := range sweep.Sample(t, paths, filepath.ToSlash) {
		var c struct{ Runs []struct{ Args []string } }
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(text, &c), path)
		for _, run := range c.Runs {
			if d, ok := dumpOfRun(t, filepath.Dir(path), run.Args); ok {
				out = append(out, d)
				break
			}
		}
	}
	require.Greater(t, len(out), sweep.Size(250))
	return out
}

func textDump(t *testing.T, name, args, text string) dump {
	t.Helper()
	dir, words := t.TempDir(), strings.Fields(args)
	require.NoError(t, os.WriteFile(filepath.Join(dir, words[2]), []byte(text), 0o600))
	d, ok := dumpOfRun(t, dir, words)
	require.True(t, ok, name)
	d.name = name
	return d
}

// exampleDumps has the failing example of each rule, so that a new one is tested without a case.
func exampleDumps(t *testing.T) (out []dump) {
	t.Helper()
	for _, rule := range catalog.Rules() {
		file, text, _ := strings.Cut(strings.TrimPrefix(rule.Fails.Files, "-- "), " --\n")
		if strings.HasPrefix(rule.Fails.Args, "explain -f "+file+" ") {
			out = append(out, textDump(t, rule.ID, rule.Fails.Args, text))
		}
	}
	require.Greater(t, len(out), 30)
	return out
}

const scheduledPool = `
apiVersion: %[1]s
kind: %[2]s
metadata: {name: pool, resourceVersion: "1", generation: 1}
spec: {clusterName: shop, replicas: 1, version: v1.33.1, template: {spec: {version: v1.33.1}}, %[3]s}
status: {observedGeneration: 1, replicas: 1, upToDateReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: %[4]s
metadata: {name: part, creationTimestamp: "2026-03-01T08:00:00Z", ownerReferences: [{kind: %[2]s, name: pool}]}
spec: {clusterName: shop, replicas: 1, version: v1.33.1, template: {spec: {version: v1.33.1}}}
status: {replicas: 1, certificatesExpiryDate: "2027-03-01T08:00:00Z"}`

// scheduledDumps have the dates that only the logic of Cluster API and its providers compares.
func scheduledDumps(t *testing.T) (out []dump) {
	t.Helper()
	const core, plane, date = "cluster.x-k8s.io/", "controlplane.cluster.x-k8s.io/", `"2026-10-01T00:00:00Z"`
	for _, fields := range [][]any{
		{core + "v1beta2", "MachineDeployment", "rollout: {after: " + date + "}", "MachineSet"},
		{core + "v1beta1", "MachineDeployment", "rolloutAfter: " + date, "MachineSet"},
		{plane + "v1beta2", "KubeadmControlPlane", "rollout: {after: " + date + "}", "Machine"},
		{plane + "v1beta2", "KubeadmControlPlane", "rollout: {before: {certificatesExpiryDays: 21}}", "Machine"},
		{plane + "v1beta1", "KubeadmControlPlane", "rolloutBefore: {certificatesExpiryDays: 21}", "Machine"},
		{plane + "v1beta2", "KThreesControlPlane", "rolloutAfter: " + date, "Machine"},
		{plane + "v1beta1", "KThreesControlPlane", "upgradeAfter: " + date, "Machine"},
	} {
		d := textDump(t, fmt.Sprint(fields), "explain -f pool.yaml --now 2026-09-20T10:30:00Z", fmt.Sprintf(scheduledPool, fields...))
		before, after := d.at(d.params.Now), d.at(d.params.Now.AddDate(1, 0, 0))
		require.NotEqual(t, before[0].State, after[0].State, d.name)
		out = append(out, d)
	}
	return out
}

// verdict is all that a watch shows of a pool, but for the texts that can hold an age.
func (r poolRecord) verdict() []any {
	subject := func(c pool.Cause) string { return c.Object + " " + c.Condition + " " + c.Reason }
	causes := slices.Concat(r.Chain, r.Also)
	if r.Cause != nil {
		causes = append(causes, *r.Cause)
	}
	findings := lists.Map(r.result.Findings, func(f model.Finding) string { return fmt.Sprint(f.Rule, f.Severity, f.Object, f.Subject) })
	return []any{r.Health, r.Since, r.State, r.Rollout, r.rollsWithoutUpgrade, r.Pending, r.Hold, r.Underway != nil, lists.Map(causes, subject), findings}
}

// holdsUntilDue compares each pool with itself just before it is due, and at a random time
// before that. It returns the first time at which one is due, zero for never.
func (d dump) holdsUntilDue(t *testing.T, now time.Time, random *rand.Rand) (next time.Time) {
	t.Helper()
	seen := map[time.Time][]poolRecord{}
	share := random.Float64()
	for i, r := range d.at(now) {
		next = timestamps.Earliest(next, r.Due)
		end := timestamps.Earliest(r.Due, now.AddDate(10, 0, 0))
		require.True(t, end.After(now), "%s: %s is due at once", d.name, r.ID)
		between := now.Add(time.Duration(share * share * float64(end.Sub(now))))
		for _, then := range []time.Time{end.Add(-time.Nanosecond), between} {
			if seen[then] == nil {
				seen[then] = d.at(then)
			}
			later := seen[then][i]
			where := fmt.Sprintf("%s: %s at %s and %s", d.name, r.ID, now, then)
			require.Equal(t, r.verdict(), later.verdict(), where)
			if end.Sub(now) > clock.Refresh {
				later.Due = r.Due
				require.Equal(t, r.Status, later.Status, "a text has gone stale: %s", where)
			}
		}
	}
	return next
}

func TestAnAnswerHoldsUntilItIsDue(t *testing.T) {
	random := rand.New(rand.NewPCG(65, 1))
	for _, d := range slices.Concat(caseDumps(t), exampleDumps(t), scheduledDumps(t)) {
		// Most cases show a limit that has passed, so one start lies before that.
		back := time.Second << random.IntN(18)
		for _, now := range []time.Time{d.params.Now, d.params.Now.Add(-back)} {
			for step := 0; step < 3 && !now.IsZero(); step++ {
				now = d.holdsUntilDue(t, now, random)
			}
		}
	}
}

// A rule that takes the time itself would make a fleet at rest cost as much as polling did.
func TestHealthyPoolsAreNotRefreshed(t *testing.T) {
	healthy := 0
	for _, d := range slices.Concat(caseDumps(t), exampleDumps(t)) {
		now := d.params.Now.Add(time.Millisecond) // so that no date of the case is as far away
		for _, r := range d.at(now) {
			if r.Health == health.Healthy {
				healthy++
				assert.NotEqual(t, now.Add(clock.Refresh), r.Due, "%s: %s", d.name, r.ID)
			}
		}
	}
	if sweep.IsWhole() {
		assert.Greater(t, healthy, 50)
	}
}
