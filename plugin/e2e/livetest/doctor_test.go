package livetest

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// doctorResult is an entry of preflight doctor -o json.
type doctorResult struct {
	Check, Status, Message, Fix string
	// subject is that of the section.
	subject string
}

// doctorRun is a run of doctor. Its results are grouped by status, and warnings have the status "warning".
type doctorRun struct {
	ran
	results map[string][]doctorResult
}

// wantedResult identifies a result without quoting its sentence.
type wantedResult struct {
	check string
	names []string
}

// ofCheck describes a result by the id of its check, and by the objects, fields or commands that its
// message or its fix names.
func ofCheck(id string, names ...string) wantedResult { return wantedResult{id, names} }

func (w wantedResult) matches(result doctorResult) bool {
	isMissing := func(name string) bool { return !strings.Contains(result.Message+"\n"+result.Fix, name) }
	return result.Check == w.check && !slices.ContainsFunc(w.names, isMissing)
}

func runDoctor(t *testing.T, kubeconfig string, target ...string) doctorRun {
	r := run(t, append([]string{"preflight", "doctor", "-o", "json", "--kubeconfig", kubeconfig}, target...)...)
	var report struct {
		Sections []struct {
			Subject           string
			Results, Warnings []doctorResult
		}
	}
	if r.code != 2 {
		assert.NoError(t, json.Unmarshal([]byte(r.out), &report), r.out)
	}

	results := map[string][]doctorResult{}
	for _, section := range report.Sections {
		for _, result := range section.Results {
			result.subject = section.Subject
			results[result.Status] = append(results[result.Status], result)
		}
		results["warning"] = append(results["warning"], section.Warnings...)
	}
	return doctorRun{r, results}
}

func (o operator) doctor(kubeconfig string) doctorRun { return runDoctor(o.t, kubeconfig, o.target...) }

// requireResults requires a separate result of the status for each wanted one, and returns the others.
func (d doctorRun) requireResults(t require.TestingT, status string, wanted ...wantedResult) []doctorResult {
	others := slices.Clone(d.results[status])
	for _, want := range wanted {
		i := slices.IndexFunc(others, want.matches)
		require.NotEqual(t, -1, i, "no result %q matches %q:\n%s", status, want, d.out)
		others = slices.Delete(others, i, i+1)
	}
	return others
}

// requireProblems requires these problems, each with a fix, and no other.
func (o operator) requireProblems(wanted ...wantedResult) {
	o.t.Helper()
	// The API server learns of new roles a moment after they are stored.
	require.EventuallyWithT(o.t, func(t *assert.CollectT) {
		r := o.doctor(o.admin)
		require.Equal(t, min(len(wanted), 1), r.code, r.out+r.errOut)
		require.Empty(t, r.requireResults(t, "problem", wanted...))
		for _, problem := range r.results["problem"] {
			require.NotEmpty(t, problem.Fix)
		}
	}, patience, 100*time.Millisecond)
}

// requireWarnings requires a pass with these warnings, and no other.
func (o operator) requireWarnings(wanted ...wantedResult) {
	o.t.Helper()
	r := o.doctor(o.admin)
	require.Equal(o.t, 0, r.code, r.out+r.errOut)
	require.Empty(o.t, r.requireResults(o.t, "warning", wanted...))
}
