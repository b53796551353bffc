package sandbox

import (
	"strings"
	"testing"
	"text/template"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The tests of package helm try every limit, and compare the output with Helm's.
func TestPlainTemplate(t *testing.T) {
	program, err := Instrument("a.tpl", "{ {{- 1 }}\n{{ range . }}{{ printf `%*d` $ . }}{{ end }}")
	require.NoError(t, err)
	var out strings.Builder
	execute := func(n int) error {
		return Run(t.Context(), func(b *Budget) error {
			functions := b.Probes()
			for name, function := range Builtins() {
				functions[name] = b.Meter(name, function)
			}
			return template.Must(template.New("").Funcs(functions).Parse(program.Text)).Execute(&out, n)
		})
	}
	require.NoError(t, execute(2))
	assert.Equal(t, "{1\n 0 1", out.String())
	assert.Equal(t, &manifest.Error{Position: model.Position{File: "a.tpl", Line: 2}, Problem: "the output exceeds the limit of 48 MiB", Err: ErrRefused}, execute(999999))
}

func TestCPUTimeIsTheLastDefence(t *testing.T) {
	for name, charge := range map[string]func(*Budget){
		"steps":         (*Budget).Step,
		"visits":        func(b *Budget) { b.Visit(1) },
		"empty results": func(b *Budget) { b.Allocate(0) },
	} {
		t.Run(name, func(t *testing.T) {
			err := Run(t.Context(), func(b *Budget) error {
				b.cpu = NewCPUTimer(-time.Second) // as if the time were used up
				for range 1000 {
					charge(b)
				}
				return nil
			})
			assert.ErrorContains(t, err, "the limit of 60 seconds of CPU time")
		})
	}
}

func TestCheckYAML(t *testing.T) {
	assert.NoError(t, CheckYAML("a: &a [1]\nb: *a"))
	assert.Error(t, CheckYAML("a: &a [*a]"))
	assert.Error(t, CheckYAML("a: 1\n---\n- &a "+strings.Repeat("x", 1<<20)+strings.Repeat("\n- *a", 20)))
}
