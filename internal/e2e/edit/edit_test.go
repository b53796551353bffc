package edit

import (
	"testing"

	"github.com/stretchr/testify/require"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestApply(t *testing.T) {
	const text = "a: ${x}\nb: [y, y]\nc\n"
	for script, want := range map[string]string{
		`s/y/z/; /c/d`:            "a: ${x}\nb: [z, y]\n",
		`s/y/z/2`:                 "a: ${x}\nb: [y, z]\nc\n",
		`s,y,\,,g`:                "a: ${x}\nb: [,, ,]\nc\n",
		`s/${\(.\)}/&\n$\1/;2,$d`: "a: ${x}\n$x\n",
		`/a/,+1d`:                 "c\n",
		`1,2d; $a\  d`:            "c\n  d\n",
		`/^c$/i ---`:              "a: ${x}\nb: [y, y]\n---\nc\n",
	} {
		t.Run(script, func(t *testing.T) {
			got, err := apply(script, text, false)
			require.NoError(t, err)
			require.Equal(t, want, got)
		})
	}
	for _, script := range []string{"y/a/b/", "s/a/b", "s/[/b/"} {
		_, err := apply(script, text, false)
		require.Error(t, err, script)
	}
}
