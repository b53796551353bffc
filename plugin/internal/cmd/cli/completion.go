package cli

import (
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const completionsAnnotation = "rollout-pin/values"

// SetCompletions records the values that shell completion offers for a flag.
func SetCompletions(fs *pflag.FlagSet, name string, values ...string) {
	if err := fs.SetAnnotation(name, completionsAnnotation, values); err != nil {
		panic(err) // A missing flag is a programming error.
	}
}

// Completions returns the values that SetCompletions recorded for a flag.
func Completions(f *pflag.Flag) []string { return f.Annotations[completionsAnnotation] }

// KeyPrefixes appends "=" to each name, to complete values of the form KEY=VALUE.
func KeyPrefixes(names []string) []string {
	return lists.Map(names, func(name string) string { return name + "=" })
}
