package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var suppressionWithoutReason = model.Meta{
	ID: "config/suppression-without-reason", Severity: model.Error, Assumes: model.AssumesNothing,
	Title:  "A suppression without a reason",
	Why:    "Without a reason, nobody can tell later whether the suppression still applies. A suppression without a reason is therefore ignored.",
	Fix:    "write why the finding is acceptable, as the annotation's value or in the suppression's `reason`",
	Source: suppressionSource,
	Fails:  annotationExample(`rollout-pin.dev/ignore.topology.version-syntax: ""`),
	Passes: annotationExample(`rollout-pin.dev/ignore.topology.version-syntax: set by a post-renderer`),
}
