package terminal

import (
	"regexp"
	"strings"
)

// A frame of the live view moves the cursor back above itself, and the erasure then clears the screen from there on.
var (
	frame       = regexp.MustCompile(`\x1b\[\?7l\n([^\x1b]*)\x1b\[\?7h\x1b\[\d+A`)
	erasedFrame = regexp.MustCompile(frame.String() + `\x1b\[K\x1b\[C\x1b\[J\x1b\[A\n`)
)

// WithoutErasedFrames returns what stays on the screen of an output without colors.
func WithoutErasedFrames(output string) string {
	return erasedFrame.ReplaceAllString(strings.ReplaceAll(output, "\r", ""), "")
}

// LiveView returns the frame that an output without colors has left on the screen, or "".
func LiveView(output string) string { return frame.FindString(WithoutErasedFrames(output)) }
