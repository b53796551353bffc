package plugin

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// everyCommand has the root and all commands below it.
func everyCommand() []*cobra.Command {
	out := []*cobra.Command{NewRootCommand("kubectl rollout-pin", genericiooptions.NewTestIOStreamsDiscard())}
	for i := 0; i < len(out); i++ {
		out = append(out, out[i].Commands()...)
	}
	return out
}

func printed(t *testing.T, args ...string) string {
	t.Helper()
	var out, errOut strings.Builder
	code := Main(t.Context(), append([]string{"kubectl-rollout_pin"}, args...), strings.NewReader(""), &out, &errOut)
	require.Zero(t, code, errOut.String())
	return out.String()
}

func helpOf(t *testing.T, cmd *cobra.Command) string {
	t.Helper()
	words := strings.Fields(cmd.CommandPath())[2:]
	return printed(t, append(words, "--help")...)
}

func TestHelpFitsEightyColumns(t *testing.T) {
	texts := map[string]string{"options": printed(t, "options")}
	for _, cmd := range everyCommand() {
		texts[cmd.CommandPath()] = helpOf(t, cmd)
	}
	cacheDir := everyCommand()[0].Flag("cache-dir").DefValue // a path of any length
	for command, text := range texts {
		for _, line := range strings.Split(strings.ReplaceAll(text, cacheDir, ""), "\n") {
			assert.LessOrEqual(t, len(line), 80, "%s: %s", command, line)
		}
	}
}

func TestHelpLosesNoWord(t *testing.T) {
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	for _, cmd := range everyCommand() {
		help := words(strings.ReplaceAll(helpOf(t, cmd), " \\\n", " "))
		assert.Contains(t, help, words(cmd.Long), cmd.CommandPath())
		for _, line := range strings.Split(cmd.Example, "\n") {
			if !strings.HasPrefix(line, "  #") {
				assert.Contains(t, help, words(line), cmd.CommandPath())
			}
		}
		if !cmd.HasSubCommands() {
			assert.Contains(t, help, words(cmd.UseLine()), cmd.CommandPath())
		}
	}
}

func TestHelpListsEveryCommandAndFlagOnce(t *testing.T) {
	flagLine := regexp.MustCompile(`(?m)^(?:  -\w, |      )--([\w-]+)`)
	listedIn := func(text string) []string {
		return lists.Map(flagLine.FindAllStringSubmatch(text, -1), func(match []string) string { return match[1] })
	}
	shared := listedIn(printed(t, "options"))
	var withCommon []string
	for _, cmd := range everyCommand() {
		help := helpOf(t, cmd)
		for _, sub := range cmd.Commands() {
			assert.Equal(t, 1, strings.Count(help, "\n  "+sub.Name()+"  "), sub.CommandPath())
		}
		listed := listedIn(help)
		assert.Equal(t, lists.Distinct(listed), listed, cmd.CommandPath())
		documented := slices.Concat(listed, shared)
		if !cmd.HasParent() {
			documented = append(documented, "version") // the help lists the command of that name
		}
		assert.Subset(t, documented, lists.Map(visibleFlags(cmd.LocalFlags()), func(f *pflag.Flag) string { return f.Name }), cmd.CommandPath())

		common := commonFlags[subcommandPath(cmd)]
		if len(common) == 0 {
			assert.LessOrEqual(t, len(listed), 8, "name the common flags of %s", cmd.CommandPath())
			continue
		}
		withCommon = append(withCommon, subcommandPath(cmd))
		assert.Equal(t, common, listed[:len(common)], cmd.CommandPath())
	}
	require.ElementsMatch(t, slices.Collect(maps.Keys(commonFlags)), withCommon)
}

func TestHelpOfCheck(t *testing.T) {
	help := printed(t, "check", "--help")
	require.Regexp(t, `(?s)^Check a change .*\nExamples:\n.*\nCommon options:\n.*\nGate options:\n +--no-rollout .*\n +--max-machines .*\nUsage:\n`, help)
	require.Contains(t, help, "  kubectl rollout-pin check -f clusters/ --base dump/ \\\n    --feature-gates ")
}

func TestHelpLeavesDetailsToTheReference(t *testing.T) {
	for _, cmd := range everyCommand()[1:] {
		for _, f := range visibleFlags(cmd.LocalNonPersistentFlags()) {
			summary, _, _ := strings.Cut(f.Usage, "\n")
			assert.LessOrEqual(t, len(summary), 110, "%s --%s: move the details to a second line", cmd.CommandPath(), f.Name)
		}
	}

	help := printed(t, "explain", "--help")
	assert.Contains(t, help, "explain only shard I of N")
	assert.NotContains(t, help, "Indexed Job")
	assert.Contains(t, help, "reference.md")
}
