package topology

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The advice about a pin that changes with the topology version is an order that
// leads where the user wants to be.
func TestOrderOfPinAndTopologyVersion(t *testing.T) {
	tests := []struct {
		name     string
		old, new exampleCluster
		want     string
	}{
		{name: "first pin", old: cluster("v1.32.0", "md-0"), new: cluster("v1.33.0", "md-0@v1.32.0"), want: "set the pin first"},
		{name: "pin that is raised", old: cluster("v1.33.0", "md-0@v1.32.0"), new: cluster("v1.34.0", "md-0@v1.33.0"), want: "upgrade the Cluster to v1.34.0 first"},
		{name: "pin too far behind", old: cluster("v1.33.0", "md-0@v1.30.0"), new: cluster("v1.34.0", "md-0@v1.31.0"), want: "^raise .*; then set topology.version"},
		{name: "pin that is removed", old: cluster("v1.33.0", "md-0@v1.33.0"), new: cluster("v1.34.0", "md-0"), want: "^remove the pin .*; then set topology.version"},
		{name: "pin that is lowered", old: cluster("v1.33.0", "md-0@v1.33.0"), new: cluster("v1.34.0", "md-0@v1.32.0"), want: "^correct the reported errors"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			_, got := evaluate(t, gateOn(), []string{tt.new.manifest()}, tt.old.stored())

			warnings := lists.Filter(got.Findings, func(f model.Finding) bool { return f.Rule == withTopologyChangeID })
			if assert.Len(t, warnings, 1) {
				assert.Regexp(t, tt.want, warnings[0].Fix.Description)
			}
		})
	}
}

// In each of these upgrades, the rules alone would advise different orders.
func TestRefusedChangeHasOneOrderOfSteps(t *testing.T) {
	tests := []struct{ name, oldPool, newPool string }{
		{name: "first pin at the new version", oldPool: "md-0", newPool: "md-0@v1.35.0"},
		{name: "pin far behind is raised to the new version", oldPool: "md-0@v1.31.0", newPool: "md-0@v1.35.0"},
		{name: "pin far behind is removed", oldPool: "md-0@v1.31.0", newPool: "md-0"},
		{name: "pin one minor behind is removed", oldPool: "md-0@v1.33.0", newPool: "md-0"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			_, got := evaluate(t, gateOn(), []string{cluster("v1.35.0", tt.newPool).manifest()}, cluster("v1.34.0", tt.oldPool).stored())

			assert.True(t, got.Refused)
			for _, f := range got.Findings {
				if f.Severity == model.Error || f.Rule == withTopologyChangeID {
					assert.Equal(t, strings.Join(got.NextEdits, "; then "), f.Fix.Description, f.Rule)
				}
			}
		})
	}
}
