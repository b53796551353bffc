package docs

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const staleOutput = "if the new output is right, run: go test ./plugin/e2e/docs -run TestTranscripts -update"

// TestTranscriptsOfDocs follows each page as a reader would, and compares the output that it
// shows. With -update the pages and their pictures are rewritten.
func TestTranscriptsOfDocs(t *testing.T) {
	followPages(t, pagesWithExamples(t), "")
}

// TestTranscriptsOfScenarios covers the uses of the shipped examples that the manual does not show.
func TestTranscriptsOfScenarios(t *testing.T) {
	pages, err := fs.Glob(os.DirFS(top), "plugin/e2e/docs/testdata/scenarios/*.md")
	require.NoError(t, err)
	followPages(t, pages, "")
}

func TestIntegrationTranscriptsWithKustomize(t *testing.T) {
	followPages(t, pagesWithExamples(t), "kustomize", filepath.Dir(realtest.Kustomize(t)))
}

// runnable keeps the examples that have something to run, and exactly these needs.
func runnable(examples []example, needs string) []example {
	return slices.DeleteFunc(examples, func(e example) bool { return e.kind == listing || e.needs != needs })
}

func followPages(t *testing.T, pages []string, needs string, programs ...string) {
	t.Helper()
	followed := 0
	for _, page := range pages {
		file, err := filepath.Abs(filepath.Join(top, page))
		require.NoError(t, err)
		text := fixture.Read(t, file)
		examples := runnable(examplesOf(text), needs)
		if len(examples) == 0 {
			continue
		}

		followed++
		t.Run(strings.TrimSuffix(filepath.Base(page), ".md"), func(t *testing.T) {
			s := newShell(t, programs...)
			var fresh strings.Builder
			copied := 0
			for _, e := range examples {
				fresh.WriteString(text[copied:e.start])
				fresh.WriteString(prefixed(e.indent, s.follow(e, filepath.Dir(file))))
				copied = e.end
			}
			compareFile(t, file, fresh.String()+text[copied:])
		})
	}
	require.Positive(t, followed)
}

// compareFile compares a file with what it should hold, or writes that with -update.
func compareFile(t *testing.T, file, fresh string) {
	t.Helper()
	if golden.Updating() {
		require.NoError(t, os.WriteFile(file, []byte(fresh), 0o644))
	}
	assert.Equal(t, fixture.Read(t, file), fresh, "%s: %s", file, staleOutput)
}

var imageLink = regexp.MustCompile(`\]\((.+\.svg)\)`)

// follow runs an example of a page in a folder, and returns its body as it should be.
func (s *shell) follow(e example, folder string) string {
	switch e.kind {
	case setup:
		s.mustRun(e.argument)
	case cluster:
		s.connect(strings.Fields(e.argument))
	case savedFile:
		require.NoError(s.t, os.WriteFile(e.argument, []byte(e.body), 0o600))
	case script:
		assert.Empty(s.t, s.mustRun(e.body), "show the output: write the block as a transcript\n%s", e.body)
	case transcript:
		return s.replay(e.body)
	case quote:
		shown := regexp.MustCompile(`(?m)^> ?`).ReplaceAllString(e.body, "")
		return prefixed("> ", s.shownOutput(e.argument, shown))
	case picture:
		image := imageLink.FindStringSubmatch(e.body)
		require.NotNil(s.t, image, "no image follows the comment for %s", e.argument)
		output := s.shownOutput(e.argument+" --color always", "")
		compareFile(s.t, filepath.Join(folder, image[1]), drawn("$ "+e.argument+"\n"+output))
	}
	return e.body
}

func (s *shell) mustRun(command string) string {
	output := s.run(command)
	require.Zero(s.t, s.exitCode, "%s\n%s", command, output)
	return output
}

// commandOfTranscript includes the lines that continue it.
var commandOfTranscript = regexp.MustCompile(`(?m)^\$ ((?:.*\\\n)*.*)\n`)

// replay returns a transcript with today's output.
func (s *shell) replay(text string) string {
	outputs := commandOfTranscript.Split(text, -1)[1:]
	var fresh strings.Builder
	for i, match := range commandOfTranscript.FindAllStringSubmatch(text, -1) {
		command := match[1]
		shown := outputs[i]
		if command == "echo $?" {
			// The prose depends on an exit code, so -update does not rewrite it.
			assert.Equal(s.t, shown, strconv.Itoa(s.exitCode)+"\n", "the exit code in\n%s", text)
		} else {
			shown = s.shownOutput(command, shown)
		}
		fmt.Fprintf(&fresh, "$ %s\n%s", command, shown)
	}
	return fresh.String()
}

// shownFailure matches the output of a command that a page expects to fail: an error of the plugin,
// a kustomize build that the gate stops, or a failed Go test.
var shownFailure = regexp.MustCompile(`\A(?:error: |Verdict: (?:needs|fails) )|(?m:^FAIL$)`)

// shownOutput runs a command, and returns its output with the elisions of the shown one.
func (s *shell) shownOutput(command, shown string) string {
	output := s.run(command)

	// Otherwise -update would write the error of a broken example into the page.
	hasFindings := s.exitCode == program.ExitFindings && strings.Contains(command, "rollout-pin")
	if !hasFindings && !shownFailure.MatchString(shown) {
		require.Zero(s.t, s.exitCode, "%s\n%s", command, output)
	}

	if output != "" && !strings.HasSuffix(output, "\n") {
		output += "\n"
	}
	if shows(shown, output) {
		return shown
	}
	return refreshed(shown, output)
}

var (
	shellCommand = regexp.MustCompile(`^(kubectl|kustomize|make|git|flux|argocd|helm|curl|docker|terraform|set|for|cd|mkdir)[ -]`)
	// pluginCall has the arguments up to the end of the command, a comment or the first quote.
	pluginCall = regexp.MustCompile(`kubectl(?: rollout-pin|-rollout_pin) ([^|;<>#'"\n]*)`)
)

// TestNoExampleOfDocsIsUnchecked fails on commands in a block that the tests above do not
// see, and on a command or flag that does not exist in a block that they cannot run.
func TestNoExampleOfDocsIsUnchecked(t *testing.T) {
	for _, page := range pagesWithExamples(t) {
		for _, e := range examplesOf(fixture.Read(t, filepath.Join(top, page))) {
			assert.NotRegexp(t, `--fail-on[ =]never`, e.body+e.argument, "%s: an example must not hide a failure", page)
			switch {
			case e.kind == listing:
				assert.NotRegexp(t, shellCommand, e.body, "%s: give a block of commands the language sh", page)
			case e.needs != "":
				assert.NotEqual(t, "your repository", e.needs, "%s: set up a repository, and show the output", page)
				assertCallsExist(t, page, e.body)
			}
		}
	}
}

func assertCallsExist(t *testing.T, page, commands string) {
	t.Helper()
	root := plugin.NewRootCommand("kubectl rollout-pin", genericiooptions.IOStreams{})
	for _, call := range pluginCall.FindAllStringSubmatch(strings.ReplaceAll(commands, "\\\n", ""), -1) {
		own, _, _ := strings.Cut(call[1], " -- ")
		cmd, args, err := root.Find(strings.Fields(own))
		require.NoError(t, err, "%s: %s", page, call[0])
		assert.NotSame(t, root, cmd, "%s: %s", page, call[0])

		for _, arg := range args {
			if flag, isLong := strings.CutPrefix(arg, "--"); isLong {
				name, _, _ := strings.Cut(flag, "=")
				assert.NotNil(t, cmd.Flag(name), "%s: %s has no flag --%s", page, cmd.CommandPath(), name)
			}
		}
	}
}
