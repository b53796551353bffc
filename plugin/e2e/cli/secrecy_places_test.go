package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// unremarkable are made-up credentials that only their place gives away. Each has a part that no
// format escapes.
var unremarkable = map[string]string{
	"6f1c2a9e-41d7-4b0a-93c5-7de20b8a51f4": "7de20b8a51f4",
	"Harbour_2026!":                        "Harbour",
	"sunshine":                             "sunshine",
	"84629173":                             "84629173",
}

const failingPool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: moss, namespace: clusters, creationTimestamp: "2026-03-01T00:00:00Z"}
spec: {clusterName: glade, replicas: 2, management: {upgradeType: Replace}, platform: {type: Azure}, release: {image: "example.com/release:4.19.9-multi"}}
status:
  replicas: 0
  conditions:
  - {type: AllMachinesReady, status: "False", reason: ProvisioningFailed, lastTransitionTime: "2026-03-01T00:00:00Z", message: "crictl pull --creds puller:VALUE failed"}
---
apiVersion: v1
kind: Event
metadata: {name: moss.1, namespace: clusters}
involvedObject: {apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, name: moss, namespace: clusters}
type: Warning
reason: ReconcileError
lastTimestamp: "2026-03-01T23:59:00Z"
message: "login with role_id=nodes secret_id=VALUE failed: token expired"
`

const markedFields = `{passcode: VALUE, args: [--token, "VALUE"], proxyUser: "robot:VALUE", hook: "racadm -u root -p VALUE"}`

func TestNoOutputHasAValueThatItsPlaceMarks(t *testing.T) {
	for value, trace := range unremarkable {
		t.Run(trace, func(t *testing.T) {
			t.Chdir(t.TempDir())
			machines := func(side, fields string) string {
				return strings.ReplaceAll(machineWith("AWSMachineTemplate", fields), "SIDE", side)
			}
			files := fmt.Sprintf("-- dump.yaml --\n%s-- old/all.yaml --\n%s-- new/all.yaml --\n%s",
				failingPool, machines("old", "{passcode: a, args: [--token, a], proxyUser: a}"), machines("new", markedFields))
			fixture.Unpack(t, ".", strings.ReplaceAll(files, "VALUE", value))

			search := func(stdin, line string) string {
				got := program.RunPiped(t, stdin, line)
				assert.NotEqual(t, program.ExitFailed, got.Code, "%s\n%s", line, got.Stderr)
				assert.NotContains(t, got.Stdout+got.Stderr, trace, line)
				return got.Stdout
			}
			const explain = "explain -A -f dump.yaml --now 2026-03-02T00:00:00Z"
			assert.Contains(t, search("", explain+" -o json"), "--creds puller:REDACTED failed")
			for _, line := range []string{explain, "check -f new --base old --require-approval"} {
				for _, format := range program.FormatNames(strings.Fields(line)[0]) {
					search("", line+" -o "+format)
				}
			}
			search(resourceListOf(t, "new/all.yaml"), "fn")
			search("", "snapshot -f new -o json")

			// What a snapshot leaves out is no change from a base that has it.
			require.NoError(t, os.WriteFile("snapshot.yaml", []byte(search("", "snapshot -f new")), 0o600))
			compared := search("", "check -f snapshot.yaml --base new -o json")
			assert.NotContains(t, compared, "admission/")
			assert.NotContains(t, compared, "(changed)")
		})
	}
}

func TestNoOutputHasACredentialUnderAHarmlessKey(t *testing.T) {
	for name, value := range map[string]string{
		"openssl":         "openssl enc -d -k madeup",
		"webhook":         "https://hooks.slack.com/services/T0/B0/madeup",
		"percent-encoded": "user%3Da%26password%3Dmadeup",
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			side := func(name, value string) string {
				machines := strings.ReplaceAll(machineWith("AWSMachineTemplate", "{notify: '"+value+"'}"), "SIDE", name)
				return fmt.Sprintf("-- %s/all.yaml --\n%s-- %[1]s.yaml --\nnotify: '%[3]s'\n", name, machines, value)
			}
			fixture.Unpack(t, ".", side("old", "nobody")+side("new", value))

			lines := []string{"snapshot -f new", "render-version diff old.yaml new.yaml", "render-version diff old.yaml new.yaml -o json"}
			for _, format := range program.FormatNames("check") {
				lines = append(lines, "check -f new --base old --require-approval -o "+format)
			}
			for _, line := range lines {
				got := program.RunPiped(t, "", line)
				assert.NotEqual(t, program.ExitFailed, got.Code, "%s\n%s", line, got.Stderr)
				assert.NotContains(t, got.Stdout+got.Stderr, "madeup", line)
			}
		})
	}
}
