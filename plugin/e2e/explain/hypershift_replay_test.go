package explain

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

type grade int

const (
	right grade = iota
	unknown
	wrong
)

func rightIf(agrees bool) grade {
	if agrees {
		return right
	}
	return wrong
}

// scores counts the grades of each question.
type scores map[string][wrong + 1]int

func (s scores) count(question string, g grade) {
	counts := s[question]
	counts[g]++
	s[question] = counts
}

// add counts a grade, and fails the test for a wrong one.
func (s scores) add(t *testing.T, question string, g grade, detail string) {
	t.Helper()
	s.count(question, g)
	if g == unknown {
		t.Logf("unknown %s: %s", question, detail)
	}
	if g == wrong {
		t.Errorf("wrong %s: %s", question, detail)
	}
}

func (s scores) String() string {
	var text strings.Builder
	for _, question := range slices.Sorted(maps.Keys(s)) {
		counts := s[question]
		fmt.Fprintf(&text, "%s: %d right, %d unknown, %d wrong\n", question, counts[right], counts[unknown], counts[wrong])
	}
	return text.String()
}

// No answer may contradict the operator. The golden files keep right answers from turning unknown.
func TestAgreesWithRecordedOperator(t *testing.T) {
	files, err := filepath.Glob("testdata/hypershift/*.json.gz")
	require.NoError(t, err)
	require.NotEmpty(t, files)

	for _, file := range files {
		batch := strings.TrimSuffix(filepath.Base(file), ".json.gz")
		r := readRecording(t, file)
		t.Run(batch, func(t *testing.T) { replay(t, r, r.fromDump, batch+".golden") })
		t.Run(batch+"-live", func(t *testing.T) { replay(t, r, r.fromCluster, batch+"-live.golden") })
	}
}

// input gives the arguments with which a command reads the objects of a moment.
type input func(t *testing.T, command string, at moment) []string

func (r recording) fromDump(t *testing.T, command string, at moment) []string {
	t.Helper()
	if command == "check" {
		return []string{"--base", r.dump(t, at.Objects)}
	}
	return []string{"-f", r.dump(t, at.Objects)}
}

func (r recording) fromCluster(t *testing.T, command string, at moment) []string {
	t.Helper()
	args := connect(t, r.cluster(t, at.Objects, shippedRole(t, command)))
	if command == "check" {
		return append(args, "--base", "live")
	}
	return append(args, "--all-namespaces")
}

func replay(t *testing.T, r recording, from input, goldenFile string) {
	t.Helper()
	total := scores{}
	for _, s := range r.Snapshots {
		t.Run(s.Name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			scoreExplain(t, run(t, s.moment, from, "explain"), s, total)
		})
	}
	for _, e := range r.Edits {
		t.Run(e.Name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			scoreCheck(t, run(t, e.moment, from, "check", "-f", r.manifests(t, e.Manifests)), e, total)
		})
	}
	if sweep.IsWhole() {
		golden.Equal(t, filepath.Join("hypershift", goldenFile), []byte(total.String()))
	}
}

// scoredReport is what is scored of the JSON of both commands.
type scoredReport struct {
	Overview []struct{ Health string }
	Items    []struct {
		Candidates []string
		Secrets    []secret
		Why        []struct {
			Path string
			By   any
		}
	}
	NodePools []struct {
		Rolls   string
		Reasons []string
	}
	Findings     []struct{ Rule, Severity, Message string }
	NotEvaluated []note
}

type note struct{ ID string }

type secret struct{ Name, Verdict string }

func run(t *testing.T, at moment, from input, args ...string) scoredReport {
	t.Helper()
	args = append(args, from(t, args[0], at)...)
	result := program.Run(t, append(args, "--now", at.Now, "-o", "json")...)

	var r scoredReport
	require.NoError(t, json.Unmarshal([]byte(result.Stdout), &r), result.Stderr)
	return r
}

var healthOf = map[string][]string{
	"stopped":  {"Stuck", "Degraded"},
	"paused":   {"Suspended"},
	"stranded": {"Stuck", "Degraded"},
	"rolling":  {"Progressing"},
	"resting":  {"Healthy"},
}

