package docs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// top is the top of the repository.
const top = "../../.."

// manualPages lists the README and the pages below docs, but for those of the rules.
func manualPages(t *testing.T) []string {
	t.Helper()
	pages := []string{"README.md"}
	for _, pattern := range []string{"docs/*.md", "docs/guides/*.md", "docs/tutorials/*.md", "docs/reference/*.md", "docs/providers/*.md", "docs/limits/*.md"} {
		files, err := filepath.Glob(filepath.Join(top, pattern))
		require.NoError(t, err)
		require.NotEmpty(t, files, pattern)

		for _, file := range files {
			pages = append(pages, strings.TrimPrefix(filepath.ToSlash(file), top+"/"))
		}
	}
	return pages
}

// pagesWithExamples leaves out the reference, which repeats the help of the commands.
func pagesWithExamples(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(manualPages(t), func(page string) bool { return strings.HasPrefix(page, "docs/reference") })
}

// exampleKind says what a part of a page is to the tests. README.md shows how each is written.
type exampleKind string

const (
	// Fenced blocks.
	transcript exampleKind = "transcript" // commands after "$ ", each with its output
	script     exampleKind = "script"     // commands that print nothing, or that cannot run here
	savedFile  exampleKind = "file"       // a file that the reader saves, after <!-- file: PATH -->
	listing    exampleKind = "listing"    // anything else

	// Comments, by the words before their colon.
	setup   exampleKind = "setup"      // a command that the reader does not see
	cluster exampleKind = "cluster"    // files of objects, which a fake cluster serves from here on
	picture exampleKind = "picture of" // a command whose output is the image on the next line
	quote   exampleKind = "output of"  // a command whose Markdown is quoted on the next lines
)

// example is a fenced block, or a comment that instructs the tests.
type example struct {
	kind exampleKind
	// needs comes from a comment such as <!-- needs: a cluster --> before a block.
	needs string
	// argument is the text of a comment after its colon.
	argument string
	// body is the content of a block without its indent, or the image or quote after a comment.
	body   string
	indent string
	// start and end are the place of the body in the page.
	start, end int
}

var examplePattern = regexp.MustCompile(`(?m)` +
	"^(?: *<!-- needs: (?P<needs>.+) -->\n+)?(?:<!-- file: (?P<path>.+) -->\n)?" +
	"(?P<indent> *)```(?P<language>\\w*)\n(?P<block>(?s:.*?))^ *```$" +
	`|^<!-- (?P<kind>setup|cluster|picture of|output of): (?P<argument>.+) -->\n(?P<after>(?:[>!].*\n)*)`)

// examplesOf lists the examples of a page in order.
func examplesOf(page string) []example {
	var examples []example
	for _, match := range examplePattern.FindAllStringSubmatchIndex(page, -1) {
		group := func(name string) string {
			return string(examplePattern.ExpandString(nil, "${"+name+"}", page, match))
		}
		e := example{kind: exampleKind(group("kind")), needs: group("needs"), argument: group("argument"), indent: group("indent")}

		body := examplePattern.SubexpIndex("after")
		if e.kind == "" {
			body = examplePattern.SubexpIndex("block")
		}
		e.start = match[2*body]
		e.end = match[2*body+1]
		for line := range strings.Lines(page[e.start:e.end]) {
			e.body += strings.TrimPrefix(line, e.indent)
		}

		if path := group("path"); path != "" {
			e.kind = savedFile
			e.argument = path
		}
		if e.kind == "" {
			e.kind = kindOfBlock(group("language"), e.body)
		}
		examples = append(examples, e)
	}
	return examples
}

func kindOfBlock(language, body string) exampleKind {
	switch {
	case strings.HasPrefix(body, "$ "):
		return transcript
	case language == "sh":
		return script
	}
	return listing
}

// prefixed puts a prefix before each line, and leaves no space at the end of an empty one.
func prefixed(prefix, text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		if line == "\n" {
			out.WriteString(strings.TrimRight(prefix, " ") + line)
			continue
		}
		out.WriteString(prefix + line)
	}
	return out.String()
}
