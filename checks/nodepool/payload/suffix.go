package payload

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Inputs are today's values for the suffix, and the values that they may have had before.
type Inputs struct {
	Cluster Cluster
	// Version is the expected release; OtherVersions are tried after it.
	Version       string
	OtherVersions []string
	// Stream is the RHEL stream that the pool asks for.
	Stream string
	// Runc says that the nodes use that container runtime, which changes the default stream.
	Runc bool
	// OtherPullSecrets and OtherTrustBundles are names the cluster may have
	// used before.
	OtherPullSecrets, OtherTrustBundles []string
}

// InputsOf reads what the operator hashes of a NodePool and its HostedCluster. Every computation of a
// hash starts here, so a new input is added only to this file.
func InputsOf(nodePool, hostedCluster *model.Object, version string) Inputs {
	return Inputs{
		Cluster: NewCluster(hostedCluster),
		Version: version,
		Stream:  nodePool.Find("spec", "osImageStream", "name").Text(),
	}
}

// PoolFields lists the fields of a NodePool that reach its hash.
func PoolFields() []string {
	return []string{"spec.config", "spec.tuningConfig", "spec.osImageStream", "spec.release.image"}
}

// Suffix returns today's values as they are hashed for a release. It leaves GlobalConfig empty, because
// that text depends on the operator's formula.
func (in Inputs) Suffix(version string) Suffix {
	return Suffix{
		Version:     version,
		PullSecret:  in.Cluster.PullSecret(),
		TrustBundle: in.Cluster.TrustBundle(),
		Stream:      Stream(in.Stream, version, in.Runc),
	}
}

// Suffix holds everything that follows the MachineConfig text in a hash.
type Suffix struct {
	// Version is the OCP version of the NodePool's release.
	Version string
	// PullSecret and TrustBundle are names. Their contents are not hashed.
	PullSecret, TrustBundle string
	// GlobalConfig is the text that Cluster.GlobalConfig makes.
	GlobalConfig string
	// Stream is the RHEL stream, empty unless it differs from the default.
	Stream string
}

func (s Suffix) full() string { return s.Version + s.afterVersion() }

func (s Suffix) afterVersion() string {
	return s.PullSecret + s.TrustBundle + s.GlobalConfig + s.Stream
}

// withoutVersion also omits the global configuration, as the operator does. That is why a proxy change
// alone does not change nodePoolCurrentConfig.
func (s Suffix) withoutVersion() string { return s.PullSecret + s.TrustBundle + s.Stream }

// Full returns the hash that names the Secrets, given the hash of the MachineConfig text.
func (s Suffix) Full(config Hash) Hash { return config.Append(s.full()) }

// Config recovers the hash of the MachineConfig text from a full hash.
func (s Suffix) Config(full Hash) Hash { return full.Strip(s.full()) }

// ConfigOfWithoutVersion recovers the hash of the MachineConfig text from a hash without version.
func (s Suffix) ConfigOfWithoutVersion(h Hash) Hash { return h.Strip(s.withoutVersion()) }

// SameConfig reports whether two full hashes are consistent with one and the
// same MachineConfig text, each under its own suffix. Two different texts pass
// with a chance of one in 2^32.
func SameConfig(a Hash, sa Suffix, b Hash, sb Suffix) bool { return sa.Config(a) == sb.Config(b) }

// Predict is the full hash that the payload behind the given one would have
// under another suffix, for example for another release.
func Predict(full Hash, from, to Suffix) Hash { return to.Full(from.Config(full)) }
