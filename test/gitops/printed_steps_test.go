package gitops

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// shellBlocksOf returns the shell blocks in a section of a guide.
func shellBlocksOf(t *testing.T, guide, heading string) []string {
	text, err := os.ReadFile(repository + "/docs/guides/" + guide)
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(text), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")

	var blocks []string
	for _, match := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1) {
		blocks = append(blocks, match[1])
	}
	require.NotEmpty(t, blocks, heading)
	return blocks
}

// newUser follows a guide from a clone of this project to a blocked sync, and counts the steps. A step
// is a command, an edit, or a commit with its push.
type newUser struct {
	*repo
	// login sets up the shell for the printed commands.
	login string
	// edit adds the printed YAML to the gated object.
	edit func(t *testing.T, yaml string)
	// push delivers the work tree, and waits for what the next step says to wait for.
	push  func(t *testing.T)
	steps []string
}

// prepare counts the commands that come before `preflight init`. It does not run them: the test has
// built the program and logs in by itself, and its pods need no image.
func (u *newUser) prepare(t *testing.T, guide string) {
	commands := shellBlocksOf(t, guide, "Before you start")[0]
	require.Contains(t, commands, "make install")
	require.Contains(t, commands, "make image IMAGE=")
	u.steps = append(u.steps, strings.Split(strings.TrimSpace(commands), "\n")...)
}

func (u *newUser) run(t *testing.T, command string) string {
	u.steps = append(u.steps, command)
	return u.shell(t, u.login+command)
}

var (
	numberedStep = regexp.MustCompile(`^\d+\. `)
	shellCommand = regexp.MustCompile(`^ +(kubectl|argocd|sh) `)
	pushStep     = regexp.MustCompile(`(?i)^\d+\. .*\bpush\b`)
	printedRole  = regexp.MustCompile(` +- name: \S+\n +policies:\n +- p, .*`)
)

// follow does what the output of `preflight init` says, in its order. Every command has to succeed.
func (u *newUser) follow(t *testing.T, instructions string) {
	const codeIndent = "     "
	numbered := 0
	before := len(u.steps)
	for paragraph := range strings.SplitSeq(instructions, "\n\n") {
		if numberedStep.MatchString(paragraph) {
			require.GreaterOrEqual(t, len(u.steps)-before, numbered, "the test did nothing for the step before %q", paragraph)
			numbered++
		}

		switch {
		case pushStep.MatchString(paragraph):
			u.steps = append(u.steps, "commit and push")
			u.push(t)
		case !strings.HasPrefix(paragraph, codeIndent): // This is prose.
		case printedRole.MatchString(paragraph): // This user's project is not in git.
		case strings.Contains(paragraph, "preflight doctor"):
			// It exits with 3, because the servers of this test have no Services for it to examine.
			u.run(t, strings.TrimSpace(paragraph)+" || test $? = 3")
		case strings.Contains(paragraph, "kubectl logs"):
			// The kubelet of this test serves no logs, so the command only has to name a Job that exists.
			u.run(t, strings.Replace(strings.TrimSpace(paragraph), "kubectl logs", "kubectl get", 1))
			require.Regexp(t, `^PASSED: (?s:.*)does not wait for this result`, u.kubelet.lastLog())
		case shellCommand.MatchString(paragraph):
			for command := range strings.SplitSeq(paragraph, "\n") {
				u.run(t, strings.TrimSpace(command))
			}
		default:
			u.steps = append(u.steps, "edit the gated object")
			u.edit(t, paragraph)
		}
	}
	require.Contains(t, u.steps[len(u.steps)-1], "preflight doctor")
}

// requireAtMost counts the commit that is blocked as the last step.
func (u *newUser) requireAtMost(t *testing.T, limit int) {
	u.steps = append(u.steps, "push a rollout")
	t.Logf("%d steps:\n%s", len(u.steps), strings.Join(u.steps, "\n"))
	require.LessOrEqual(t, len(u.steps), limit)
}
