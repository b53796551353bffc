package settings

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

func TestInvalidSettingsKeepTheGate(t *testing.T) {
	for name, text := range map[string]string{
		"unknown key":   "noSuchSetting: 1\nnoRollout: true\n",
		"invalid value": "failOn: sometimes\nnoRollout: true\n",
		"repeated key":  "noRollout: true\nnoRollout: false\n",
		"envelope":      "apiVersion: rollout-pin.dev/v1alpha1\nkind: RolloutPin\nspec:\n  typo: 1\n  noRollout: true\n",
		"two documents": "fetch: false\n---\nnoRollout: true\n",
		"conflict":      "noRollout: true\n<<<<<<< HEAD\nfailOn: error\n=======\n",
		"flow style":    "{fetch: true, noRollout: true\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := config.Parse([]byte(text), config.FileName)
			require.Error(t, err)
			assert.True(t, Enabled(salvageSettings([]byte(text), config.FileName).NoRollout))
		})
	}
}

func TestInvalidSettingsKeepWhatIsValid(t *testing.T) {
	text := "failOn: sometimes\nignorePaths: [docs]\nignore:\n- {reason: it has no rule}\n- {rule: pin/*, reason: known}\n"
	kept := salvageSettings([]byte(text), config.FileName)
	assert.Empty(t, kept.FailOn)
	assert.Nil(t, kept.NoRollout)
	assert.Equal(t, []string{"docs"}, kept.IgnorePaths)
	require.Len(t, kept.Ignore, 1)
	assert.Equal(t, "pin/*", kept.Ignore[0].Rule)
}

func TestUnparsedSettingsWeakenNothing(t *testing.T) {
	kept := salvageSettings([]byte("failOn: never\nunrelated: [a\n# noRollout: true\n"), config.FileName)
	assert.Equal(t, new(config.Loaded), kept)
}
