// Package plugin is the root command of `kubectl rollout-pin`, and the entry point for Go programs:
// [Main] runs a command line, and [NewRootCommand] adds the commands to another tool.
//
// Each subcommand is a package below internal: an options struct with Complete, Validate and Run, as in
// kubectl.
package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/completion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
)

// Main runs the program and returns its exit code. argv[0] decides the name that help and errors show.
func Main(ctx context.Context, argv []string, in io.Reader, out, errOut io.Writer) int {
	streams := genericiooptions.IOStreams{In: in, Out: out, ErrOut: cli.Sanitized(errOut)}
	root := NewRootCommand(displayName(argv[0]), streams)
	args := argv[1:]
	if isCompletionProgram(argv[0]) {
		args = append([]string{cobra.ShellCompRequestCmd}, args...)
	}
	root.SetArgs(args)

	// RequireContent cancels ctx with ErrNotCloned if git lacks content that must be read.
	ctx, done := revision.RequireContent(ctx)
	defer done()
	err := root.ExecuteContext(ctx)

	var exit cli.ExitError
	switch {
	case errors.Is(context.Cause(ctx), revision.ErrNotCloned):
		err = context.Cause(ctx)
	case err == nil:
		return cli.ExitOK
	case errors.As(err, &exit):
		return exit.Code
	case ctx.Err() != nil:
		err = errors.New("interrupted")
	case keptSingleQuotes(args):
		err = fmt.Errorf("%w\nThe arguments still have their single quotes. In cmd on Windows, use double quotes instead", err)
	}
	fmt.Fprint(errOut, feed.WrapLines(errOut, "error: "+cli.EscapeControlChars(withoutDuplicateLines(err.Error()))))
	return cli.ExitFailed
}

// displayName returns the command as the user typed it. kubectl and flux run their plugins under names
// such as kubectl-rollout_pin.
func displayName(argv0 string) string {
	name := programName(argv0)
	switch {
	case strings.HasPrefix(name, "kubectl-"), isCompletionProgram(argv0):
		return "kubectl rollout-pin"
	case strings.HasPrefix(name, "flux-"):
		return "flux rollout-pin"
	}
	return name
}

func programName(argv0 string) string {
	name := argv0[strings.LastIndexAny(argv0, `/\`)+1:]
	if extension := path.Ext(name); strings.EqualFold(extension, ".exe") {
		return strings.TrimSuffix(name, extension)
	}
	return name
}

// withoutDuplicateLines drops repeated lines, because several steps may report the same problem.
func withoutDuplicateLines(text string) string {
	return strings.Join(lists.Distinct(strings.Split(strings.TrimSuffix(text, "\n"), "\n")), "\n")
}

// isCompletionProgram reports whether kubectl has run the program to get completions.
func isCompletionProgram(argv0 string) bool { return programName(argv0) == completion.ProgramName }
