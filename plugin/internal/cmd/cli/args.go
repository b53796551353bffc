package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// NoArgs returns a validator that refuses all arguments. If suggestedFlag is not empty, the error
// proposes it, as in "did you mean --filename app.yaml?".
func NoArgs(suggestedFlag string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) == 0:
			return nil
		case args[0] == "help":
			return fmt.Errorf("see '%s --help'", cmd.CommandPath())
		case suggestedFlag == "":
			return fmt.Errorf("'%s' takes no arguments, got %q", cmd.CommandPath(), args[0])
		}
		return fmt.Errorf("'%s' takes no arguments: %s", cmd.CommandPath(), suggestFlags(cmd, suggestedFlag, args))
	}
}

// suggestFlags advises how to pass args as flags: --base-ref for a git revision, and defaultFlag for
// anything else.
func suggestFlags(cmd *cobra.Command, defaultFlag string, args []string) string {
	var words []string
	for _, arg := range args {
		info, err := os.Stat(arg)
		isFolder := err == nil && info.IsDir()
		switch {
		case err != nil && isBaseRef(cmd, arg):
			words = append(words, "--base-ref", withThreeDots(arg))
		case isFolder && defaultFlag == "pin-file":
			return "run it in " + arg + ", or name the RenderPin there with --pin-file"
		default:
			words = append(words, "--"+defaultFlag, arg)
		}
	}
	return "did you mean " + strings.Join(words, " ") + "?"
}

// withThreeDots turns the range A..B into A...B, the only range that --base-ref accepts.
func withThreeDots(ref string) string {
	if strings.Contains(ref, "...") {
		return ref
	}
	return strings.Replace(ref, "..", "...", 1)
}

func isBaseRef(cmd *cobra.Command, arg string) bool {
	if cmd.Flag("base-ref") == nil {
		return false
	}
	ref, _, _ := strings.Cut(arg, "..")
	return (git.Repository{}).Commit(cmd.Context(), ref) != ""
}

// ValidateAndRun returns a RunE function that calls o.Validate and then o.Run.
func ValidateAndRun(o interface {
	Validate() error
	Run(context.Context) error
},
) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, _ []string) error {
		if err := o.Validate(); err != nil {
			return err
		}
		return o.Run(cmd.Context())
	}
}

// Group turns cmd into a parent of subcommands. It prints its help when run without arguments, and
// fails on an unknown subcommand.
func Group(cmd *cobra.Command) *cobra.Command {
	cmd.Args = cobra.ArbitraryArgs
	cmd.DisableFlagsInUseLine = true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cmd.Help()
		}
		return unknownCommandError(cmd, args[0])
	}
	return cmd
}

// unknownCommandError returns the error for an unknown subcommand, with a guess at what the user meant.
func unknownCommandError(cmd *cobra.Command, word string) error {
	text := fmt.Sprintf("unknown command %q: ", word)
	if advice, known := Advice(cmd, word); known {
		return errors.New(text + advice)
	}
	if _, err := os.Stat(word); err == nil && !cmd.HasParent() {
		return fmt.Errorf("%sit is a path; did you mean '%s'?", text, cmd.CommandPath()+shell.Command(" check -f %s", word))
	}
	if _, ok := catalog.Lookup(word); ok {
		return fmt.Errorf("%sdid you mean '%s rules explain %s'?", text, cmd.Root().CommandPath(), word)
	}
	names := lists.Map(cmd.Commands(), (*cobra.Command).Name)
	if near, ok := model.ClosestWord(word, names); ok {
		return fmt.Errorf("%sdid you mean '%s %s'?", text, cmd.CommandPath(), near)
	}
	return fmt.Errorf("%ssee '%s --help'", text, cmd.CommandPath())
}

// expectedValues describes the accepted values for each pflag type.
var expectedValues = map[string]string{
	"int":      "a whole number",
	"int64":    "a whole number",
	"Level":    "a whole number",
	"bool":     "true or false",
	"duration": "a duration with its unit, such as 90s, 30m or 24h",
}

// explainInvalidValue replaces the parser's error about a flag value with one that says what the flag
// accepts.
func explainInvalidValue(err error) error {
	var invalid *pflag.InvalidValueError
	if !errors.As(err, &invalid) {
		return err
	}

	expected, described := expectedValues[invalid.GetFlag().Value.Type()]
	if !described {
		return err
	}
	return fmt.Errorf("--%s %q: give %s", invalid.GetFlag().Name, invalid.GetValue(), expected)
}

// ExplainFlagError is the FlagErrorFunc of the root command. For an unknown flag, it suggests a similar
// flag or the subcommand that has the flag.
func ExplainFlagError(cmd *cobra.Command, err error) error {
	if words := cmd.Flags().Args(); cmd.HasAvailableSubCommands() && len(words) > 0 {
		return unknownCommandError(cmd, words[0]) // The flag is only unknown because the subcommand is.
	}
	var unknown *pflag.NotExistError
	if !errors.As(err, &unknown) {
		return explainInvalidValue(err)
	}

	name := unknown.GetSpecifiedName()
	for _, c := range cmd.Commands() {
		if c.Name() == name {
			return fmt.Errorf("%w: did you mean '%s'?", err, c.CommandPath())
		}
		if c.Flags().Lookup(name) != nil || len(name) == 1 && c.Flags().ShorthandLookup(name) != nil {
			return fmt.Errorf("%w: put the flag after its command, such as '%s'", err, c.CommandPath())
		}
	}

	typed := "--" + name
	if len(name) == 1 {
		typed = "-" + name
	}
	if advice, ok := Advice(cmd, typed); ok {
		return fmt.Errorf("%w: %s", err, advice)
	}

	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})
	if near, ok := model.ClosestWord(name, names); ok && len(name) > 1 {
		return fmt.Errorf("%w: did you mean --%s?", err, near)
	}
	return fmt.Errorf("%w: see '%s --help'", err, cmd.CommandPath())
}
