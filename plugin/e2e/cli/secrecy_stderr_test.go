package cli

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestInputNeverBecomesACICommand(t *testing.T) {
	shop := fixture.InShop(t)
	const command = `(?m)^\s*::error::|##(vso)?\[`
	for _, name := range []string{"::error::x", "a\n::error::x", "a##[warning]x", "##vso[task.complete]"} {
		base := strings.ReplaceAll(shop, "shop-md-0", strconv.Quote(name))
		require.NoError(t, os.WriteFile("base.yaml", []byte(base), 0o600))
		edited := strings.ReplaceAll(base, "v1.32.1", "v1.32.4")
		for _, line := range []string{"check -f - --base base.yaml --no-rollout", "check -f shop.yaml --base base.yaml", "explain -f -", "check --base none -f " + name} {
			for _, format := range program.FormatNames(strings.Fields(line)[0]) {
				got := program.RunPiped(t, edited, line+" -o "+format)
				assert.NotRegexp(t, command, got.Stdout+"\n"+got.Stderr, "%s -o %s", line, format)
			}
		}
		for _, format := range []string{"json", "yaml"} {
			parsed, err := yaml.YAMLToJSON([]byte(program.RunPiped(t, edited, "check -f - --base base.yaml -o "+format).Stdout))
			require.NoError(t, err)
			assert.Contains(t, string(parsed), strconv.Quote(name), "a parser reads the name unchanged")
		}
	}
}

func TestMarkdownMentionsNobody(t *testing.T) {
	base := strings.ReplaceAll(fixture.InShop(t), "shop-md-0", `"@org/team #4711"`)
	require.NoError(t, os.WriteFile("base.yaml", []byte(base), 0o600))
	out := program.RunPiped(t, strings.ReplaceAll(base, "v1.32.1", "v1.32.4"), "check -f - --base base.yaml --no-rollout -o markdown").Stdout
	assert.Contains(t, out, "@org/team")
	assert.NotRegexp(t, `org/team|4711`, regexp.MustCompile("`+[^`]*`+").ReplaceAllString(out, ""))
}
