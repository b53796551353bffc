package chart

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

func TestWhatATemplateHolds(t *testing.T) {
	for text, want := range map[string][]kinds.Link{
		"kind: Namespace\nmetadata:\n  name: clusters\n":                              {{Kind: "Namespace", Name: "clusters"}},
		"kind: Namespace\nmetadata:\n  name: {{ .Values.namespace }}\n":               nil,
		"kind: ConfigMap\nmetadata:\n  name: a-{{ .Release.Name }}\n":                 {{Kind: "ConfigMap"}},
		"kind: ExternalSecret\nmetadata:\n  name: login\n":                            nil,
		"kind: Secret\nmetadata:\n  name: {{ .Values.name }}\ndata:\n  id_rsa.pub: a": {{Kind: "Secret"}},
	} {
		var b limits
		b.widen(text)
		require.ElementsMatch(t, want, lists.Filter(b.holds, b.mayMatter), text)
	}
}
