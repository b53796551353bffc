package fn

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// TestFunctionWithoutBaseCallsNoChangeSound takes the base away from each check of a Cluster or NodePool,
// which includes every case of pins, and passes the rest to the function.
func TestFunctionWithoutBaseCallsNoChangeSound(t *testing.T) {
	checksVersions := func(c casetest.Case) bool {
		return !c.Git && c.Command() == "check" && c.HasKind(t, "Cluster", "NodePool")
	}

	passedButRefused := 0
	for _, c := range casetest.Select(t, 200, checksVersions) {
		t.Run(c.Name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			t.Chdir(casetest.Copy(t, c.Name))

			for _, run := range c.Runs {
				call, ok := callWithoutBase(run.Args)
				if !ok {
					continue
				}
				got := program.RunWithInput(t, string(call.resourceList(t)), append(call.args, "--force")...)
				if got.Code == program.ExitFailed {
					continue // The case has invalid input.
				}

				verdict, _, _ := strings.Cut(got.Stderr, "\n")
				assertSpeaksOnlyOfBuild(t, verdict, got.Code)
				assertNoRuleNeedsBase(t, got.Stderr)
				if got.Code == program.ExitOK && hasErrors(t, run.Args) {
					passedButRefused++
				}
			}
		})
	}

	t.Logf("%d changes with errors pass without their base", passedButRefused)
	if sweep.IsWhole() && !t.Failed() && passedButRefused > 0 { // not one case, selected with -run
		assert.GreaterOrEqual(t, passedButRefused, 50)
	}
}

// callWithoutBase expresses a command line as a call of the function, without the base and the gate,
// which needs one.
func callWithoutBase(args []string) (*fnInvocation, bool) {
	call, err := asFunction(args)
	if err != nil {
		return nil, false
	}

	for _, key := range []string{"base", "prune", "noRollout", "requireApproval", "maxMachines"} {
		delete(call.spec, key)
	}
	return call, true
}

func assertSpeaksOnlyOfBuild(t *testing.T, verdict string, exitCode int) {
	t.Helper()
	const (
		failed     = `fails with (an? )?(error|warning|info)s?: [\w/, -]+`
		incomplete = `(some )?rollouts were not evaluated`
		passed     = `(the versions in this build are within the allowed skew|this build has no errors, but some of its versions could not be compared)` +
			`\. The change itself was not checked: set spec\.base\.`
	)

	if exitCode == program.ExitOK {
		// With failOn: never, a build passes although it has errors.
		assert.Regexp(t, "^Verdict: passes(: "+passed+"|: "+incomplete+"| only because of --fail-on never)$", verdict)
		return
	}
	assert.Regexp(t, "^Verdict: (fails as incomplete: "+incomplete+"|"+failed+")$", verdict)
}

func assertNoRuleNeedsBase(t *testing.T, report string) {
	t.Helper()
	for line := range strings.Lines(report) {
		words := strings.Fields(line)
		if len(words) < 2 {
			continue
		}
		rule, _ := catalog.Lookup(words[1])
		assert.False(t, rule.NeedsBase, "reported without a base: %s", line)
	}
}

func hasErrors(t *testing.T, args []string) bool {
	t.Helper()
	got := program.Run(t, append(slices.Clone(args), "-o", "json")...)
	if got.Code == program.ExitFailed {
		return false
	}

	var doc struct{ Findings []model.Finding }
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc))
	errors, _, _ := model.CountBySeverity(doc.Findings)
	return errors > 0
}

