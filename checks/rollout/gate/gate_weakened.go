package gate

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Weakened describes the rule against changes that loosen the gate which checks them. The caller
// reports it, because that needs the settings and suppressions from before and after the change.
func Weakened() model.Meta {
	return model.Meta{
		ID: "rollout/gate-weakened", Severity: model.Warning,
		Title:  "The change weakens the gate, or leaves a preflight weaker than the gate",
		Why:    "A pull request could get a rollout past `check --no-rollout` by adding a suppression, a baseline entry or an ignored path, or by relaxing the plugin's settings. With --base-ref, `check` ignores such an edit until it is merged, unless only the pull request's own settings turn on the gate. With another base, it ignores a new suppression only if approvals are required. The finding is an error if the change revokes a standing permission, but leaves its copy in a preflight Job.",
		Fix:    "Make the edit in a pull request of its own.",
		Source: ruleSource,
		Fails:  example("--no-rollout", "v1.32.4", "rollout-pin.dev/ignore.rollout.not-allowed: urgent"),
		Passes: example("--no-rollout", "v1.32.4", AllowAnnotation+": security release"),
	}
}
