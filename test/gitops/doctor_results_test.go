package gitops

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// doctorResult is an entry of `preflight doctor -o json`. A warning gets the status "warning".
type doctorResult struct{ Check, Status, Message, Fix string }

// doctorResults are the entries of all sections of a report.
type doctorResults []doctorResult

func (r *repo) doctorOf(t *testing.T, application string) doctorResults {
	return r.runDoctor(t, "--application "+application)
}

func (r *repo) runDoctor(t *testing.T, flags string) doctorResults {
	output := r.shell(t, "kubectl rollout-pin preflight doctor -o json "+flags+" || test $? != 2")
	var report struct {
		Sections []struct{ Results, Warnings doctorResults }
	}
	require.NoError(t, json.Unmarshal([]byte(output), &report), output)

	var all doctorResults
	for _, section := range report.Sections {
		all = append(all, section.Results...)
		for _, warning := range section.Warnings {
			warning.Status = "warning"
			all = append(all, warning)
		}
	}
	require.NotEmpty(t, all, output)
	return all
}

// mentioning returns the results of a check that have all the names in their message or fix. Pass the
// names of objects, fields or commands. Sentences belong into the quick tests.
func (d doctorResults) mentioning(check string, names ...string) doctorResults {
	return slices.DeleteFunc(slices.Clone(d), func(result doctorResult) bool {
		isMissing := func(name string) bool { return !strings.Contains(result.Message+"\n"+result.Fix, name) }
		return result.Check != check || slices.ContainsFunc(names, isMissing)
	})
}

func (d doctorResults) withStatus(status string) doctorResults {
	return slices.DeleteFunc(slices.Clone(d), func(result doctorResult) bool { return result.Status != status })
}

// require returns the first result of a check that has the status and mentions the names.
func (d doctorResults) require(t *testing.T, status, check string, names ...string) doctorResult {
	t.Helper()
	found := d.mentioning(check, names...).withStatus(status)
	require.NotEmpty(t, found, "no result %q of check %q mentions %q: %+v", status, check, names, d)
	return found[0]
}

func (d doctorResults) requireNoProblem(t *testing.T) {
	t.Helper()
	require.Empty(t, d.withStatus("problem"))
}
