package nodepool

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// secretRef identifies a Secret that exists or should exist. observed is nil if the input lacks it.
type secretRef struct {
	name     string
	role     SecretRole
	hash     string
	observed *Secret
}

func (s secretRef) isInInput() bool { return s.observed != nil }

func (s secretRef) hasExpiry() bool { return s.isInInput() && s.observed.HasExpiry }

func (s secretRef) hasHash(hash string) bool { return hash != "" && s.hash == hash }

// secretsToPredict returns the pool's Secrets in the input, and those that its effective, deployed and
// completed payloads should have, sorted by name.
func secretsToPredict(p *Pool, possible []*possibleWorld) []secretRef {
	out := lists.Map(p.Secrets, func(s *Secret) secretRef { return secretRef{s.Name, s.Role, s.Hash, s} })
	var hashes []string
	for _, w := range possible {
		for _, h := range []string{w.Effective, w.DeployedHash, w.CompletedHash} {
			if isKnownValue(h) && !slices.Contains(hashes, h) {
				hashes = append(hashes, h)
			}
		}
	}

	for _, h := range hashes {
		for _, role := range []SecretRole{TokenSecret, UserDataSecret} {
			name := SecretName(role, p.Name, h)
			i := slices.IndexFunc(out, func(s secretRef) bool { return s.name == name })
			if i < 0 {
				out = append(out, secretRef{name: name, role: role, hash: h})
				continue
			}
			out[i].hash = h
		}
	}

	slices.SortFunc(out, func(a, b secretRef) int { return cmp.Compare(a.name, b.name) })
	return out
}
