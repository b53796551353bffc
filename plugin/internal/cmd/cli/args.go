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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// TakesNone refuses arguments and names the flag that was probably meant, if there
// is one.
func TakesNone(flag string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) == 0:
			return nil
		case args[0] == "help":
			return fmt.Errorf("see '%s --help'", cmd.CommandPath())
		case flag == "":
			return fmt.Errorf("'%s' takes no arguments, got %q", cmd.CommandPath(), args[0])
		}
		return fmt.Errorf("'%s' takes no arguments: %s", cmd.CommandPath(), flagsFor(cmd, flag, args))
	}
}

// flagsFor gives each argument the flag that fits what it is: a revision, a folder or anything else.
func flagsFor(cmd *cobra.Command, usual string, args []string) string {
	var words []string
	for _, arg := range args {
		info, err := os.Stat(arg)
		isFolder := err == nil && info.IsDir()
		switch {
		case err != nil && isBaseRef(cmd, arg):
			words = append(words, "--base-ref", withThreeDots(arg))
		case isFolder && usual == "pin-file":
			return "run it in " + arg + ", or name the RenderPin there with --pin-file"
		default:
			words = append(words, "--"+usual, arg)
		}
	}
	return "did you mean " + strings.Join(words, " ") + "?"
}

// withThreeDots gives a range the only form that --base-ref takes.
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

// Validated runs a command whose flags fit together.
func Validated(o interface {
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

// Group makes a command whose work is done by its subcommands: alone it helps, and
// an unknown subcommand is an error.
func Group(cmd *cobra.Command) *cobra.Command {
	cmd.Args, cmd.DisableFlagsInUseLine = cobra.ArbitraryArgs, true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cmd.Help()
		}
		return unknownCommand(cmd, args[0])
	}
	return cmd
}

// unknownCommand names the subcommand that was probably meant: one that is like the
// word, or that does what other programs call so.
func unknownCommand(cmd *cobra.Command, word string) error {
	text := fmt.Sprintf("unknown command %q: ", word)
	if advice, known := Advice(cmd, word); known {
		return errors.New(text + advice)
	}
	if _, err := os.Stat(word); err == nil && !cmd.HasParent() {
		return fmt.Errorf("%sit is a path; did you mean '%s check -f %s'?", text, cmd.CommandPath(), word)
	}
	if _, ok := catalog.Named(word); ok {
		return fmt.Errorf("%sdid you mean '%s rules explain %s'?", text, cmd.Root().CommandPath(), word)
	}
	var names []string
	for _, c := range cmd.Commands() {
		names = append(names, c.Name())
	}
	if near, ok := model.Nearest(word, names); ok {
		return fmt.Errorf("%sdid you mean '%s %s'?", text, cmd.CommandPath(), near)
	}
	return fmt.Errorf("%ssee '%s --help'", text, cmd.CommandPath())
}

// expectedValues describe the types of flags.
var expectedValues = map[string]string{
	"int":      "a whole number",
	"int64":    "a whole number",
	"Level":    "a whole number",
	"bool":     "true or false",
	"duration": "a duration with its unit, such as 90s, 30m or 24h",
}

// invalidValue says what a flag takes, instead of the error of Go's parser.
func invalidValue(err error) error {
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

// UnknownFlag names a flag that is like an unknown one, or the command that it
// belongs behind.
func UnknownFlag(cmd *cobra.Command, err error) error {
	if words := cmd.Flags().Args(); cmd.HasAvailableSubCommands() && len(words) > 0 {
		return unknownCommand(cmd, words[0]) // its flags are unknown, too
	}
	var unknown *pflag.NotExistError
	if !errors.As(err, &unknown) {
		return invalidValue(err)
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
	if way, ok := Advice(cmd, typed); ok {
		return fmt.Errorf("%w: %s", err, way)
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	if near, ok := model.Nearest(name, names); ok && len(name) > 1 {
		return fmt.Errorf("%w: did you mean --%s?", err, near)
	}
	return fmt.Errorf("%w: see '%s --help'", err, cmd.CommandPath())
}
