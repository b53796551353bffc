package nodepool

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// slot is a secret that is there or should be.
type slot struct {
	name     string
	role     SecretRole
	hash     string
	observed *Secret
}

// of reports whether the secret belongs to a payload.
func (s slot) of(hash string) bool { return hash != "" && s.hash == hash }

// slots lists the secrets to judge: those observed, and those of the
// effective, the deployed and the completed hash. Sorted by name, tokens and
// user-data together by hash.
func slots(p *Pool, possible []*possibility) []slot {
	out := lists.Map(p.Secrets, func(s *Secret) slot { return slot{s.Name, s.Role, s.Hash, s} })
	var hashes []string
	for _, w := range possible {
		for _, h := range []string{w.Effective, w.deployedHash(), w.completedHash()} {
			if concrete(h) && !slices.Contains(hashes, h) {
				hashes = append(hashes, h)
			}
		}
	}

	for _, h := range hashes {
		for _, role := range []SecretRole{TokenSecret, UserDataSecret} {
			name := SecretName(role, p.Name, h)
			i := slices.IndexFunc(out, func(s slot) bool { return s.name == name })
			if i < 0 {
				out = append(out, slot{name: name, role: role, hash: h})
				continue
			}
			out[i].hash = h
		}
	}

	slices.SortFunc(out, func(a, b slot) int { return cmp.Compare(a.name, b.name) })
	return out
}
