package planned

import (
	"testing"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/stretchr/testify/assert"
)

func TestAllConstraintsOfAProviderCount(t *testing.T) {
	e := &evaluation{plan: &Plan{config: &tfjson.Config{ProviderConfigs: map[string]*tfjson.ProviderConfig{
		"azurerm":             {FullName: "azurerm", VersionConstraint: ">= 3.0"},
		"azurerm.other":       {FullName: "azurerm"},
		"module.pool:azurerm": {FullName: "azurerm", VersionConstraint: "< 4.0"},
		"aws":                 {FullName: "aws", VersionConstraint: ">= 5.0"},
	}}}}

	_, constraint := e.providerSettings(&Resource{change: &tfjson.ResourceChange{ProviderName: "azurerm"}}, "")
	assert.Equal(t, "< 4.0, >= 3.0", constraint)
}
