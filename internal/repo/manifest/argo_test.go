package manifest

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlySomeArgoKindsAreUnits(t *testing.T) {
	const api = "apiVersion: argoproj.io/v1alpha1\n"
	for text, want := range map[string]bool{
		api + "kind: Rollout\n":                                  false,
		api + "kind: AppProject\n---\n" + api + "kind: ArgoCD\n": false,
		api + "kind: Application\n":                              true,
		api + "kind: ApplicationSet\n":                           true,
		api + "kind: ApplicationList\n":                          true,
		api + "kind: {{ .Values.kind }}\n":                       true,
		api + "kind: App{{ .Values.rest }}\n":                    true,
		api + "kind: Workflow\nspec:\n  manifest: |\n    " + api: true,
	} {
		assert.Equal(t, want, ContentMentionedIn(text).Has(Definitions), text)
	}
}
