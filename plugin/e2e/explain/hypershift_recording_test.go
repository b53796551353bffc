package explain

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// recording is one file of testdata/hypershift: states that HyperShift's NodePool controller went through,
// as the README there describes. It has each version of an object once, and refers to it by index.
type recording struct {
	Objects   []json.RawMessage
	Snapshots []snapshot
	Edits     []edit
	// Histories are only in the files of the folder histories, which have no Snapshots and no Edits.
	Histories []history
}

// moment is what the API server held at some time.
type moment struct {
	Name    string
	Now     string
	Objects []int
}

// snapshot is a moment with what the operator did next. An empty field is not scored.
type snapshot struct {
	moment
	// State is WillRoll if it wrote the workload, Rolling if machines were outdated, and else Settled.
	State string
	// Secrets are those that the next reconcile and the janitor left: kept, or expiring.
	Secrets map[string]string
	// Activity is stopped, paused, rolling, resting, or stranded: paused without its deployed user data.
	Activity string
	// Edited are the fields that changed since the pool last rested, as "KIND NAME PATH".
	Edited []string
}

// edit is a moment with the manifests that were applied then.
type edit struct {
	moment
	Manifests []int
	// Outcome is rolls or stays for the workload's template, rejected if reconciles began to fail,
	// and held if the pool was left paused or failing as before.
	Outcome string
}

// history is one pool's way through some edits, with a step for each state at which the controllers rested.
type history struct {
	Name, Pool string
	Steps      []step
}

// step is a moment of a history, with the truth about it.
type step struct {
	moment
	// Hosted are the Nodes, Pods and PodDisruptionBudgets of the hosted cluster.
	Hosted []int
	Nodes  map[string]recordedNode
	// Target is the payload that the MachineSet of an in-place pool asks for.
	Target string
	// Chosen is what the operator with two hashes logged in its next reconcile, or zero.
	Chosen struct{ State, Effective string }
	// Secrets are the fates after that reconcile and the janitor's next pass, such as kept.
	Secrets map[string]string
	// Edit was applied next, unless it is zero. Its outcome is rolls, stays, or abandons for a revert in place.
	Edit edit
	// Unseen is true if the operator has not seen the last edit yet, and Hidden if no object shows the last change.
	Unseen, Hidden bool
}

// recordedNode is what a node really ran. Its Phase is idle, or a stage of its update such as refused or failed.
type recordedNode struct{ Machine, Payload, Release, Phase string }

func readRecording(t *testing.T, path string) recording {
	t.Helper()
	packed, err := os.ReadFile(path)
	require.NoError(t, err)
	text, err := gzip.NewReader(bytes.NewReader(packed))
	require.NoError(t, err)

	var r recording
	require.NoError(t, json.NewDecoder(text).Decode(&r))
	return r
}

// manifests writes objects to a file.
func (r recording) manifests(t *testing.T, objects []int) string {
	t.Helper()
	var documents []string
	for _, i := range objects {
		documents = append(documents, string(r.Objects[i]))
	}
	return write(t, documents)
}

// dump writes objects as an API server lists them, which proves that there are no others.
func (r recording) dump(t *testing.T, objects []int) string {
	t.Helper()
	type list struct {
		APIVersion string
		Kind       string
		Metadata   struct{ Namespace string }
	}

	var order []list
	items := map[list][]string{}
	for _, i := range objects {
		var l list
		require.NoError(t, json.Unmarshal(r.Objects[i], &l))
		if items[l] == nil {
			order = append(order, l)
		}
		items[l] = append(items[l], string(r.Objects[i]))
	}

	var documents []string
	for _, l := range order {
		documents = append(documents, fmt.Sprintf(`{"apiVersion": %q, "kind": "%sList", "items": [%s]}`, l.APIVersion, l.Kind, strings.Join(items[l], ",")))
	}
	return write(t, documents)
}

func write(t *testing.T, documents []string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "objects.yaml")
	require.NoError(t, os.WriteFile(path, []byte("---\n"+strings.Join(documents, "\n---\n")), 0o600))
	return path
}
