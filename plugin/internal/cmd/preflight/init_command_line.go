package preflight

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// recordedGlobalFlags are the global flags that affect the generated files. The others are not
// recorded, because kubectl's connection flags can hold credentials.
var recordedGlobalFlags = []string{"namespace", "config"}

// commandToRegenerate returns a shell command that repeats this run of `preflight init` with
// --overwrite. jobArgs are the arguments after --.
func commandToRegenerate(cmd *cobra.Command, jobArgs []string) string {
	words := []string{cmd.Name()}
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
	return "kubectl rollout-pin preflight init" + shell.Suffix(lists.Map(words, mask.Text))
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
