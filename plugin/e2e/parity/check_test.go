package parity

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestCheck(t *testing.T) {
	all := checkTrials(t)
	require.Greater(t, len(all), 400)
	for _, tr := range sample(all) {
		t.Run(tr.name, func(t *testing.T) { compareCheck(t, fakeServer, tr) })
	}
}

func checkTrials(t *testing.T) []trial { return trialsOf(t, "check", readChange) }

func readChange(c casetest.Case, args []string) (trial, bool) {
	namespace := cmp.Or(append(valuesOf(args, "-n"), "default")...)
	held, baseErr := readObjects(c, valuesOf(args, "--base"), namespace)
	input, inputErr := readObjects(c, valuesOf(args, "-f"), namespace)
	flags := flagsOf(args, "-f", "-n", "--now", "--profile", "--feature-gates", "--set", "--set-from", "--max-minor-skew")
	// The snapshot command replaces values by checksums, so no cluster holds its objects.
	isSnapshot := slices.ContainsFunc(held, func(o *object) bool {
		return o.GetAnnotations()["rollout-pin.dev/snapshot-format"] != "" || o.GetLabels()["rollout-pin.dev/desired"] != ""
	})
	// No API server stores a variable in place of a number.
	isTemplate := slices.ContainsFunc(held, func(o *object) bool { return model.ContainsVariable(text(o, "spec", "replicas")) })
	return trial{held: held, input: input, flags: flags}, baseErr == nil && inputErr == nil && len(input) > 0 && !isSnapshot && !isTemplate
}

// gateRoles are the files below gitops with the roles of the gate.
var gateRoles = []string{"rbac/check.yaml", "flux/rollout-pin/clusters/install.yaml", "argocd/rollout-pin/clusters/install.yaml"}

// load puts the base of a trial into a cluster, and changes into a copy of the case.
func load(t *testing.T, server apiServer, tr trial) cluster {
	t.Chdir(casetest.Copy(t, tr.caseName))
	return server(t, tr.held, servedKinds(slices.Concat(tr.held, tr.input)))
}

func gate(flags []string, base string) []string {
	return slices.Concat([]string{"check", "--require-approval", "--base", base}, flags)
}

func compareCheck(t *testing.T, server apiServer, tr trial) {
	tr.held = withProofOfAbsence(tr.held, tr.input, func(kind string) bool {
		return isPool(kind) || slices.Contains([]string{"Cluster", "ClusterClass", "Machine", "MachineSet", "HostedCluster", "ConfigMap"}, kind)
	})
	c := load(t, server, tr)
	saved := c.save(t, servedKinds(slices.Concat(tr.held, tr.input)))
	compare := func(t *testing.T, tr trial, roles []string) {
		flags := slices.Concat(tr.flags, []string{"-o", "json"})
		fromFile := program.Run(t, gate(flags, saved)...)
		if fromFile.Code == program.ExitFailed {
			t.Skip("the case is about bad input: ", fromFile.Stderr)
		}
		for _, name := range roles {
			rules := append(role(t, shippedRoles, name), furtherGroups(slices.Concat(tr.held, tr.input), "get")...)
			if name != gateRoles[0] {
				rules = append(rules, listsOfCheckOnly...)
			}
			live, refused := c.run(t, rules, gate(flags, "live")...)
			require.Empty(t, urlsOf(slices.DeleteFunc(refused, isAboutConfigMaps)), "refused to %s", name)
			requireSameAnswer(t, tr, answerOf(t, fromFile), answerOf(t, live))
		}
	}
	t.Run("whole", func(t *testing.T) { compare(t, tr, gateRoles) })

	// Nothing else in the input then leads the reader to the pools of an edited object.
	if edits := editedObjects(tr); len(edits) > 0 && len(edits) < len(tr.input) {
		tr.input = edits
		tr.flags = append(flagsOf(tr.flags, "-n", "--now", "--profile", "--feature-gates", "--set", "--set-from", "--max-minor-skew"), "-f", listFile(t, edits))
		t.Run("edits", func(t *testing.T) { compare(t, tr, gateRoles[:1]) })
	}
}

func editedObjects(tr trial) []*object {
	content := func(o *object) string {
		return fmt.Sprint(nameOf(o), o.GetLabels(), o.GetAnnotations(), o.Object["spec"], o.Object["data"], o.Object["stringData"])
	}
	held := lists.Map(tr.held, content)
	return lists.Filter(tr.input, func(o *object) bool { return !slices.Contains(held, content(o)) })
}

// answer is what must not depend on the source of the base.
type answer struct {
	code int
	// results are the verdicts other than "no", and the errors.
	results []string
	notes   []string
	// messages has the message of each error, to explain a difference.
	messages map[string]string
}

func requireSameAnswer(t *testing.T, tr trial, fromFile, live answer) {
	if fromFile.code == live.code && slices.Equal(fromFile.results, live.results) {
		return
	}
	if reason := intendedDifference(tr, fromFile, live); reason != "" {
		t.Skip("the answers differ on purpose: ", reason)
	}
	t.Fatalf("the file gives %s, but the cluster gives %s", fromFile.minus(live), live.minus(fromFile))
}

// minus describes the exit code, and what the other answer lacks.
func (a answer) minus(other answer) string {
	results := lists.Map(onlyIn(a.results, other.results), func(result string) string { return result + a.messages[result] })
	return fmt.Sprintf("exit code %d with %q and the notes %q", a.code, results, onlyIn(a.notes, other.notes))
}

func onlyIn(these, others []string) []string {
	return lists.Filter(these, func(text string) bool { return !slices.Contains(others, text) })
}

func answerOf(t *testing.T, result program.Result) answer {
	report := decode[struct {
		Rollouts []struct{ Kind, Name, Pool, Rolls string }
		Findings []struct {
			Rule, Severity, Subject, Message string
			Suppressed                       any
		}
		NotEvaluated []struct{ ID string }
	}](t, result)

	a := answer{code: result.Code, messages: map[string]string{}}
	for _, r := range report.Rollouts {
		if r.Rolls != "no" {
			a.results = append(a.results, fmt.Sprintf("%s/%s rolls: %s", r.Kind, cmp.Or(r.Name, r.Pool), r.Rolls))
		}
	}
	for _, f := range report.Findings {
		if f.Severity == "error" && f.Suppressed == nil {
			a.results = append(a.results, f.Rule+" "+f.Subject)
			a.messages[f.Rule+" "+f.Subject] = ": " + f.Message
		}
	}
	for _, note := range report.NotEvaluated {
		a.notes = append(a.notes, note.ID)
	}
	a.results, a.notes = lists.SortedUnique(a.results), lists.SortedUnique(a.notes)
	return a
}
