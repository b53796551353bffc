package machinepool

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// hasText searches the files of the module's folder, scripts and templates among them.
func (in *Input) hasText(pattern *regexp.Regexp) bool {
	out := false
	in.Module.Walk(func(m *module.Module) {
		for name, content := range m.Tree.Files {
			below := m.Dir == "." || strings.HasPrefix(name, m.Dir+"/")
			if below && !strings.HasSuffix(name, ".md") {
				out = out || pattern.Match(content)
			}
		}
	})
	return out
}
