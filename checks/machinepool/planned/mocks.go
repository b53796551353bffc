package planned

import (
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
)

// isRealProvider reports whether the plans prove that a provider is not a mock. A mock never requires a
// replacement, and never fills in a default in the first plan, which changes nothing. The built-in
// provider is never a mock.
func (e *evaluation) isRealProvider(name string) bool {
	if strings.Contains(name, "/builtin/") {
		return true
	}
	for _, p := range e.Plans {
		for _, c := range p.changes {
			if c.ProviderName == name && (len(c.Change.ReplacePaths) > 0 || p != e.plan && fillsInDefault(c.Change)) {
				return true
			}
		}
	}
	return false
}

// fillsInDefault reports whether a null argument gets a known value.
func fillsInDefault(c *tfjson.Change) bool {
	old, _ := c.Before.(map[string]any)
	planned, _ := c.After.(map[string]any)
	for name, v := range planned {
		if before, had := old[name]; had && before == nil && v != nil {
			return true
		}
	}
	return false
}
