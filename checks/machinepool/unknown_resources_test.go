package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestVersionRulesAreNotEvaluatedOnAnUnknownCloud(t *testing.T) {
	for _, resourceType := range []string{"exoscale_instance_pool", "alicloud_ess_scaling_group", "example_instance_pool"} {
		t.Run(resourceType, func(t *testing.T) {
			result := evaluated(t, `-- module/main.tf --
variable "replicas" { type = number }
variable "bootstrap_data" { type = string }
variable "kubernetes_version" { type = string }
resource "`+resourceType+`" "pool" {
  size      = var.replicas
  user_data = var.bootstrap_data
}
`)
			var skipped []string
			for _, note := range result.NotEvaluated {
				skipped = append(skipped, note.Rules...)
			}
			assert.Subset(t, skipped, []string{"pool/version-not-delivered", "pool/version-suffix"})
		})
	}
}
