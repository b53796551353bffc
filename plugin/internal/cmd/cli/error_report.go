package cli

import (
	"io"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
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
	text := errorMarkdown(EscapeControlChars(masked))
	for _, file := range lists.Distinct(files) {
		// The command fails anyway, and a second error would distract from the first.
		_ = o.writeTo(Destination{File: file}, func(w io.Writer) error {
			_, err := io.WriteString(w, text)
			return err
		})
	}
}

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
