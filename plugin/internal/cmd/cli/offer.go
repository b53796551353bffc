package cli

import (
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const offerAnnotation = "rollout-pin/values"

// Offer tells shell completion the values of a flag.
func Offer(fs *pflag.FlagSet, name string, values ...string) {
	if err := fs.SetAnnotation(name, offerAnnotation, values); err != nil {
		panic(err) // the flag is not there: a mistake of this program
	}
}

// Offered returns what Offer was given.
func Offered(f *pflag.Flag) []string { return f.Annotations[offerAnnotation] }

// Keys are the beginnings of values of the form KEY=VALUE.
func Keys(names []string) []string {
	return lists.Map(names, func(name string) string { return name + "=" })
}
