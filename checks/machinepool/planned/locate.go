package planned

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// instanceKeys are the indexes of an address: [0], ["a"].
var instanceKeys = regexp.MustCompile(`\[(\d+|"([^"\\]|\\.)*")\]`)

func withoutInstanceKeys(address string) string { return instanceKeys.ReplaceAllString(address, "") }

// Locate returns a function that finds a planned resource in the source of modules. The plan's root may
// be a caller of the module, so leading "module.NAME." steps are dropped until the address matches.
func Locate(modules []*module.Module) func(address string) model.Position {
	at := map[string]model.Position{}
	var walk func(m *module.Module, prefix string)
	walk = func(m *module.Module, prefix string) {
		for _, r := range m.Resources {
			if address := prefix + r.Address(); at[address] == (model.Position{}) {
				at[address] = module.Position(r.Block.DefRange())
			}
		}
		for _, c := range m.Calls {
			if c.Module != nil {
				walk(c.Module, prefix+"module."+c.Name+".")
			}
		}
	}
	for _, m := range modules {
		walk(m, "")
	}
	return func(address string) model.Position {
		address = withoutInstanceKeys(address)
		for {
			if found, ok := at[address]; ok {
				return found
			}
			rest, nested := strings.CutPrefix(address, "module.")
			if !nested {
				return model.Position{}
			}
			_, address, _ = strings.Cut(rest, ".")
		}
	}
}
