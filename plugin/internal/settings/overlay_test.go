package settings

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

func TestOverlay(t *testing.T) {
	tests := []struct {
		name                 string
		file, functionConfig string
		want                 string
	}{
		{
			name:           "defaults and keys without a value leave the gate on",
			file:           "{requireApproval: true, noRollout: true, failOn: warning}",
			functionConfig: "{emit: none, noRollout: null}",
			want:           `{"requireApproval": true, "noRollout": true, "failOn": "warning", "emit": "none"}`,
		},
		{
			name:           "false, zero and empty values win",
			file:           "{noRollout: true, maxMachines: 5, unrelated: [a], baseline: known.yaml}",
			functionConfig: "{noRollout: false, maxMachines: 0, unrelated: [], baseline: ''}",
			want:           `{"noRollout": false, "maxMachines": 0}`,
		},
		{
			name:           "a map is replaced as a whole",
			file:           "set: {A: a}",
			functionConfig: "set: {B: b}",
			want:           `{"set": {"B": "b"}}`,
		},
		{
			name:           "a path is relative to the file that sets it",
			file:           "{base: {files: [a]}, approvalsDir: b, baseline: c, lookup: [d], crds: [e], setFrom: [f], modules: [g]}",
			functionConfig: "modules: [own]",
			want: `{"base": {"files": ["ci/a"]}, "approvalsDir": "ci/b", "baseline": "ci/c", "lookup": ["ci/d"],
				"crds": ["ci/e"], "setFrom": ["ci/f"], "modules": ["own"]}`,
		},
		{
			name: "the paths of a release",
			file: "releases: [{name: a, namespace: b, chart: c, values: [d], hiddenValues: {d: [key]}}]",
			want: `{"releases": [{"name": "a", "namespace": "b", "chart": "ci/c", "values": ["ci/d"], "hiddenValues": {"ci/d": ["key"]}}]}`,
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			file, err := config.Parse([]byte(tt.file), filepath.Join("ci", "settings.yaml"))
			require.NoError(t, err)
			functionConfig, err := config.Parse([]byte(tt.functionConfig), "functionConfig")
			require.NoError(t, err)

			got, err := json.Marshal(Overlay(file, functionConfig).Settings)

			require.NoError(t, err)
			assert.JSONEq(t, tt.want, strings.ReplaceAll(string(got), `\\`, "/"))
		})
	}
}
