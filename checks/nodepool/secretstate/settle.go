package secretstate

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// Settle returns advice on the input that would decide between a pool's possible states, or "" if there
// is only one.
func Settle(p *nodepool.Pool) string {
	d := p.Decider
	switch {
	case d == nil:
		return ""
	case d.How == p.ListSecrets() && len(p.Secrets) > 0:
		return "save the Secrets as a SecretList, which proves that there are no others; explain -o wide has the command"
	case d.How == p.ListSecrets():
		return "add " + d.Fact + "; explain -o wide has a command that saves only their metadata"
	}
	return "add " + d.Fact + ": " + d.How
}

// Expiry is the time in a token's expiry annotation, "" without one.
func Expiry(p *nodepool.Pool, name string) string {
	s, observed := p.SecretNamed(name)
	if !observed || s.Expires.IsZero() {
		return ""
	}
	return s.Expires.Format(time.RFC3339)
}
