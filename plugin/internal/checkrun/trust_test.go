package checkrun

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// A new setting must be restored from the base, or be listed here with the reason why not.
func TestNoSettingWeakensTheGateUnnoticed(t *testing.T) {
	settings := new(config.Loaded)
	covered := lists.Map(new(Options).relaxations(settings, settings), func(r relaxation) string { return r.setting })
	for _, names := range map[string][]string{
		"it is read from the base":          {"approvalsDir", "fetch", "fetchAllow", "lookup", "unrelated"},
		"it holds the entries of each side": {"machineKinds", "modules"},
		"it is an input of its side":        {"releases", "set", "setFrom"},
		"suppressions.audit lifts it":       {"baseline", "ignore"},
		"--base-ref overrides it":           {"base"},
		"check does not read it":            {"checks", "emit", "prune", "renderPin", "stamp", "stuckAfter"},
	} {
		covered = append(covered, names...)
	}
	assert.ElementsMatch(t, lists.Map(settings.Effective(), func(r config.Row) string { return r.Name }), covered)
}