// TestRulesThatNeedBaseAreSilentWithoutOne passes the failing example of each such rule to the function.
func TestRulesThatNeedBaseAreSilentWithoutOne(t *testing.T) {
	for _, rule := range catalog.Rules() {
		if !rule.NeedsBase {
			continue
		}
		t.Run(rule.ID, func(t *testing.T) {
			args, err := fixture.SplitArgs(rule.Fails.Args)
			require.NoError(t, err)
			dir := t.TempDir()
			fixture.Unpack(t, dir, rule.Fails.Files)
			t.Chdir(dir)

			call, ok := callWithoutBase(args)
			require.True(t, ok)
			got := program.RunWithInput(t, string(call.resourceList(t)), call.args...)

			assertNoRuleNeedsBase(t, got.Stderr)
			assert.Contains(t, got.Stdout, rule.ID, "the results name the rules that did not run")
		})
	}
}

// rulesWhoseExampleNeedsBase lack NeedsBase, although their failing example is silent without its base.
var rulesWhoseExampleNeedsBase = []string{
	// The example takes a ClusterClass, a CRD, a HostedCluster or a status from the base. A build may have those too.
	"topology/class-missing", "topology/version-not-in-class", "topology/kubelet-suffix-mismatch",
	"pin/field-not-served", "pin/not-implemented", "pin/not-in-class-versions", "pin/kubeadm-join",
	"pin/nodepool-release-refused", "pin/nodepool-above-cluster", "pin/nodepool-skew", "pin/nodepool-headroom",
	// The example edits an object, but the rule is not limited to objects that the base has.
	"admission/order", "rollout/stuck", "rollout/no-room", "rollout/not-covered",
	// These run only under a gate, which callWithoutBase removes.
	"rollout/not-allowed", "rollout/not-known", "rollout/too-many", "rollout/stale-approval", "rollout/disjoint-windows", "rollout/approval-voided",
	"rollout/window-not-open", "rollout/waits-for-window", "rollout/too-many-together",
}

// TestRulesThatFallSilentWithoutBaseAreMarked finds a rule that lacks NeedsBase, which the function would
// not list among the rules that did not run.
func TestRulesThatFallSilentWithoutBaseAreMarked(t *testing.T) {
	for _, rule := range catalog.Rules() {
		if rule.NeedsBase || !slices.Contains(rule.RunsIn, "fn") || !strings.HasPrefix(rule.Fails.Args, "check ") {
			continue
		}
		t.Run(rule.ID, func(t *testing.T) {
			args, err := fixture.SplitArgs(rule.Fails.Args)
			require.NoError(t, err)
			dir := t.TempDir()
			fixture.Unpack(t, dir, rule.Fails.Files)
			t.Chdir(dir)

			call, ok := callWithoutBase(args)
			if !ok {
				t.Skip("the function has no equivalent of this example")
			}
			got := program.RunWithInput(t, string(call.resourceList(t)), call.args...)

			isSilent := !strings.Contains(got.Stdout, "rule: "+rule.ID+"\n")
			assert.Equal(t, slices.Contains(rulesWhoseExampleNeedsBase, rule.ID), isSilent, "set NeedsBase, or correct the list")
		})
	}
}

func TestEveryFailureHasVerdict(t *testing.T) {
	cluster := func(pin string) string {
		return "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: a}, spec: {topology: {classRef: {name: c}, " +
			"version: v1.34.0, workers: {machineDeployments: [{class: w, name: web, version: " + pin + "}]}}}}"
	}

	tests := []struct {
		name        string
		spec, pin   string
		wantVerdict string
	}{
		{name: "an error", pin: "v1.30.0", wantVerdict: "fails with an error: pin/skew"},
		{name: "a warning", spec: "failOn: warning", pin: "v1.33.0", wantVerdict: "fails with a warning: pin/preflight-blocks-scale"},
		{name: "missing input", spec: "requireComplete: true", pin: "v1.34.0", wantVerdict: "fails as incomplete: rollouts were not evaluated"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			code, _, errOut := callFn(t, listOf(tt.spec, cluster(tt.pin)))

			assert.NotZero(t, code)
			verdict, _, _ := strings.Cut(errOut, "\n")
			assert.Equal(t, "Verdict: "+tt.wantVerdict, verdict)
		})
	}
}
