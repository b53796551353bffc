package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestWhatATemplateHolds(t *testing.T) {
	for text, want := range map[string][]kinds.Link{
		"kind: Namespace\nmetadata:\n  name: clusters\n":                              {{Kind: "Namespace", Name: "clusters"}},
		"kind: Namespace\nmetadata:\n  name: {{ .Values.namespace }}\n":               {{Kind: "Namespace"}},
		"kind: ConfigMap\nmetadata:\n  name: a-{{ .Release.Name }}\n":                 {{Kind: "ConfigMap"}},
		"kind: ExternalSecret\nmetadata:\n  name: login\n":                            nil,
		"kind: Secret\nmetadata:\n  name: {{ .Values.name }}\ndata:\n  id_rsa.pub: a": {{Kind: "Secret"}},
	} {
		var b outputBounds
		b.addText(text)
		require.ElementsMatch(t, want, lists.Filter(b.objects, b.mayReachNodes), text)
	}
}

func TestWhichTemplatesAreUnrelatedWithAnyValues(t *testing.T) {
	const service = "apiVersion: v1\nkind: Service\n"
	for name, tc := range map[string]struct {
		template string
		want     bool
	}{
		"one of a built-in kind":       {service, true},
		"none without a kind":          {"# nothing\n", false},
		"no ConfigMap":                 {"kind: ConfigMap\n", false},
		"no Secret":                    {"kind: Secret\n", false},
		"no Namespace":                 {"kind: Namespace\n", false},
		"no CRD":                       {"kind: CustomResourceDefinition\n", false},
		"no list":                      {"kind: ServiceList\n", false},
		"no custom resource":           {"kind: Widget\n", false},
		"none with a computed API":     {"apiVersion: {{ .Values.api }}\nkind: Service\n", false},
		"none that names a unit":       {service + "ref: helm.toolkit.fluxcd.io/v2\n", false},
		"none that prints documents":   {service + "---\n{{ toYaml .Values.more }}\n", false},
		"no controller of Cluster API": {"kind: Deployment\nlabel: cluster.x-k8s.io\n", false},
		"no controller of HyperShift":  {"kind: Deployment\nimage: hypershift\n", false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, givesOnlyHarmlessKinds(tc.template)) })
	}
}
