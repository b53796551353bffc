package explain

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const inPlaceTime = "2027-01-12T09:00:00Z"

// explainRacks explains a pool of seven machines, of which three have been updated from 4.22.1 to 4.22.4.
func explainRacks(t *testing.T, caseName string, edit func(string) string, args ...string) string {
	t.Helper()
	input := edit(fixture.Read(t, casetest.Dir(t, caseName)+"/dump.yaml"))
	got := program.RunWithInput(t, input, append([]string{"explain", "np/racks", "-n", "clusters", "-f", "-", "--now", inPlaceTime}, args...)...)
	require.NotEqual(t, program.ExitFailed, got.Code, got.Stderr)
	return got.Stdout
}

func replacing(pairs ...string) func(string) string {
	return func(text string) string { return textedit.All(text, pairs...) }
}

func withoutReleaseAnnotations(text string) string {
	return regexp.MustCompile(`, hypershift.openshift.io/release-version: [\d.]+`).ReplaceAllString(text, "")
}

// withNodesDown gives the Machines of some Nodes a condition that says so.
func withNodesDown(since string, nodes ...string) func(string) string {
	return func(text string) string {
		status := regexp.MustCompile(`nodeRef: \{name: (` + strings.Join(nodes, "|") + `).example\}\n.*\n  conditions:\n`)
		down := "  - {type: NodeHealthy, status: Unknown, reason: NodeHealthUnknown, message: '* Node.Ready: Kubelet stopped posting node status.', lastTransitionTime: '" + since + "'}\n"
		return status.ReplaceAllString(text, "${0}"+down)
	}
}

func TestMachinesOfAnUpdateInPlace(t *testing.T) {
	const rebooting, dead = `rack-3.example .* rebooting`, `its kubelet has stopped reporting`
	for name, test := range map[string]struct {
		edit       func(string) string
		want, lack string
	}{
		"the upgrader annotates": {edit: replacing(), want: `rack-6.example +4.22.1 +no .*\n +3 more +4.22.4 +yes`},
		"only the kubelets tell": {edit: withoutReleaseAnnotations, want: `rack-6.example +v1.35.2 +no .*\n +3 more +v1.35.5 +yes`},
		"nothing tells": {
			edit: func(text string) string { return textedit.All(withoutReleaseAnnotations(text), "v1.35.5", "v1.35.2") },
			want: `3 up to date, 4 outdated`, lack: `UP-TO-DATE`,
		},
		"the last node of the previous upgrade got no annotation": {
			edit: replacing("release-version: 4.22.1", "release-version: 4.22.0"),
			want: `rack-6.example +4.22.1 +no`,
		},
		"a second edit changed the configuration": {
			edit: replacing("nodePoolTargetConfigVersion: b52e90f4", "nodePoolTargetConfigVersion: 0d0d0d0d"),
			want: `0 up to date, 7 outdated`, lack: ` yes `,
		},
		"the upgrader counts fewer than the machines show": {edit: replacing("Upgraded: 3", "Upgraded: 1"), want: `4.22.4 +\? `, lack: ` yes `},
		"a node reboots":                      {edit: withNodesDown("2027-01-12T08:58:00Z", "rack-3"), want: rebooting, lack: `no healthy Node|[Kk]ubelet|replaced`},
		"a node that is done goes down":       {edit: withNodesDown("2027-01-12T08:58:00Z", "rack-0"), want: dead, lack: `rebooting`},
		"more nodes are down than it reboots": {edit: withNodesDown("2027-01-12T08:58:00Z", "rack-3", "rack-4"), want: dead, lack: `rebooting`},
		"a node has been down for 35 minutes": {edit: withNodesDown("2027-01-12T08:25:00Z", "rack-3"), want: `(?s)Stuck.*` + dead, lack: `rebooting`},
	} {
		t.Run(name, func(t *testing.T) {
			page := explainRacks(t, "in-place-progress", test.edit)
			assert.Regexp(t, test.want, page)
			if test.lack != "" {
				assert.NotRegexp(t, test.lack, page)
			}
		})
	}
}

func TestFailedUpdateInPlaceIsTheSameBeforeTheOperatorCopiesIt(t *testing.T) {
	const failed = `(?s)the in-place update of Node rack-6.example has failed.*chrony.conf.*racks-z5gs9 +rack-6.example +4.22.1 +no +update failed`
	for name, edit := range map[string]func(string) string{
		"copied":     replacing(),
		"not copied": replacing("status: 'False', reason: InplaceUpgradeFailed", "status: 'True', reason: AsExpected"),
	} {
		t.Run(name, func(t *testing.T) {
			page := explainRacks(t, "in-place-failure", edit)
			assert.Regexp(t, `^NodePool clusters/racks  Stuck.*\n.*3 up to date, 4 outdated`, page)
			assert.Regexp(t, "(?i)"+failed, page)
		})
	}

	patient := explainRacks(t, "in-place-failure", replacing(), "--stuck-after", "10m")
	assert.Regexp(t, `^NodePool clusters/racks  Progressing`, patient)
	assert.Regexp(t, "(?i)"+failed, patient)
}

