package nodepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// wantedHash finds which full hash generation A can have wanted in its last
// pass: the one whose token it missed, else the one that its secrets tell and the
// one that its condition tells. Where they differ, both are possible: the pass
// ended between the two, or the operator makes its hashes with a formula of its own.
func wantedHash(p *Pool) []constraint {
	if _, current := p.Current(UpdatingConfig); !current {
		return nil
	}
	if hash := p.missedToken(); hash != "" {
		return wantedAmong("condition ValidGeneratedPayload, which reports the missing token secret "+SecretName(TokenSecret, p.Name, hash), hash)
	}

	wanted := p.calculatedHash()
	tokens := p.wantedTokens()
	if len(wanted)+len(tokens) == 0 && p.restsWithoutSecrets() {
		return wantedAmong("current conditions that report no update: every reconcile writes the current hash to "+p.WorkloadName(), p.Hashes.Deployed.Value)
	}

	var from []string
	if len(wanted) > 0 {
		from = append(from, "condition UpdatingConfig with the release and the HostedCluster's configuration")
	}
	if len(tokens) > 0 {
		from = append(from, "token secrets without an expiry annotation")
	} else if len(wanted) > 0 && p.Hashes.deployedAhead() {
		wanted = append(wanted, p.Hashes.Deployed.Value)
	}
	return wantedAmong(strings.Join(from, "; "), append(wanted, tokens...)...)
}

// restsWithoutSecrets reports whether an input without Secrets, such as that of
// `hypershift dump cluster`, shows a last reconcile that ran to its end and found
// nothing to update.
func (p *Pool) restsWithoutSecrets() bool {
	if p.Has.Secrets || !p.lastPassStands() {
		return false
	}
	if !p.Hashes.deployedCompleted() || !noUpdateRuns(p) {
		return false
	}
	if c, ok := p.Current(ValidPayload); ok && !c.True() {
		return false
	}

	// A partial list can still contradict: the deployed token expires, or another one is live.
	another := func(s *Secret) bool { return s.Role == TokenSecret && s.Marked == (s.Hash == p.Hashes.Deployed.Value) }
	return !slices.ContainsFunc(p.Secrets, another)
}

func wantedAmong(source string, hashes ...string) []constraint {
	if len(hashes) == 0 {
		return nil
	}
	return []constraint{{
		source: source, about: []string{"H"}, kind: circumstantial,
		holds: func(w *World) bool { return w.dualHash() || slices.Contains(hashes, w.currentHash()) },
	}}
}

// missedToken is the hash whose token secret the last pass did not find: it looks
// for that of the payload wanted now before it makes it, or ends for a pause.
func (p *Pool) missedToken() string {
	c, _ := p.Current(ValidPayload)
	if !c.False() {
		return ""
	}

	_, name, _ := strings.Cut(c.Message, `"`+SecretName(TokenSecret, p.Name, ""))
	hash, _, quoted := strings.Cut(name, `"`)
	if !quoted || !hashPattern.MatchString(hash) {
		return ""
	}
	return hash
}

// wantedTokens reads a complete list of secrets. Generation A marks the token of
// the completed hash when it wants another one, so a live one is wanted. Else it
// is the hash that the workload names or, where a pass ended before it wrote the
// workload, the one selected last; without that any live one. A pause or a failure keeps it from
// marking any, so each that is there can be the one that the condition found.
func (p *Pool) wantedTokens() []string {
	if !p.hasAllTokens() {
		return nil
	}
	if p.held() {
		if _, found := p.Current(ValidPayload); !found {
			return nil
		}
		return lists.Pick(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.isToken() })
	}

	live := lists.Pick(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.liveToken() })
	if c := p.Hashes.Completed.Value; slices.Contains(live, c) {
		return []string{c}
	}

	newest, ok := p.newestToken()
	if d := p.Hashes.Deployed.Value; ok && slices.Contains(live, d) {
		return slices.Compact([]string{d, newest.Hash})
	}
	return live
}

// calculatedHash makes the full hash from the one without version, which
// conditions tell: both begin with the machine configuration, and what follows
// is known from the HostedCluster. It needs no secret. An operator with another
// formula gives a hash that nothing carries, so only one that some object names
// counts.
func (p *Pool) calculatedHash() []string {
	short, ok := payload.ParseHash(p.wantedWithoutVersion())
	version := p.RequestedVersion()
	hasInputs := version.Known && p.HostedCluster != nil
	if !ok || !hasInputs {
		return nil
	}

	named := append(lists.Map(p.Secrets, func(s *Secret) string { return s.Hash }), p.Hashes.Deployed.Value, p.Hashes.Completed.Value)
	for _, v := range p.Formulas(version.Value) {
		if h := v.Suffix.Full(v.Suffix.ConfigOfWithoutVersion(short)).String(); slices.Contains(named, h) {
			return []string{h}
		}
	}
	return nil
}

// wantedWithoutVersion is what generation A compares in UpdatingConfig: the
// hash in the message, or the completed one when they are equal.
func (p *Pool) wantedWithoutVersion() string {
	switch c, _ := p.Current(UpdatingConfig); {
	case c.True():
		return lastWord(c.Message)
	case c.False() && c.Reason != InPlaceFailed:
		return p.Hashes.CompletedConfig.Value
	}
	return ""
}
