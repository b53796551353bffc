package check

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

func TestPrintedApproveAfterAFailedDownload(t *testing.T) {
	for _, source := range remoteSourcesOfPool {
		t.Run(source.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			host := newFaultyHost(t)
			host.enterRepository(t, source.files)
			checkInCI := func(code int) string {
				host.fault.Store(&loginMissing)
				return gateSince(t, "HEAD", code, "--changed-only", "--fetch", "-o", "json")
			}
			applyReplacements(t, replacement{"flux/web.yaml", "v1.33.1", "v1.33.2"})
			report := checkInCI(1)

			host.fault.Store(&noFault)
			assert.Contains(t, runPrintedApprove(t, report), "(machines: 3)")
			gateSince(t, "HEAD", 0, "--fetch")
			checkInCI(0)

			applyReplacements(t, replacement{"flux/web.yaml", "v1.33.2", "v1.33.3"})
			checkInCI(1)
		})
	}
}

func TestPrintedApproveDuringAnOutage(t *testing.T) {
	for _, tc := range []struct {
		name, files string
		edit        replacement
	}{
		{"an add-on", releaseInRange("agent", httpRepository, "values: {size: small}"), replacement{"flux/agent.yaml", "small", "large"}},
		{"the values of a pool", platformInGit, replacement{"flux/web.yaml", "v1.33.1", "v1.33.2"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			host := newFaultyHost(t)
			host.enterRepository(t, tc.files)
			host.fault.Store(&noFault)
			gateSince(t, "HEAD", 0, "--fetch")
			cacheOfAuthor := os.Getenv("ROLLOUT_PIN_CACHE")
			checkInCI := func(code int) string {
				t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
				return gateSince(t, "HEAD", code, "--changed-only", "--fetch", "-o", "json")
			}
			host.fault.Store(&answers503)
			applyReplacements(t, tc.edit)
			report := checkInCI(1)

			t.Setenv("ROLLOUT_PIN_CACHE", cacheOfAuthor)
			runPrintedApprove(t, report)

			checkInCI(0)
		})
	}
}

func TestPrintedApproveNamesAHiddenReaderAmongAddOns(t *testing.T) {
	files := platformInGit
	for _, chart := range []string{"agent", "logs", "metrics", "traces"} {
		files += releaseInRange(chart, httpRepository, "interval: 1h")
	}
	newFaultyHost(t).enterRepository(t, files)
	applyReplacements(t, replacement{"flux/web.yaml", "v1.33.1", "v1.33.2"})

	report := gateSince(t, "HEAD", 1)

	assert.Contains(t, report, "Kustomization/fleet/platform '*'")
	assert.NotRegexp(t, "rollout-pin approve .*HelmRelease/", report)
}
