package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Inspected is a user-data Secret with what its content asks of the ignition server.
type Inspected struct {
	Secret *Secret
	State  payload.State
	payload.UserData
}

// UserData inspects the user-data Secrets of the payloads that the workload references and that the
// operator maintains.
func (p *Pool) UserData() []Inspected {
	var out []Inspected
	for _, h := range []string{p.Hashes.Deployed.Value, p.EffectiveHash} {
		s, ok := p.Secret(UserDataSecret, h)
		if h == "" || !ok {
			continue
		}
		if slices.ContainsFunc(out, func(i Inspected) bool { return i.Secret == s }) {
			continue
		}

		var token *model.Object
		if t, ok := p.Secret(TokenSecret, h); ok {
			token = t.Object
		}

		u, state := payload.InspectUserData(s.Object, token, p.ID())
		out = append(out, Inspected{s, state, u})
	}
	return out
}

// userDataNotes describes user-data Secrets whose content names another payload or pool than their own.
func userDataNotes(p *Pool) []string {
	var out []string
	for _, u := range p.UserData() {
		if u.State != payload.Readable {
			continue
		}
		if u.TargetHash != "" && u.TargetHash != u.Secret.Hash {
			out = append(out, u.Secret.Name+" asks the ignition server for payload "+u.TargetHash+", not for the one in its name")
		}
		if !u.Pool { // its content does not name this pool
			out = append(out, u.Secret.Name+" does not name "+p.ID()+" as its pool")
		}
	}
	return out
}
