package cases

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReportsSayOnce(t *testing.T) {
	for _, test := range []struct {
		name               string
		atTop, once, never []string
	}{
		{
			name:  "argo-exclude",
			atTop: []string{"removes 1 pool from Argo CD, which most likely leaves 4 machines running"},
			once:  []string{"kubectl delete machinedeployment.cluster.x-k8s.io web -n fleet"},
			never: []string{"may roll", "ay be deleted", "may delete 4 machines:"},
		},
		{
			name:  "argo-exclude-manual-sync",
			atTop: []string{"needs an approval: removes 1 pool from Argo CD, which most likely leaves 4 machines running"},
			once:  []string{"kubectl delete"},
			never: []string{"unknown whether anything rolls", "input is missing", "may be deleted", "two commits", "is not applied"},
		},
		{name: "p02-md-bootstrap-ref", atTop: []string{"rolls 4 machines"}, once: []string{"no new machine can be created"}},
		{name: "np-invalid-config-a", once: []string{"holds a Tuned"}},
		{name: "chart-name-before-strategy-a", once: []string{"use separate commits, and let each sync"}},
		{name: "normal-scaling-without-a-date", once: []string{"Before you wait"}, never: []string{"you can wait"}},
		{name: "approval-owned-pool-fbd96e67", once: []string{"kubectl delete machinedeployment", "kubectl delete nodepool"}},
		{name: "old-definition-prunes-a", once: []string{"can sync the new files"}},
		{name: "unknown-names-input-a", once: []string{"behind an HTTPS proxy"}, never: []string{" ... "}},
		{name: "v14-nodes-not-known", once: []string{"add the templates", "DockerMachineTemplate general-cp"}},
		{name: "np-blocker", once: []string{"orchard is provisioning"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			dirs, err := filepath.Glob("../../../testdata/cases/*/" + test.name)
			require.NoError(t, err)
			require.Len(t, dirs, 1)
			dir, err := filepath.Abs(dirs[0])
			require.NoError(t, err)
			c, err := load(dir)
			require.NoError(t, err)

			reports := printReports(t, dir, c, reportingRuns(c)[0])
			require.Len(t, reports, 2)
			for _, report := range reports {
				top := strings.Join(strings.Split(report.body, "\n")[:5], "\n")
				for _, text := range test.atTop {
					assert.Contains(t, top, text)
				}
				for _, text := range test.once {
					assert.Equal(t, 1, strings.Count(report.body, text), "%s in\n%s", text, report.body)
				}
				for _, text := range test.never {
					assert.NotContains(t, report.body, text)
				}
			}
		})
	}
}
