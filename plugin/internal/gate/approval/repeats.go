package approval

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// v0.13.0 tripled the inherited sources of an entry with each approval, so a stored file can have these two
// lines a hundred thousand times:
//
//	- object: controller upgrade of generation 1
//	  digest: 1484204221baf007d9bd1c534c4da3e1
//
// Parsing them all takes seconds, so the repeats are removed from the text.

var inheritedSourceLines = regexp.MustCompile(`^ *- object: [a-z ]+` + ofGeneration + `\d+\r?\n *digest: \S+\r?\n$`)

// HasRepeats reports whether a manifest would shrink if its entries were decoded and encoded again.
func HasRepeats(o *model.Object) bool {
	text := o.Get("data", dataKey).Text()
	return len(withoutRepeats(text)) < len(text)
}

// withoutRepeats keeps the first copy of each source in a sequence of inherited sources.
func withoutRepeats(text string) string {
	if !strings.Contains(text, ofGeneration) {
		return text
	}

	var out strings.Builder
	inSequence := map[string]bool{}
	for text != "" {
		line := firstLine(text)
		read := text[:len(line)+len(firstLine(text[len(line):]))]
		switch {
		case inSequence[read]:
		case inheritedSourceLines.MatchString(read):
			inSequence[read] = true
			out.WriteString(read)
		default:
			clear(inSequence)
			read = line
			out.WriteString(read)
		}
		text = text[len(read):]
	}
	return out.String()
}

func firstLine(text string) string {
	if end := strings.IndexByte(text, '\n'); end >= 0 {
		return text[:end+1]
	}
	return text
}
