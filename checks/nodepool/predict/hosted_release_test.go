package predict

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
)

func TestHostedClusterRelease(t *testing.T) {
	hosted := func(release, metadata, spec string) string {
		return "apiVersion: hypershift.openshift.io/v1beta1\nkind: HostedCluster\nmetadata: {name: demo, " + metadata +
			"}\nspec: {release: {image: 'example.com/ocp-release" + release + "'}, " + spec + "}\n"
	}
	at := func(release string) string { return hosted(":"+release+"-multi", "", "") }
	const sdn, skip = "networking: {networkType: OpenShiftSDN}", "annotations: {" + nodepool.AnnotationSkipValidation + ": 'true'}"
	for name, test := range map[string]struct{ changed, base, want string }{
		"an older minor":          {at("4.19.5"), at("4.20.3"), hostedRefused.ID},
		"an older patch":          {at("4.20.1"), at("4.20.3"), ""},
		"validation is off":       {hosted(":4.19.5-multi", skip, ""), at("4.20.3"), ""},
		"a refused edit reverted": {at("4.19.5"), at("4.20.3") + "status: {version: {desired: {version: 4.19.5}}}", ""},
		"an upgrade reverted":     {at("4.19.5"), at("4.20.3") + "status: {version: {history: [{state: Partial, version: 4.20.3}, {state: Completed, version: 4.19.5}]}}", hostedRefused.ID},
		"OpenShiftSDN":            {hosted(":4.15.1-multi", "", sdn), hosted(":4.14.1-multi", "", sdn), hostedRefused.ID},
		"a skipped minor":         {at("4.20.3"), at("4.18.5"), hostedMinorSkipped.ID},
		"from 4.22 to 5.0":        {at("5.0.1"), at("4.22.5"), ""},
		"a digest":                {hosted("@sha256:abc", "", ""), at("4.20.3"), "release-version"},
	} {
		changed, err := manifests.Read(test.changed)
		require.NoError(t, err)
		base, err := manifests.Read(test.base)
		require.NoError(t, err)
		_, result := Evaluate(&Input{New: changed, Base: base})
		var got []string
		for _, f := range result.Findings {
			got = append(got, f.Rule)
		}
		for _, n := range result.NotEvaluated {
			got = append(got, n.ID)
		}
		assert.ElementsMatch(t, strings.Fields(test.want), got, name)
	}
}
