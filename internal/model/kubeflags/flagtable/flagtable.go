// Package flagtable lists the flags of the Kubernetes components. It is separate from package kubeflags,
// so that code which only needs the names does not import the libraries that validate the values.
package flagtable

import (
	_ "embed"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Text is the table. Each row begins with a component and the name of one of its flags.
//
//go:embed flags.txt
var Text string

var names = sync.OnceValue(func() map[string]bool {
	out := map[string]bool{}
	for line := range strings.Lines(Text) {
		if columns := strings.Fields(line); len(columns) > 1 && columns[0] != "#" {
			out[columns[1]] = true
		}
	}
	return embedded.MustHaveEntries("flags.txt", out)
})

// IsFlag reports whether any component has or had a flag of this name.
func IsFlag(name string) bool { return names()[Normalize(name)] }

// Normalize returns the name under which the table lists a flag. The components accept "_" for "-".
func Normalize(name string) string { return strings.ReplaceAll(name, "_", "-") }
