package render

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func TestChangedOutputUnderSemanticVersions(t *testing.T) {
	for versions, want := range map[[2]string]Verdict{
		{"1.9.0", "1.10.0"}:     OK,
		{"1.0.0-rc.1", "1.0.0"}: OK,
		{"1.0.0", "1.0.0-rc.1"}: VersionLowered,
		{"1.0.0", "v1.0.0+b"}:   MissingBump,
		{"7", "0.1.0"}:          OK,
		{"v1", "v2"}:            OK,
		{"1.9", "1.10"}:         OK,
		{"v1", "1.0.0"}:         MissingBump,
		{"2024.01.5", "2024.1"}: VersionLowered,
	} {
		base, err := ParseVersion(versions[0])
		require.NoError(t, err)
		head, err := ParseVersion(versions[1])
		require.NoError(t, err)
		changed := Comparison{Base: &Side{Version: base}, Head: &Side{Version: head, Digests: Digests{Fingerprint: "other"}}}
		assert.Equal(t, want, changed.Verdict(), versions)
	}
	for _, text := range []string{"", "+1", "latest", "1.2.3.4"} {
		_, err := ParseVersion(text)
		assert.Error(t, err, text)
	}
}

func TestPinKeepsShortVersions(t *testing.T) {
	for _, text := range []string{"v1", "1.0", "1.10", "1-rc.1", "2024.01.5"} {
		stored, err := yaml.Marshal(Pinned{SemanticVersion: text})
		require.NoError(t, err)
		var read Pinned
		require.NoError(t, yaml.Unmarshal(stored, &read))
		assert.Equal(t, text, read.Side().Version.Text())
	}
}
