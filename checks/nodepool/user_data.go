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

// UserData inspects the user-data Secrets with which new machines boot, now or after the next reconcile.
// Each is named after the hash of an ignition payload, and has a token Secret with the same hash.
func (p *Pool) UserData() []Inspected {
	inMachineDeployment, maintainedByOperator := p.Hashes.Deployed.Value, p.EffectiveHash

	var out []Inspected
	for _, hash := range []string{inMachineDeployment, maintainedByOperator} {
		secret, ok := p.Secret(UserDataSecret, hash)
		if hash == "" || !ok {
			continue
		}
		if slices.ContainsFunc(out, func(i Inspected) bool { return i.Secret == secret }) {
			continue // the two hashes are equal
		}

		var token *model.Object
		if t, ok := p.Secret(TokenSecret, hash); ok {
			token = t.Object
		}

		content, state := payload.InspectUserData(secret.Object, token, p.ID())
		out = append(out, Inspected{Secret: secret, State: state, UserData: content})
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
		if !u.Pool {
			out = append(out, u.Secret.Name+" does not name "+p.ID()+" as its pool")
		}
	}
	return out
}
