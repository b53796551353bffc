package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var suppressionUnknownRule = model.Meta{
	ID: "config/suppression-unknown-rule", Severity: model.Error, Assumes: model.AssumesNothing,
	Title:  "A suppression of a rule that does not exist",
	Why:    "A misspelt rule id suppresses nothing.",
	Fix:    "use an id that `kubectl rollout-pin rules list` shows",
	Source: suppressionSource,
	Fails:  annotationExample(`rollout-pin.dev/ignore.topology.version-syntaxx: set by a post-renderer`),
	Passes: annotationExample(`rollout-pin.dev/ignore.topology.version-syntax: set by a post-renderer`),
}
