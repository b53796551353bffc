package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const slowInstanceTime = "2026-12-30T12:00:00Z"

func TestSlowInstance(t *testing.T) {
	const hostEvent = `---
apiVersion: v1
kind: Event
metadata: {name: host.1, namespace: prod}
involvedObject: {kind: HetznerBareMetalHost, name: ax41-3, namespace: prod}
type: Warning
reason: InstallImageNotSuccessful
message: the disk is too small
lastTimestamp: '2026-12-30T11:50:00Z'
`
	for name, test := range map[string]struct {
		edits      []string
		more       string
		want, lack string
	}{
		"a health check deletes it": {want: `(?s)Stuck for 2d.*node startup timeout of 30m`, lack: `the input lacks`},
		"it has outlived the health check's timeout": {
			edits: []string{"nodeStartupTimeoutSeconds: 1800", "nodeStartupTimeoutSeconds: 600"},
			want:  `Stuck for 24m`, lack: `again and again`,
		},
		"Azure Stack HCI has its own controller": {
			edits: []string{"RentedServer", "AzureStackHCI"},
			want:  `-n caph-system deployment/caph-controller-manager`, lack: `capz`,
		},
		"the dump has the Events of its host, but not the host": {
			edits: []string{
				"RentedServer", "HetznerBareMetal",
				"  uid: ce8f9471", "  annotations: {infrastructure.cluster.x-k8s.io/HetznerBareMetalHost: prod/ax41-3}\n  uid: ce8f9471",
			},
			more: hostEvent,
			want: `(?s)HetznerBareMetalHost ax41-3: the disk is too small.*the input lacks HetznerBareMetalHost ax41-3`, lack: `capz`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			input := textedit.All(fixture.Read(t, casetest.Dir(t, "slow-instance-loop")+"/old.yaml"), test.edits...) + test.more
			got := program.RunWithInput(t, input, "explain", "md/elm-cache", "-n", "prod", "-f", "-", "--now", slowInstanceTime)
			assert.Regexp(t, "(?i)"+test.want, got.Stdout, got.Stderr)
			assert.NotRegexp(t, "(?i)"+test.lack, got.Stdout)
		})
	}
}
