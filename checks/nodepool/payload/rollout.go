package payload

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"

// RolloutFormula computes the rollout hashes of one machine configuration. From v0.1.87, the HyperShift
// operator rolls nodes only when that hash changes:
//
//	FNV(MachineConfig text + version + pull secret name + trust bundle name + cluster config + RHEL stream + endpoint)
//
// The operator also records the same hash without the version. FNV can be run backwards, so stripping the rest
// from that hash gives the hash of the MachineConfig text, which no input needs to have.
type RolloutFormula struct {
	inputs   Inputs
	endpoint string
	config   Hash
}

// FindRolloutFormula returns the formula under which two rollout hashes, without and with in.Version, cover the
// same machine configuration. The objects show neither the container runtime nor the form of the endpoint, so
// each is tried.
func (in Inputs) FindRolloutFormula(withoutVersion, withVersion Hash) (RolloutFormula, bool) {
	for _, in.Runc = range []bool{false, true} {
		suffix, ok := in.rolloutSuffix(in.Version)
		if !ok {
			break
		}
		for _, endpoint := range hosted.HashedEndpoints(in.Cluster.object) {
			config := withoutVersion.Strip(suffix.afterVersion() + endpoint)
			if config.Append(suffix.full()+endpoint) == withVersion {
				return RolloutFormula{inputs: in, endpoint: endpoint, config: config}, true
			}
		}
	}
	return RolloutFormula{}, false
}

// ForRelease returns the rollout hash that the same settings have in a release. It returns false if that release
// hashes other settings, as 4.23 adds the TLS profile.
func (f RolloutFormula) ForRelease(version string) (Hash, bool) {
	verified, _ := f.inputs.rolloutSuffix(f.inputs.Version)
	suffix, ok := f.inputs.rolloutSuffix(version)
	return f.config.Append(suffix.full() + f.endpoint), ok && suffix.afterVersion() == verified.afterVersion()
}

// rolloutSuffix has only the part of the cluster's configuration that users set. It returns false if that
// cannot be read.
func (in Inputs) rolloutSuffix(version string) (Suffix, bool) {
	suffix := in.Suffix(version)
	global, err := in.Cluster.GlobalConfig(Elements{TLSProfile: ElementsOf(version).TLSProfile})
	suffix.GlobalConfig = global
	return suffix, err == nil
}
