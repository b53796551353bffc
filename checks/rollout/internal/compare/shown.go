package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// changed stands for content that is not shown.
const changed = "(changed)"

// shown is the text of a value for people; names are those of the variable or
// patch that it belongs to. What stands in bootstrap content or could be a
// secret is not shown, and what is no scalar would be too long.
func shown(v model.Value, names ...string) string {
	if !v.Exists() {
		return ""
	}
	if !v.IsScalar() || mask.Bootstrap(v.Path()) {
		return changed
	}

	text := v.Text()
	if !mask.Printable(strings.Join(append(names, v.Path()), "."), text) {
		return changed
	}
	return text
}

// hidden tells only whether there is a value.
func hidden(v model.Value) string {
	if !v.Exists() {
		return ""
	}
	return changed
}
