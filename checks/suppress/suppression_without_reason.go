package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var suppressionWithoutReason = model.Meta{
	ID: "config/suppression-without-reason", Severity: model.Error,
	Title:  "A suppression without a reason",
	Why:    "Without a reason, nobody can tell later whether the suppression still applies. It is therefore ignored.",
	Fix:    "say why the finding is acceptable, as the value of the annotation or as reason",
	Source: suppressionSource,
	Fails:  annotationExample(`rollout-pin.dev/ignore.topology.version-syntax: ""`),
	Passes: annotationExample(`rollout-pin.dev/ignore.topology.version-syntax: set by a post-renderer`),
}
