package inputfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestText(t *testing.T) {
	long := "Warning: " + strings.Repeat("x", 3*headSize) + "\n"
	for content, want := range map[string]string{
		"":                          "",
		"\ufeffa: b\n":              "a: b\n",
		"\xff\xfea\x00:\x00":        "a:",
		"\xfe\xff\x00a\x00:":        "a:",
		"Warning: only this":        "\n",
		long + "WARNING: two\r\n{}": "\n\n{}",
		"W0920 10:00:00.1 1 a\n{}":  "\n{}",
	} {
		got, err := Text("file", []byte(content))
		require.NoError(t, err)
		assert.Equal(t, want, string(got))
	}
}

func TestDataThatResemblesAMessage(t *testing.T) {
	for _, content := range []string{
		"error: true\n", "error: \"two words\"\n", "error: page not found\nreplicas: 3\n", "a: b\nWarning: a key\n", "ERROR: two words\nB=1\n",
	} {
		got, err := Text("file", []byte(content))
		require.NoError(t, err, content)
		assert.Equal(t, content, string(got))
	}
}

func TestErrorMessagesAreRefusedUnquoted(t *testing.T) {
	for _, content := range []string{
		"error: the token hunter2 has expired",
		"\nError: template: hunter2\n\nUse --debug flag to render out invalid YAML\n",
		"Warning: old\nError from server (Forbidden): hunter2\nError from server (Forbidden): again\n",
		"The connection to the server hunter2:6443 was refused - did you specify the right host or port?\n",
		"bash: hunter2: command not found\n",
	} {
		_, err := Text("dump.yaml", []byte(content))
		require.ErrorIs(t, err, ErrErrorMessage, content)
		assert.Contains(t, err.Error(), "dump.yaml")
		assert.NotContains(t, err.Error(), "hunter2")
	}
}
