package cases

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestOnDeleteAsksBeforeItAdvisesADeletion(t *testing.T) {
	const exempt = "{metadata: {annotations: {cluster.x-k8s.io/skip-remediation: ''}}}"
	const ofEtcd = "{metadata: {labels: {rke.cattle.io/etcd-role: 'true'}}}"
	type finding struct {
		Rule string
		Fix  struct{ Description string }
	}

	for _, row := range []struct {
		name        string
		edits       []dumpEdit
		want        string
		wantCommand bool
	}{
		{name: "workers", want: "delete one at a time", wantCommand: true},
		{
			name: "one worker is exempt", edits: []dumpEdit{{"Machine", "shop-md-0-a-1", exempt}},
			want: `Machine shop-md-0-a-1 has the annotation \S+skip-remediation.*; delete only shop-md-0-a-0, shop-md-0-a-2, shop-md-0-a-3 for now`,
		},
		{
			name: "all workers are exempt", edits: lists.Map([]string{"0", "1", "2", "3"}, func(n string) dumpEdit { return dumpEdit{"Machine", "shop-md-0-a-" + n, exempt} }),
			want: `skip-remediation, so find out why before you have it replaced$`,
		},
		{name: "the Cluster is paused", edits: []dumpEdit{{"Cluster", "shop", "{spec: {paused: true}}"}}, want: "delete no Machine during the pause"},
		{name: "one Machine is Rancher's member", edits: []dumpEdit{{"Machine", "shop-md-0-a-2", ofEtcd}}, want: "etcd may not be able to spare a member"},
		{
			name: "the pool has Rancher's members", edits: []dumpEdit{{"MachineDeployment", "shop-md-0", fmt.Sprintf("{spec: {template: %s}}", ofEtcd)}},
			want: "etcd may not be able to spare a member",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			output := explainEdited(t, "e06-on-delete/input.yaml", row.edits, "md/shop-md-0", "--now", "2026-09-20T10:30:00Z", "-o", "json")

			var report struct {
				Overview []struct{ Advice []string }
				Pools    []struct{ Findings []finding }
			}
			require.NoError(t, json.Unmarshal(output, &report))
			assert.Regexp(t, row.want, strings.Join(report.Overview[0].Advice, "\n"))
			assert.Equal(t, row.wantCommand, strings.Contains(string(output), "kubectl delete"))

			// Without a fix of its own, the finding has that of its rule, which deletes every old Machine.
			old := lists.Filter(report.Pools[0].Findings, func(f finding) bool { return f.Rule == "rollout/on-delete-old" })
			require.Len(t, old, 1)
			if !row.wantCommand {
				assert.Regexp(t, row.want, old[0].Fix.Description)
			}
		})
	}
}
