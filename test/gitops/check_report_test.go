package gitops

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// checkReport is what the tests read of the JSON report of `check` or of a preflight Job.
type checkReport struct {
	Findings []struct {
		Rule, Severity string
		Object         reportedObject
	}
	NotEvaluated []struct {
		ID, Because, How string
		Object           reportedObject
	}
	Rollouts []struct {
		Kind, Namespace, Name, How string
		Machines                   int
	}
}

type reportedObject struct{ Kind, Name string }

// check runs `check` in the repository, and requires an exit code.
func (r *repo) check(t *testing.T, exitCode int, flags string) (report checkReport) {
	t.Helper()
	output := r.shell(t, fmt.Sprintf("set +e; kubectl rollout-pin check -o json %s; test $? = %d", flags, exitCode))
	require.NoError(t, json.Unmarshal([]byte(output), &report), output)
	return report
}

// withJSONReport makes a container that checks a change also write its report to a file, so that tests
// need not parse its log.
func (k *kubelet) withJSONReport(pod string, args []string) []string {
	if len(args) > 0 && (args[0] == "preflight" || args[0] == "check") {
		return append(args, "--report=json="+k.reportFile(pod))
	}
	return args
}

func (k *kubelet) reportFile(pod string) string { return filepath.Join(k.root, pod+".json") }

// lastReport is the report of the pod that ended last.
func (k *kubelet) lastReport(t *testing.T) (report checkReport) {
	t.Helper()
	k.mu.Lock()
	defer k.mu.Unlock()
	text, err := os.ReadFile(k.reportFile(k.lastPod))
	require.NoError(t, err, k.logs[k.lastPod])
	require.NoError(t, json.Unmarshal(text, &report))
	return report
}

// objectsOf returns KIND/NAME for each finding of a rule.
func (c checkReport) objectsOf(severity, rule string) (objects []string) {
	for _, finding := range c.Findings {
		if finding.Severity == severity && finding.Rule == rule {
			objects = append(objects, finding.Object.Kind+"/"+finding.Object.Name)
		}
	}
	return objects
}

func (c checkReport) noteIDs() (ids []string) {
	for _, note := range c.NotEvaluated {
		ids = append(ids, note.ID)
	}
	return ids
}

// deletedPools returns "NAMESPACE/NAME (MACHINES)" for each pool that the change deletes.
func (c checkReport) deletedPools() (pools []string) {
	for _, rollout := range c.Rollouts {
		if rollout.How == "Deleted" && rollout.Kind != "Cluster" {
			pools = append(pools, fmt.Sprintf("%s/%s (%d)", rollout.Namespace, rollout.Name, rollout.Machines))
		}
	}
	return pools
}

// requireDeletionBlocked is like requireBlocked, for a commit that deletes exactly the given pools.
func (g gated) requireDeletionBlocked(t *testing.T, pools ...string) (message string) {
	t.Helper()
	message = g.requireBlocked(t)
	require.ElementsMatch(t, pools, g.kubelet.lastReport(t).deletedPools())
	return message
}

// requireRoleSuffices fails if the API server refused a read. Such a note has the id of the
// input that is missing, so only the RBAC verb in its advice identifies it.
func (c checkReport) requireRoleSuffices(t *testing.T) {
	t.Helper()
	for _, note := range c.NotEvaluated {
		require.NotRegexp(t, `\bverbs?\b`, note.How, note.Because)
	}
}
