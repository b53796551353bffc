package topology

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// The advice about a pin that changes with the topology version is an order that
// leads where the user wants to be.
func TestOrderOfPinAndTopologyVersion(t *testing.T) {
	for name, v := range map[string]struct {
		old, new exampleCluster
		want     string
	}{
		"first pin":          {cluster("v1.32.0", "md-0"), cluster("v1.33.0", "md-0@v1.32.0"), "set the pin first"},
		"pin that is raised": {cluster("v1.33.0", "md-0@v1.32.0"), cluster("v1.34.0", "md-0@v1.33.0"), "upgrade the topology to v1.34.0 first"},
		"pin too far behind": {cluster("v1.33.0", "md-0@v1.30.0"), cluster("v1.34.0", "md-0@v1.31.0"), "raise the pin first"},
	} {
		t.Run(name, func(t *testing.T) {
			_, got := evaluate(t, gateOn(), []string{v.new.manifest()}, v.old.stored())
			var advice []string
			for _, f := range got.Findings {
				if f.Rule == "pin/with-topology-change" {
					advice = append(advice, f.Fix.Description)
				}
			}
			assert.Len(t, advice, 1)
			assert.Contains(t, append(advice, "")[0], v.want)
		})
	}
}
