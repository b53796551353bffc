package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// currentHashFromUpdatingConfig computes the hash of the ignition payload that the HyperShift operator
// wants now. The condition UpdatingConfig reveals only a related hash:
//
//	hash without version = FNV(machine configuration + pull secret name + ...)
//	full hash            = FNV(machine configuration + version + pull secret name + ...)
//
// FNV can be run backwards, so the first suffix can be stripped and the second appended, without knowing
// the machine configuration. Builds of the operator differ in the suffix, so each known formula is tried,
// and a result counts only if some object has that hash. It returns at most one hash.
func (p *Pool) currentHashFromUpdatingConfig() []string {
	withoutVersion, ok := payload.ParseHash(p.currentHashWithoutVersion())
	version := p.RequestedVersion()
	hasInputs := version.Known && p.HostedCluster != nil
	if !ok || !hasInputs {
		return nil
	}

	observedHashes := append(lists.Map(p.Secrets, func(s *Secret) string { return s.Hash }), p.Hashes.Deployed.Value, p.Hashes.Completed.Value)
	for _, formula := range p.Formulas(version.Value) {
		machineConfigHash := formula.Suffix.ConfigOfWithoutVersion(withoutVersion)
		if fullHash := formula.Suffix.Full(machineConfigHash).String(); slices.Contains(observedHashes, fullHash) {
			return []string{fullHash}
		}
	}
	return nil
}

// currentHashWithoutVersion returns the hash in the message of UpdatingConfig or, if that condition
// shows no update, the completed hash without version.
func (p *Pool) currentHashWithoutVersion() string {
	switch c, _ := p.Current(UpdatingConfig); {
	case c.True():
		return lastWord(c.Message)
	case c.False() && c.Reason != InPlaceFailed:
		return p.Hashes.CompletedConfig.Value
	}
	return ""
}
