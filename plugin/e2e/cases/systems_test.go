package cases

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// judgeOn is like judge, but accepts the paths and system errors of Windows there. Cases quote those of Unix.
func (r run) judgeOn(system string, a answer) error {
	err := r.judge(a)
	if err == nil || system != "windows" {
		return err
	}
	return r.judge(answer{a.Code, asOnUnix(a.Stdout), asOnUnix(a.Stderr)})
}

func asOnUnix(output []byte) []byte {
	separator := `\`
	if json.Valid(output) {
		separator = `\\`
	}
	return []byte(strings.NewReplacer(
		separator, "/",
		"The system cannot find the file specified.", "no such file or directory",
		"The system cannot find the path specified.", "no such file or directory",
	).Replace(string(output)))
}

func TestJudgeOnWindows(t *testing.T) {
	r := run{Expect: map[string]any{"file": "pool/main.tf", "text": "a\nb"}, StderrHas: []string{"pool/plan.json: no such file"}}
	a := answer{
		Stdout: []byte(`{"file": "pool\\main.tf", "text": "a\nb"}`),
		Stderr: []byte(`pool\plan.json: The system cannot find the file specified.`),
	}
	assert.NoError(t, r.judgeOn("windows", a))
	assert.Error(t, r.judgeOn("linux", a))
	assert.Error(t, run{StdoutHas: []string{"other/main.tf"}}.judgeOn("windows", a))
}
