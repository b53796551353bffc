package hazards

import (
	"slices"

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
	Title:  "User-data has a token that the ignition server does not accept",
	Why:    "Machines authenticate to the ignition server with the token in their user-data. The previous token is still accepted, but after one more rotation the server returns HTTP 511 and the machine never joins.",
	Fix:    fix.BearerStale,
	Source: "HyperShift token rotation: token and old_token of the token secret",
	Fails:  example("", sampleSettled+staleUserData, userDataItemStart, sampleToken+userDataItemStart),
	Passes: example("", sampleSettled+freshUserData, userDataItemStart, sampleToken+userDataItemStart),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	reportFaults(p, out, "nodepool/bearer-stale", missingPayloads) // the health assessment finds rejected tokens

	for _, u := range readableUserData(p, out) {
		at := u.Secret.Object.Get("metadata", "name")
		switch u.Bearer {
		case payload.BearerPrevious:
			f := secretFinding(p, u.Secret, at, "machines that boot with "+u.Secret.Name+" send the previous token, which becomes invalid at the next rotation")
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
	if p.Ended() {
		return nil
	}
	return slices.DeleteFunc(p.UserData(), func(u nodepool.Inspected) bool {
		if u.State != payload.Readable {
			noteMissingPayloads(p, out)
		}
		return u.State != payload.Readable
	})
}

// noteMissingPayloads adds a not-evaluated note if the user asked for payloads.
func noteMissingPayloads(p *nodepool.Pool, out *model.Sink) {
	if p.Params.Payloads {
		out.Skip(missingPayloads(p))
	}
}
