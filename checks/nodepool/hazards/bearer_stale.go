package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The examples' secrets are made up: the token is "example-token".
const (
	sampleToken       = "  data: {token: ZXhhbXBsZS10b2tlbg==}\n"
	freshUserData     = "  stringData:\n    value: '{\"ignition\":{\"config\":{\"merge\":[{\"httpHeaders\":[{\"name\":\"Authorization\",\"value\":\"Bearer ZXhhbXBsZS10b2tlbg==\"}]}]}}}'\n"
	staleUserData     = "  stringData:\n    value: '{\"ignition\":{\"config\":{\"merge\":[{\"httpHeaders\":[{\"name\":\"Authorization\",\"value\":\"Bearer b2xkZXItdG9rZW4=\"}]}]}}}'\n"
	userDataItemStart = "- metadata:\n    name: user-data-"
	proxiedCluster    = "  platform: {type: Azure}\n  configuration: {proxy: {httpProxy: 'http://proxy.example.com:3128'}}\n---\n"
)

var bearerStale = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/bearer-stale", Severity: model.Error,
	Title: "New machines boot with a token that the ignition server no longer accepts",
	Why: "A new HyperShift machine downloads its ignition payload from the ignition server, and authenticates with the token in the pool's user data Secret. " +
		"The server replaces the token every 5.5 hours, and accepts only the current and the previous token. " +
		"If the user data Secret holds an older token, the server answers with HTTP 511, and the machine never joins the cluster.",
	Fix:    fix.BearerStale,
	Source: "HyperShift token rotation: token and old_token of the token secret",
	Fails:  example("", sampleSettled+staleUserData, userDataItemStart, sampleToken+userDataItemStart),
	Passes: example("", sampleSettled+freshUserData, userDataItemStart, sampleToken+userDataItemStart),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	// A token that is rejected already affects the pool's health, so the health assessment has found it.
	// Report that, or the note missingPayloads if the input cannot prove it.
	reportFaults(p, out, "nodepool/bearer-stale", missingPayloads)

	// The previous token still works, but only until the next rotation.
	for _, u := range readableUserData(p, out) {
		at := u.Secret.Object.Get("metadata", "name")
		switch u.Bearer {
		case payload.BearerPrevious:
			f := secretFinding(p, u.Secret, at, "machines that boot with Secret "+u.Secret.Name+" send the previous token to the ignition server. "+
				"Unless the HyperShift operator updates the Secret, new machines can no longer boot after the server's next token rotation")
			f.Severity = model.Warning
			out.Report(f)
		case payload.BearerUnknown:
			noteMissingPayloads(p, out)
		}
	}
}}

// readableUserData returns the user-data Secrets in use whose content is readable, and notes the others
// as missing.
func readableUserData(p *nodepool.Pool, out *model.Sink) []nodepool.Inspected {
	if p.IsDeletingOrUnsupported() {
		return nil
	}
	var readable []nodepool.Inspected
	for _, userData := range p.UserData() {
		if userData.State == payload.Readable {
			readable = append(readable, userData)
		} else {
			noteMissingPayloads(p, out)
		}
	}
	return readable
}
