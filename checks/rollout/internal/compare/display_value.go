package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// displayValue returns a value for a report. It masks maps, lists, bootstrap content and possible
// secrets. names are the variables or patches that the value belongs to, which may suggest a secret.
func displayValue(v model.Value, names ...string) string {
	if !v.Exists() {
		return ""
	}
	if !v.IsScalar() || mask.IsBootstrapPath(v.Path()) {
		return wording.HiddenValue
	}

	text := v.Text()
	if !mask.IsPrintable(strings.Join(append(names, v.Path()), "."), text) {
		return wording.HiddenValue
	}
	return text
}

func maskIfPresent(v model.Value) string {
	if !v.Exists() {
		return ""
	}
	return wording.HiddenValue
}
