package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestVariablesOfExtensions(t *testing.T) {
	edit := func(text, from, to string) string {
		require.Contains(t, text, from)
		return strings.Replace(text, from, to, 1)
	}
	patching := edit(sample.Classes, "  patches:\n", "  patches:\n  - name: site\n    external: {generatePatchesExtension: patch.site}\n")
	discovering := edit(patching, "patch.site}", "patch.site, discoverVariablesExtension: variables.site}")
	discovered := edit(discovering, "kind: ClusterClass\n",
		"kind: ClusterClass\nstatus: {variables: [{name: zone, definitions: [{from: site, required: false, schema: {openAPIV3Schema: {type: string}}}]}]}\n")
	withZone := func(c sample.Cluster) string {
		return edit(c.YAML(), "    variables:\n", "    variables:\n    - {name: zone, value: north}\n")
	}
	base := withZone(sample.Cluster{})

	const (
		stays   = "plane=no md-0=no md-1=no"
		unknown = "plane=unknown md-0=unknown md-1=unknown"
		refused = "plane=refused md-0=refused md-1=refused"
	)
	for name, c := range map[string]struct {
		class, cluster, want string
		assumed              bool
	}{
		"unchanged":             {class: discovering, cluster: base, want: stays},
		"scaled":                {class: discovering, cluster: edit(base, "replicas: 2", "replicas: 9"), want: stays, assumed: true},
		"health checks":         {class: discovering, cluster: withZone(sample.Cluster{Pool: "healthCheck: {enabled: false}"}), want: stays},
		"its variable":          {class: discovering, cluster: edit(base, "north", "south"), want: unknown},
		"its variable is gone":  {class: discovering, cluster: sample.Cluster{}.YAML(), want: unknown},
		"an override":           {class: discovering, cluster: withZone(sample.Cluster{Pool: "variables: {overrides: [{name: zone, value: east}]}"}), want: "plane=no md-0=unknown md-1=no"},
		"the version":           {class: discovering, cluster: withZone(sample.Cluster{Version: "v1.32.4"}), want: "plane=yes md-0=yes md-1=yes"},
		"the status defines it": {class: discovered, cluster: edit(base, "north", "south"), want: unknown},
		"the status lacks it":   {class: discovered, cluster: edit(base, "name: zone", "name: zones"), want: refused},
		"nothing discovers it":  {class: patching, cluster: edit(base, "north", "south"), want: refused},
	} {
		t.Run(name, func(t *testing.T) {
			got, result := evaluate(t, documents(c.cluster, c.class), documents(base, c.class))
			assert.Equal(t, c.want, verdicts(got))

			assumptions := lists.Filter(result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "tool-assumed" })
			assert.Equal(t, c.assumed, len(assumptions) > 0)
		})
	}
}
