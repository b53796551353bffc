package cases

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnDeleteAsksBeforeItAdvisesADeletion(t *testing.T) {
	const exempt = "{metadata: {annotations: {cluster.x-k8s.io/skip-remediation: ''}}}"
	const ofEtcd = "{metadata: {labels: {rke.cattle.io/etcd-role: 'true'}}}"

	for _, row := range []struct {
		name        string
		edits       []dumpEdit
		want        string
		wantCommand bool
	}{
		{name: "workers", want: "delete one at a time", wantCommand: true},
		{
			name: "one worker is exempt", edits: []dumpEdit{{"Machine", "MACHINE1", exempt}},
			want: `Machine MACHINE1 has the annotation \S+skip-remediation.*; delete only MACHINE2 for now`,
		},
		{
			name: "all workers are exempt", edits: []dumpEdit{{"Machine", "MACHINE1", exempt}, {"Machine", "MACHINE2", exempt}},
			want: `skip-remediation, so find out why before you have it replaced$`,
		},
		{name: "the Cluster is paused", edits: []dumpEdit{{"Cluster", "shop", "{spec: {paused: true}}"}}, want: "delete no Machine during the pause"},
		{name: "one Machine is Rancher's member", edits: []dumpEdit{{"Machine", "MACHINE2", ofEtcd}}, want: "does not show that etcd can spare a member"},
		{
			name: "the pool has Rancher's members", edits: []dumpEdit{{"MachineDeployment", "shop-md-0", fmt.Sprintf("{spec: {template: %s}}", ofEtcd)}},
			want: "does not show that etcd can spare a member",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			const outdate = "{spec: {rollout: {strategy: {type: OnDelete, rollingUpdate: null}}, template: {spec: {infrastructureRef: {name: newer}}}}}"
			edits := append([]dumpEdit{{"MachineDeployment", "shop-md-0", outdate}}, row.edits...)
			output := explainEdited(t, "dead-host-a/input.yaml", edits, "md/shop-md-0", "-o", "json")

			var report struct{ Overview []struct{ Advice []string } }
			require.NoError(t, json.Unmarshal(output, &report))
			assert.Regexp(t, row.want, strings.Join(report.Overview[0].Advice, "\n"))
			assert.Equal(t, row.wantCommand, strings.Contains(string(output), "kubectl delete"))
			assert.Equal(t, row.wantCommand, strings.Contains(string(output), "Delete the old Machines"), "the fix of rollout/on-delete-old")
		})
	}
}
