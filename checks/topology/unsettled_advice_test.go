package topology

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestAnUnsettledPoolOfMembersIsNotToldToDeleteThem(t *testing.T) {
	const ofEtcd = "metadata: {labels: {rke.cattle.io/etcd-role: 'true'}}"
	const deleteThem, keepThem = "delete the pool's outdated Machines", "etcd may not be able to spare a member"

	for _, row := range []struct{ name, inEntry, inClass, want string }{
		{name: "workers", want: deleteThem},
		{name: "the entry has the label", inEntry: ofEtcd, want: keepThem},
		{name: "the class has the label", inClass: ofEtcd, want: keepThem},
		{name: "a class of v1beta1 has the label", inClass: "template: {" + ofEtcd + "}", want: keepThem},
	} {
		t.Run(row.name, func(t *testing.T) {
			const entry, workerClass = "        name: md-0\n", "    - class: workers\n"
			desired := textedit.First(cluster("v1.32.1", "md-0").manifest(), entry, entry+"        rollout: {strategy: {type: OnDelete}}\n        "+row.inEntry+"\n")
			class := textedit.First(classYAML(sampleClass), workerClass, workerClass+"      "+row.inClass+"\n")
			base := scene{without: []string{"class"}, nodes: map[string]string{"md-0": "v1.30.0"}}.documents(cluster("v1.31.4", "md-0"))

			_, got := evaluate(t, gateOn(), []string{desired}, append(base, class)...)

			refused := lists.Filter(got.Findings, func(f model.Finding) bool { return f.Rule == machineDeploymentNotSettledID })
			require.Len(t, refused, 1)
			advice := refused[0].Fix.Description
			assert.Contains(t, advice, row.want)
			assert.Equal(t, row.want == deleteThem, strings.Contains(advice, "delete "), advice)
		})
	}
}
