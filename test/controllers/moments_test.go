package controllers

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// moment is one in the life of a cluster, and what `explain` has to say of its pools.
type moment struct {
	name string
	// fleet is the text of the manifests, change edits them: pairs of text and what
	// replaces it. In between, trouble is made.
	fleet   func(*testing.T) string
	trouble func(*testing.T, *world)
	change  []string
	// until is when to look.
	until when
	// want has the pools that are not settled.
	want map[string]string
	// cause is a regular expression for that of the blocked pool.
	cause string
}

type when int

const (
	atRest     when = iota // nothing changes any more, and an hour passes like that
	atOnce                 // no controller has seen the change
	halfWay                // some machines have been replaced, some not
	stepByStep             // like atRest, and the health is checked at every step on the way
)

// inShare returns the inputs that -share and the sample choose.
func inShare[T any](t *testing.T, inputs []T, name func(T) string) []T {
	var chosen []T
	for i := 0; i < len(inputs); i += *share {
		chosen = append(chosen, inputs[i])
	}
	return sweep.Sample(t, chosen, name)
}

// testMoments stops real rollouts and explains what is there.
func (p *plane) testMoments(t *testing.T) {
	for _, m := range inShare(t, moments, func(m moment) string { return m.name }) {
		t.Run(m.name, func(t *testing.T) { p.testMoment(t, m) })
	}
}

func (p *plane) testMoment(t *testing.T, m moment) {
	t.Parallel()
	text := m.fleet(t)
	before := complete(decode(t, []byte(text)))
	w := p.world(t, clusterOf(t, before))
	require.NoError(t, w.apply(t.Context(), before))
	if m.until == stepByStep {
		w.watchHealth(t)
	}
	w.settle(t)
	require.NoError(t, w.troubles())
	if m.trouble != nil {
		m.trouble(t, w)
	}
	then := w.machines(t.Context())
	require.NoError(t, w.apply(t.Context(), complete(decode(t, []byte(rewrite(t, text, m.change))))))
	now := time.Now()
	switch m.until {
	case atRest:
		w.settle(t)
		now = now.Add(time.Hour)
	case stepByStep:
		w.watchHealth(t)
		now = time.Now().Add(time.Hour)
	case halfWay:
		w.until(t, func() bool { return some(then, w.machines(t.Context())) })
	}
	got := w.explain(t, now)
	w.checkHealth(t, m, got, now)
	if !assert.Equal(t, m.want, got.unsettled()) {
		keepDump(t, w.dump(t))
		t.Log(w.troubles())
	}
}

// rewrite replaces text in manifests; all of it has to be there.
func rewrite(t *testing.T, text string, change []string) string {
	t.Helper()
	for pair := range slices.Chunk(change, 2) {
		require.Contains(t, text, pair[0])
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	return text
}

// some reports whether a pool has lost some of its machines, but not all.
func some(then, now map[string]map[string]bool) bool {
	for pool, old := range then {
		left := 0
		for name := range old {
			if now[pool][name] {
				left++
			}
		}
		if 0 < left && left < len(old) {
			return true
		}
	}
	return false
}

// unsettled sums up the pools that are not at rest: the state, how many machines are
// new and old, why, and what holds them.
func (r report) unsettled() map[string]string {
	out := map[string]string{}
	for _, p := range r.Pools {
		if p.State == "Settled" {
			continue
		}
		parts := []string{string(p.State), fmt.Sprintf("%d+%d", ptr.Deref(p.Rollout.UpToDate, -1), ptr.Deref(p.Rollout.Old, -1))}
		for _, c := range p.Why {
			parts = append(parts, c.Path)
		}
		for _, b := range p.BlockedBy {
			kind, _, _ := strings.Cut(b.Object, "/")
			if part := b.Reason + ":" + kind; !slices.Contains(parts, part) {
				parts = append(parts, part)
			}
		}
		name := p.Name
		switch {
		case p.Entry != "":
			name = p.Entry
		case strings.HasPrefix(name, p.Cluster+"-") && len(name) == len(p.Cluster)+len("-01234"):
			name = "cp" // of a topology, which draws the name
		}
		out[name] = strings.Join(append(parts, p.WaitingFor...), " ")
	}
	return out
}

// explain asks the plugin about a dump of the world.
func (w *world) explain(t *testing.T, now time.Time) report {
	t.Helper()
	return explainDump(t, w.dump(t), now)
}

func explainDump(t *testing.T, dump []byte, now time.Time) report {
	t.Helper()
	file := filepath.Join(t.TempDir(), "dump.json")
	require.NoError(t, os.WriteFile(file, dump, 0o600))
	return ask(t, "explain", "-f", file, "-A", "--now", now.UTC().Format(time.RFC3339), "--fail-on", "never", "-o", "json")
}

// dump is what the API server says of all that belongs to Cluster API: a list of each
// kind, which proves that there is no more.
func (w *world) dump(t *testing.T) []byte {
	t.Helper()
	var out []byte
	for _, kind := range w.kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		require.NoError(t, w.plane.client.List(t.Context(), list, client.InNamespace(w.namespace)))
		text, err := list.MarshalJSON()
		require.NoError(t, err)
		out = append(out, text...)
	}
	return out
}
