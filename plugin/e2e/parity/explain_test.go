package parity

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestExplain(t *testing.T) {
	all := explainTrials(t)
	require.Greater(t, len(all), 400)
	for _, tr := range sample(all) {
		t.Run(tr.name, func(t *testing.T) { compareExplain(t, fakeServer, tr) })
	}
}

func explainTrials(t *testing.T) []trial { return trialsOf(t, "explain", readDump) }

func readDump(c casetest.Case, args []string) (trial, bool) {
	held, err := readObjects(c, valuesOf(args, "-f"), "default")
	savedAt, timeErr := time.Parse(time.RFC3339, strings.Join(valuesOf(args, "--now"), ""))
	hasPool := slices.ContainsFunc(held, func(o *object) bool { return isPool(o.GetKind()) && o.Object["status"] != nil })
	flags := flagsOf(args, "--now", "--stuck-after", "--operator-generation")
	return trial{held: held, flags: flags, savedAt: savedAt}, err == nil && timeErr == nil && hasPool
}

var isPool = regexp.MustCompile(`^(NodePool|MachineDeployment|MachinePool|\w+ControlPlane)$`).MatchString

// diagnosis is what must not depend on the source of a pool's objects.
type diagnosis struct {
	Health string
	Cause  struct{ Object, Condition, Reason string }
	// Findings are the rules of the errors and warnings.
	Findings []string
}

type poolID struct{ Kind, Namespace, Name string }

func compareExplain(t *testing.T, server apiServer, tr trial) {
	// wait has no flag for the time, so the dump moves to the present.
	now := time.Now().Truncate(time.Second)
	held := withTrustBundles(asExplainReadsThem(shifted(t, tr.held, now.Sub(tr.savedAt))))
	hasNodePools := slices.ContainsFunc(held, func(o *object) bool { return o.GetKind() == "NodePool" })
	held = withProofOfAbsence(held, nil, func(kind string) bool {
		if kind == "Cluster" || kind == "HostedCluster" {
			return hasNodePools == (kind == "HostedCluster")
		}
		return slices.Contains([]string{"Machine", "MachineSet", "MachineDeployment", "Secret"}, kind)
	})
	served := servedKinds(held)
	c := server(t, held, served)

	flags := flagsOf(tr.flags, "--stuck-after", "--operator-generation")
	explainAt := func(now time.Time) []string {
		return slices.Concat([]string{"explain", "-A", "-o", "json", "--fail-on", "never", "--now", now.UTC().Format(time.RFC3339)}, flags)
	}
	var readable string
	var want map[poolID]diagnosis
	for _, name := range []string{"explain.yaml", "explain-no-secrets.yaml"} {
		rules, visible := append(role(t, shippedRoles, "rbac/"+name), furtherGroups(held, "get", "list", "watch")...), served
		if name == "explain-no-secrets.yaml" {
			visible = slices.DeleteFunc(slices.Clone(served), holdsCredentials)
		}
		readable = c.save(t, visible)
		fromFile := program.Run(t, append(explainAt(now), "-f", readable)...)
		if fromFile.Code == program.ExitFailed {
			t.Skip("the case is about bad input: ", fromFile.Stderr)
		}
		want = diagnoses(t, fromFile)

		live, refused := c.run(t, rules, explainAt(now)...)
		assert.Equal(t, want, diagnoses(t, live), name)
		if name == "explain-no-secrets.yaml" {
			refused = slices.DeleteFunc(refused, asksForCredentials)
		}
		assert.Empty(t, urlsOf(refused), "refused to %s", name)
	}

	rules := slices.Concat(role(t, shippedRoles, "rbac/explain-no-secrets.yaml"), role(t, shippedRoles, "rbac/wait.yaml"), furtherGroups(held, "get", "list", "watch"))
	waited, refused := c.run(t, rules, slices.Concat([]string{"wait", "-A", "-o", "json", "--timeout", "1ns", "--keep-waiting"}, flagsOf(flags, "--stuck-after"))...)
	assert.Empty(t, urlsOf(slices.DeleteFunc(slices.DeleteFunc(refused, asksForCredentials), isAboutConfigMaps)), "refused to wait.yaml")
	named := causesOfWait(t, waited)
	for id, d := range want {
		if (d.Health == "Stuck" || d.Health == "Degraded") && named[id].Cause != d.Cause && !waitsForEdit(named[id]) {
			// A time limit may have ended since explain ran.
			later := diagnoses(t, program.Run(t, append(explainAt(time.Now()), "-f", readable)...))
			assert.Equal(t, later[id].Cause, named[id].Cause, "wait on %v: %s", id, waited.Stderr)
		}
	}
}

func diagnoses(t *testing.T, result program.Result) map[poolID]diagnosis {
	type finding struct{ Rule, Severity string }
	report := decode[struct {
		Overview []struct {
			poolID
			diagnosis
		}
		Items []struct {
			NodePool poolID
			Findings []finding
		}
		Pools []struct {
			poolID
			Findings []finding
		}
	}](t, result)

	findings := map[poolID][]finding{}
	for _, item := range report.Items {
		findings[poolID{"NodePool", item.NodePool.Namespace, item.NodePool.Name}] = item.Findings
	}
	for _, pool := range report.Pools {
		findings[pool.poolID] = pool.Findings
	}
	all := map[poolID]diagnosis{}
	for _, pool := range report.Overview {
		if pool.Name != spareName {
			pool.Findings = lists.SortedUnique(lists.FilterMap(findings[pool.poolID], func(f finding) (string, bool) { return f.Rule, f.Severity != "info" }))
			all[pool.poolID] = pool.diagnosis
		}
	}
	return all
}

type waitEvent struct {
	poolID
	diagnosis
	WaitingFor string
}

// causesOfWait returns the first event that wait printed for each pool.
func causesOfWait(t *testing.T, result program.Result) map[poolID]waitEvent {
	all := map[poolID]waitEvent{}
	for line := range strings.Lines(result.Stdout) {
		var event waitEvent
		require.NoError(t, json.Unmarshal([]byte(line), &event))
		if _, isKnown := all[event.poolID]; !isKnown {
			all[event.poolID] = event
		}
	}
	return all
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d`)

// shifted returns copies of the objects in which every time is later, also within messages.
func shifted(t *testing.T, objects []*object, by time.Duration) []*object {
	return lists.Map(objects, func(o *object) *object {
		text, err := o.MarshalJSON()
		require.NoError(t, err)
		text = timestamp.ReplaceAllFunc(text, func(stamp []byte) []byte {
			layout := "2006-01-02" + string(stamp[10]) + "15:04:05"
			if parsed, err := time.Parse(layout, string(stamp)); err == nil && !parsed.IsZero() {
				return parsed.Add(by).AppendFormat(nil, layout)
			}
			return stamp
		})
		moved := &object{}
		require.NoError(t, moved.UnmarshalJSON(text))
		return moved
	})
}

func newObject(kind schema.GroupVersionKind, namespace, name string) *object {
	o := &object{}
	o.SetGroupVersionKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}

func text(o *object, path ...string) string {
	value, _, _ := unstructured.NestedString(o.Object, path...)
	return value
}
