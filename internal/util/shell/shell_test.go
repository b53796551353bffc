package shell

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCommand(t *testing.T) {
	tests := []struct{ name, format, value, want string }{
		{"a plain name has no quotes", "kubectl get md %s -o yaml", "md-0", "kubectl get md md-0 -o yaml"},
		{"shell code is quoted", "kubectl get md %s -o yaml", "c$(id)", "kubectl get md 'c$(id)' -o yaml"},
		{"part of a word", "kubectl logs job/%s", "a b", "kubectl logs job/'a b'"},
		{"an empty value stays an argument", "kubectl get md -n %s -o yaml", "", "kubectl get md -n '' -o yaml"},
		{"a name does not become a flag", "kubectl delete md %s", "--all", "kubectl delete md ./--all"},
		{"standard input", "kubectl apply -f %s", "-", "kubectl apply -f -"},
		{"a value is no format", "kubectl get md %s", "%s", "kubectl get md %s"},
		{"an apostrophe in a word", "kubectl apply -f %s", "Ann's files", `kubectl apply -f 'Ann'\''s files'`},
		{"an apostrophe that could begin a secret", "kubectl get md %s", "token='a", `kubectl get md $'token=\047a'`},
		{"a line break is escaped", "kubectl get md %s", "a\n'b", `kubectl get md $'a\n\047b'`},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			assert.Equal(t, tt.want, Command(tt.format, tt.value))
		})
	}
}

func TestShellsPassHostileNamesOnUnchanged(t *testing.T) {
	quoted := []string{
		"c$(touch${IFS}x)", "`touch x`", "a; touch x", "Ann's files", `a" ; touch x ; "`, `a\`,
		"a > x", "a | tee x", "a && touch x", "*", "~", "{a,b}", "#a", "!!", "$HOME", "é", "",
	}
	escaped := []string{"a' ; touch x ; '", `\'; touch x #`, "a\ntouch x", "\n'; touch x #", "\x1b[2J", "a\u202eb"}

	for _, program := range []string{"sh", "bash"} {
		t.Run(program, func(t *testing.T) {
			if _, err := exec.LookPath(program); err != nil {
				t.Skip(err)
			}
			for _, name := range quoted {
				assert.Equal(t, []string{"get", name, "job/" + name}, paste(t, program, Command("kubectl get %s job/%s", name, name)))
				assert.Equal(t, []string{"get", "--context", name}, paste(t, program, "kubectl get"+Suffix([]string{"--context", name})))
			}
			for _, name := range escaped { // Not every shell decodes $'...', but each must see one word.
				assert.Len(t, paste(t, program, Command("kubectl get %s", name)), 2, "%q", name)
			}
		})
	}
}

func TestVariable(t *testing.T) {
	assert.Equal(t, `"TOKEN=${TOKEN:?}"`, Variable("TOKEN=", "TOKEN"))
	assert.Equal(t, []string{"$(touch x)=a b"}, paste(t, "sh", "TOKEN='a b'; kubectl "+Variable("$(touch x)=", "TOKEN")))
}

// paste runs a command in an empty folder, and returns the arguments that a mock kubectl got.
func paste(t *testing.T, program, command string) []string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, "-c", `kubectl() { printf '%s\0' "$@"; }; `+command)
	cmd.Dir = t.TempDir()
	out, err := cmd.Output()
	require.NoError(t, err, command)

	created, err := os.ReadDir(cmd.Dir)
	require.NoError(t, err)
	assert.Empty(t, created, command)
	return strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00")
}
