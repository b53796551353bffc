package cli

import (
	"io"
	"os"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WriteErrorAsMarkdown writes an error in place of each Markdown report, so that a pull request comment says
// why there is no verdict. It reads the flags itself, because the error may have come before they were validated.
func (o *OutputOptions) WriteErrorAsMarkdown(failure error) {
	files := lists.FilterMap(o.Reports, func(spec string) (string, bool) { return strings.CutPrefix(spec, "markdown=") })
	if o.Format == "markdown" {
		files = append(files, "-")
	}

	// Masking comes first, because an escaped or truncated secret would no longer be found.
	masked := o.SecretsOf().Redact(mask.Report(o.Variables.Mask(failure.Error())))
	masked = o.withoutSecretArguments(fetch.OnlyHosts(masked))
	text := errorMarkdown(EscapeControlChars(masked))
	for _, file := range lists.Distinct(files) {
		// The command fails anyway, and a second error would distract from the first.
		_ = o.writeTo(Destination{File: file}, func(w io.Writer) error {
			_, err := io.WriteString(w, text)
			return err
		})
	}
}

// withoutSecretArguments replaces each argument that may be a secret by the name of its flag. An error about a
// mistaken flag usually quotes the argument, which may have been meant for another flag. So this also replaces
// every NAME=VALUE, and a revision that is no commit id.
func (o *OutputOptions) withoutSecretArguments(message string) string {
	o.Flags.VisitAll(func(flag *pflag.Flag) {
		for _, argument := range argumentsOf(flag) {
			_, err := os.Lstat(argument)
			isPair := err != nil && len(argument) > 1 && strings.Contains(argument, "=")
			isCommit := flag.Name == "base-ref" && commitID.MatchString(argument)
			if !isCommit && (isPair || MayBeSecret("", argument)) {
				message = strings.ReplaceAll(message, argument, "[argument of --"+flag.Name+"]")
			}
		}
	})
	return message
}

// commitID matches a commit, also at the start of a range.
var commitID = regexp.MustCompile(`^[0-9a-f]{7,64}\b`)

// maxErrorBytes keeps a long list of errors far below the size that GitHub allows for a comment.
const maxErrorBytes = 8000

// errorMarkdown puts a masked message into an indented code block. Unlike a fence, no text can end that.
func errorMarkdown(message string) string {
	if len(message) > maxErrorBytes {
		message = strings.ToValidUTF8(message[:maxErrorBytes], "") + "\n(the job log has the rest)"
	}
	lines := lists.Distinct(strings.Split(strings.TrimSpace(message), "\n"))
	return "**rollout-pin could not check this commit.**\n\n    error: " + strings.Join(lines, "\n    ") + "\n"
}
