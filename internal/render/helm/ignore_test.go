package helm

import (
	"io/fs"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/ignore"
)

func TestIgnoredArchivesAtTheTopLeaveSubcharts(t *testing.T) {
	rules := parseIgnoreRules("/*.tgz\r\n")
	assert.True(t, rules.ignore("pools-1.0.0.tgz", false))
	assert.False(t, rules.ignore("charts/pools-1.0.0.tgz", false))
}

func TestIgnoreRulesAgreeWithHelmOnLinux(t *testing.T) {
	if os.PathSeparator != '/' {
		t.Skip("Helm matches in another way here")
	}
	chart := fstest.MapFS{"a.tgz": {}, "charts/a.tgz": {}, "files/b": {}, "files/deep/files": {}, "templates/.swap": {}, "templates/a.yaml": {}}
	for _, text := range []string{"", "# *", "*.tgz", "/*.tgz", "files/", "/files/", "files/*", "*/?", " files ", "!*.tgz", "!files/", `a\.tgz`, "b\n\n[a-c].yaml"} {
		t.Run(text, func(t *testing.T) {
			want, err := ignore.Parse(strings.NewReader(text))
			require.NoError(t, err)
			want.AddDefaults()
			require.NoError(t, fs.WalkDir(chart, ".", func(name string, _ fs.DirEntry, _ error) error {
				info, err := chart.Stat(name)
				if err == nil && name != "." {
					assert.Equal(t, want.Ignore(name, info), parseIgnoreRules(text).ignore(name, info.IsDir()), name)
				}
				return err
			}))
		})
	}
}
