package preflight

import (
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// recordedGlobalFlags are the global flags that affect the generated files. The others are not
// recorded, because kubectl's connection flags can hold credentials.
var recordedGlobalFlags = []string{"namespace", "config"}

// commandToRegenerate returns a shell command that repeats this run of `preflight init` with
// --overwrite. jobArgs are the arguments after --.
func commandToRegenerate(cmd *cobra.Command, jobArgs []string) string {
	words := []string{"kubectl", "rollout-pin", "preflight", "init", cmd.Name()}
	global := cmd.InheritedFlags()
	cmd.Flags().Visit(func(flag *pflag.Flag) {
		if flag.Name == "write" || flag.Name == "overwrite" {
			return
		}
		if global.Lookup(flag.Name) == nil || slices.Contains(recordedGlobalFlags, flag.Name) {
			words = append(words, wordsOf(flag)...)
		}
	})
	words = append(words, "--overwrite")
	if len(jobArgs) > 0 {
		words = append(append(words, "--"), jobArgs...)
	}

	for i, word := range words {
		words[i] = quoteOnOneLine(mask.Text(word))
	}
	return strings.Join(words, " ")
}

// wordsOf returns the arguments that give a flag its current value.
func wordsOf(flag *pflag.Flag) []string {
	name := "--" + flag.Name
	if flag.Value.Type() == "bool" {
		return []string{strings.TrimSuffix(name+"="+flag.Value.String(), "=true")}
	}
	list, isRepeatable := flag.Value.(pflag.SliceValue)
	if !isRepeatable {
		return []string{name, flag.Value.String()}
	}

	var words []string
	for _, value := range list.GetSlice() {
		words = append(words, name, value)
	}
	return words
}

// quoteOnOneLine quotes a word for a shell. A line break would end the YAML comment that holds the
// command, so a word with unprintable characters is written as $'first\nsecond'.
func quoteOnOneLine(word string) string {
	if !strings.ContainsFunc(word, func(r rune) bool { return !strconv.IsPrint(r) }) {
		return workdir.ShellQuote(word)
	}
	quoted := strconv.Quote(word)
	return "$'" + strings.ReplaceAll(quoted[1:len(quoted)-1], "'", `\'`) + "'"
}
