package ownership

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestRolesOfManagers(t *testing.T) {
	for managers, want := range map[string][]Role{
		"kustomize-controller/Apply kubectl-client-side-apply/Update kubectl-patch/Update": {Applier, Manual, Manual},
		"argocd-controller/Update kubectl/Apply alice/Apply":                               {Applier, Manual, Other},
		"fleetagent/Update kubectl-client-side-apply/Update capi-topology/Apply":           {Applier, Manual, Other},
		"terraform/Apply kubectl/Apply manager/Update":                                     {Applier, Manual, Other},
		"kubectl-client-side-apply/Update kubectl-patch/Update kubectl-edit/Update":        {Applier, Other, Manual},
		"script/Update kubectl-patch/Update":                                               {Applier, Other},
	} {
		for _, content := range []string{"spec", "data"} {
			var entries []string
			for _, manager := range strings.Fields(managers) {
				who, operation, _ := strings.Cut(manager, "/")
				entries = append(entries, fmt.Sprintf(`{manager: %s, operation: %s, fieldsV1: {"f:%s": {"f:a": {}}}}`, who, operation, content))
			}
			var node yaml.Node
			require.NoError(t, yaml.Unmarshal([]byte("metadata: {managedFields: ["+strings.Join(entries, ", ")+"]}"), &node))

			var got []Role
			for _, m := range Managers(model.NewObject(&node, model.Origin{})) {
				got = append(got, m.Role)
			}
			assert.Equal(t, want, got, "%s, writing %s", managers, content)
		}
	}
}
