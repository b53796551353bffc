package verdict

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestAnErrorAboutANamesake(t *testing.T) {
	judged := &upgrade.Judged{Change: &topology.Change{New: &topology.Cluster{Object: &model.Object{Origin: model.Origin{File: "a.yaml"}}}}}
	judged.Folder = "east"
	for name, c := range map[string]struct {
		folder, file string
		want         bool
	}{
		"in the Cluster's own target":    {"east", "b.yaml", false},
		"in another target":              {"west", "a.yaml", true},
		"in the Cluster's own file":      {"", "a.yaml", false},
		"in the file of another Cluster": {"", "b.yaml", true},
		"in a patch":                     {"", "patch.yaml", false},
	} {
		t.Run(name, func(t *testing.T) {
			finding := model.Finding{Folder: c.folder, Position: model.Position{File: c.file}}
			assert.Equal(t, c.want, isAboutOtherCluster(finding, judged, []string{"a.yaml", "b.yaml"}))
		})
	}
}
