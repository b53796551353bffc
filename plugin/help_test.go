package plugin

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"
)

func TestHelpListsEveryCommandAndFlagOnce(t *testing.T) {
	root := NewRootCommand("kubectl rollout-pin", genericiooptions.NewTestIOStreamsDiscard())
	var overview, help bytes.Buffer
	writeHelp(&overview, root)
	for _, cmd := range root.Commands() {
		if cmd.IsAvailableCommand() {
			require.Equal(t, 1, strings.Count(overview.String(), "\n  "+cmd.Name()+"  "), cmd.Name())
		}
	}
	writeHelp(&help, commandsNamed(root, "check")[0])
	require.Regexp(t, `(?s)^Check a change .*\nExamples:\n.*\nGate options:\n +--no-rollout .*\nUsage:\n`, help.String())
	require.Equal(t, 1, strings.Count(help.String(), "  --max-machines "))
}
