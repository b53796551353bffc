package conditions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOpen(t *testing.T) {
	for text, open := range map[string]bool{
		"Ready Unknown": true, "Ready True": false, "RollingOut True": true, "UpToDate False": true, "UpToDate Unknown": false,
		"ValidGeneratedPayload Unknown": false, "Paused True": false, "AutoscalingEnabled False ValidationFailed": true,
		"Reconciled Unknown": true, "VMRunning True": false, "PoolCreating False": false, "PoolUpdating True": true,
		"Degraded True": true, "Degraded False": false, "LiveMigratable False": false, "Optional False AsExpected": false,
		"ValidArchPlatform False InvalidArchPlatform the release has no arm64 image":                    true,
		"ValidArchPlatform False InvalidArchPlatform CPU arch amd64 is not supported for platform: IBM": false,
	} {
		f := append(strings.SplitN(text, " ", 4), "", "")
		assert.Equal(t, open, IsAbnormal(Condition{Type: f[0], Status: f[1], Reason: f[2], Message: f[3]}), text)
	}
}