func scoreExplain(t *testing.T, got scoredReport, s snapshot, total scores) {
	t.Helper()
	require.Len(t, got.Items, 1)
	pool := got.Items[0]

	total.add(t, "secrets", gradeSecrets(pool.Secrets, s.Secrets), fmt.Sprint(pool.Secrets, ", but it left ", s.Secrets))
	if s.State != "" {
		total.add(t, "state", gradeState(pool.Candidates, s.State), fmt.Sprint(pool.Candidates, ", not ", s.State))
	}
	if health := got.Overview[0].Health; s.Activity != "" {
		total.add(t, "health", rightIf(slices.Contains(healthOf[s.Activity], health)), fmt.Sprint(health, " while ", s.Activity, got.Findings))
	}

	if len(s.Edited) > 0 {
		var causes []string
		for _, cause := range pool.Why {
			if cause.Path == "spec.platform" && cause.By == nil {
				continue // a new machine template, which claims no edit
			}
			causes = append(causes, cause.Path)
		}
		total.add(t, "cause", gradeCauses(causes, s.Edited), fmt.Sprintf("%q after %q", causes, s.Edited))
	}
}

func gradeState(candidates []string, state string) grade {
	possible := slices.Contains(candidates, state)
	if possible && len(candidates) > 1 {
		return unknown
	}
	return rightIf(possible)
}

// leftBy is what each verdict promises to be left. The others promise that there is no such Secret.
var leftBy = map[string]string{"kept": "kept", "created": "kept", "leftover": "kept", "expiring": "expiring", "expired": "expiring"}

// gradeSecrets is the worst grade of a pool's Secrets. One that the report does not name is unknown.
func gradeSecrets(verdicts []secret, left map[string]string) grade {
	worst := right
	unnamed := maps.Clone(left)
	for _, s := range verdicts {
		delete(unnamed, s.Name)
		if s.Verdict == "unknown" {
			worst = unknown
		} else if leftBy[s.Verdict] != left[s.Name] {
			return wrong
		}
	}

	if len(unnamed) > 0 {
		return unknown
	}
	return worst
}

// gradeCauses is right if an object or field is named, and each named one was edited.
func gradeCauses(causes, edited []string) grade {
	result := unknown
	for _, cause := range causes {
		if cause == "ignition payload" {
			continue
		}
		if strings.HasPrefix(cause, "spec.") {
			cause = "NodePool workers " + cause
		}

		if !slices.ContainsFunc(edited, func(field string) bool { return strings.HasPrefix(field, cause) }) {
			return wrong
		}
		result = right
	}
	return result
}

func scoreCheck(t *testing.T, got scoredReport, e edit, total scores) {
	t.Helper()
	detail := fmt.Sprint(got.NodePools, got.Findings, ", but the outcome was: ", e.Outcome)

	rejected := false
	for _, f := range got.Findings {
		if f.Rule == "pin/nodepool-invalid-config" || f.Rule == "pin/nodepool-release-refused" {
			rejected = true
		}
	}
	rolls := "no"
	if len(got.NodePools) > 0 {
		rolls = got.NodePools[0].Rolls
	}

	switch {
	case e.Outcome == "held":
		// The operator has not shown what it makes of the edit.
	case e.Outcome == "rejected" && rejected:
		total.add(t, "rejected edits", right, detail)
	case e.Outcome == "rejected" && slices.Contains(got.NotEvaluated, note{"new-pull-secret"}):
		total.add(t, "rejected edits", unknown, detail)
	case e.Outcome == "rejected":
		// Only a registry knows whether an image exists, so a miss is counted but does not fail.
		t.Log("missed:", detail)
		total.count("rejected edits", wrong)
	case rejected:
		total.add(t, "accepted edits", wrong, detail)
	case rolls == "unknown":
		total.add(t, "accepted edits", unknown, detail)
	default:
		total.add(t, "accepted edits", rightIf((rolls == "yes") == (e.Outcome == "rolls")), detail)
	}
}
