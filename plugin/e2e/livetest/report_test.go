package livetest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// jsonReport has the fields of check -o json that the tests assert.
type jsonReport struct {
	Findings            []struct{ Rule, Subject string }
	NotEvaluated        []struct{ ID, Because, How string }
	Rollouts, NodePools []poolVerdict
}

type poolVerdict struct {
	Name, Rolls, How, Allowed string
	Machines                  int
	Because                   []fieldEdit
}

type fieldEdit struct{ Path, From, To string }

func decodeReport(t *testing.T, out string) (report jsonReport) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(out), &report), out)
	return report
}

// rules returns the rule id of each finding.
func (r jsonReport) rules() (ids []string) {
	for _, finding := range r.Findings {
		ids = append(ids, finding.Rule)
	}
	return ids
}

// deniedReads returns the reasons of the notes that point to the shipped roles, by note id.
func (r jsonReport) deniedReads() map[string]string {
	reasons := map[string]string{}
	for _, note := range r.NotEvaluated {
		if strings.Contains(note.How, "gitops/rbac") {
			reasons[note.ID] += note.Because + "\n"
		}
	}
	return reasons
}

func (r jsonReport) deletedMachines() (count int) {
	for _, pool := range r.Rollouts {
		if pool.Rolls == "yes" && pool.How == "Deleted" {
			count += pool.Machines
		}
	}
	return count
}
