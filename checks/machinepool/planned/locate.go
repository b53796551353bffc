package planned

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// instanceKeys are the indexes of an address: [0], ["a"].
var instanceKeys = regexp.MustCompile(`\[(\d+|"([^"\\]|\\.)*")\]`)

// static is the address of a resource without those of its instances.
func static(address string) string { return instanceKeys.ReplaceAllString(address, "") }

// Locate finds resources of a plan in the source of modules. The plan was made for
// a root that calls the module, so that its addresses can begin above it.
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
		address = static(address)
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