func TestBudgetThatRefusesADrainInPlaceIsNamedAtOnce(t *testing.T) {
	const namespace = "\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: payments}}"
	hosted := fixture.Read(t, casetest.Dir(t, "in-place-drain-a")+"/hosted.yaml")

	for name, test := range map[string]struct {
		hosted    string
		wantNamed bool
	}{
		"a complete dump":               {hosted: hosted + namespace, wantNamed: true},
		"a dump without Namespaces":     {hosted: hosted, wantNamed: true},
		"the budget allows an eviction": {hosted: textedit.All(hosted, "disruptionsAllowed: 0", "disruptionsAllowed: 1")},
	} {
		t.Run(name, func(t *testing.T) {
			page := explainRacks(t, "in-place-drain-a", replacing(), "--workload", "shop="+write(t, []string{test.hosted}), "--now", "2027-01-12T08:21:00Z")
			assert.Regexp(t, `(?s)Progressing.*host-2 +4.22.1 +no +draining`, page)
			assert.Equal(t, test.wantNamed, strings.Contains(page, "payments/ledger"), page)
		})
	}
}

func TestEndOfAnUpdateInPlace(t *testing.T) {
	const (
		progress = "'Nodepool update in progress. Target Config version: %s. Total Nodes: 7. Upgraded: 6'"
		target   = "hypershift.openshift.io/nodePoolTargetConfigVersion: b52e90f4"
	)
	for name, test := range map[string]struct {
		edits      []string
		want, lack string
	}{
		"the condition still has the upgrader's last count": {
			edits: []string{
				"UpdatingVersion, status: 'False'", "UpdatingVersion, status: 'True', message: " + fmt.Sprintf(progress, "b52e90f4"),
				"2027-01-12T07:00:00Z", "2027-01-12T08:50:00Z",
			},
			want: `Progressing.*\n7 of 7 machines are available\.`, lack: `outdated|taken back`,
		},
		"the next update was taken back": {
			edits: []string{target, target + ", hypershift.openshift.io/nodePoolUpgradeInProgressTrue: " + fmt.Sprintf(progress, "0d0d0d0d")},
			want:  `(?s)Healthy.*7 of 7 machines are available\..*taken back`, lack: `up to date`,
		},
		"the next update failed, and was taken back": {
			edits: []string{target, target + ", hypershift.openshift.io/nodePoolUpgradeInProgressFalse: 'Node rack-6.example in nodepool degraded: disk full'"},
			want:  `(?s)Healthy.*7 of 7 machines are available\..*taken back.*rack-6.example.*disk full`, lack: `up to date| yes `,
		},
	} {
		t.Run(name, func(t *testing.T) {
			input := textedit.All(fixture.Read(t, casetest.Dir(t, "in-place-progress")+"/finished.yaml"), test.edits...)
			page := program.RunWithInput(t, input, "explain", "np/racks", "-n", "clusters", "-f", "-", "--now", inPlaceTime).Stdout
			assert.Regexp(t, test.want, page)
			assert.NotRegexp(t, test.lack, page)
		})
	}
}

func TestMissingSecretGetsTimeOnlyWhileThePayloadChanges(t *testing.T) {
	const (
		expiry     = "hypershift.openshift.io/ignition-token-expiration-timestamp: '2027-01-12T10:59:59Z'"
		editedAt   = "time: '2027-01-12T08:59:59Z'"
		editedOnce = "time: '2027-01-12T07:00:00Z'"
	)
	for name, test := range map[string]struct {
		edits       []string
		wantFailing bool
	}{
		"the token dates the swap, long after the edit": {edits: []string{editedAt, editedOnce, "observedGeneration: 1}", "observedGeneration: 2}"}},
		"only the edit dates it":                        {edits: []string{expiry, "other: ''"}},
		"nothing dates it":                              {edits: []string{expiry, "other: ''", editedAt, "time: null"}, wantFailing: true},
		"no operator wrote the expiry":                  {edits: []string{"2027-01-12T10:59:59Z", "2027-02-01T00:00:00Z"}, wantFailing: true},
		"the operator moves the expiry of a paused pool": {
			edits:       []string{"  management: {upgradeType: Replace}", "  management: {upgradeType: Replace}\n  pausedUntil: 'true'"},
			wantFailing: true,
		},
		"each failed attempt moves the expiry": {
			edits: []string{
				"UpdatingVersion, status: 'False', reason: AsExpected, lastTransitionTime: '2026-12-03T09:00:00Z'",
				"UpdatingVersion, status: 'True', reason: AsExpected, lastTransitionTime: '2027-01-12T08:50:00Z'",
				"observedGeneration: 1}", "observedGeneration: 2}",
			},
			wantFailing: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			input := textedit.All(fixture.Read(t, casetest.Dir(t, "stuck-at-the-start")+"/dump.yaml"), test.edits...)
			got := program.RunWithInput(t, input, "explain", "np/frontend", "-n", "clusters", "-f", "-", "--now", inPlaceTime)
			assert.Equal(t, test.wantFailing, strings.Contains(got.Stdout, "Cause\n  New machines have no payload"), got.Stdout)
			assert.Equal(t, test.wantFailing, got.Code == program.ExitFindings, got.Stdout)
		})
	}
}
