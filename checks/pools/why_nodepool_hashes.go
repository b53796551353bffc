package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// changedClusterFields returns the fields of the HostedCluster that have changed since a NodePool's last
// completed rollout, such as the name of the pull secret. No object keeps the old values. But HyperShift
// hashes them after the machine configuration, as a payload.Suffix, and they can be recovered from there.
func changedClusterFields(p *nodepool.Pool) []Cause {
	if p.HostedCluster == nil || !p.Versions.Completed.Set() {
		return nil
	}

	// Builds of the operator serialize the same HostedCluster differently. Each way is one variant.
	currentVariants := p.Formulas(p.Versions.Completed.Value)
	if len(currentVariants) == 0 {
		return nil
	}

	completed, found := completedInputs(p)
	if !found {
		return nil
	}

	var out []Cause
	now := currentVariants[0].Suffix
	if completed.PullSecret != now.PullSecret {
		out = append(out, clusterField(p, "spec.pullSecret.name", completed.PullSecret, now.PullSecret))
	}
	if completed.TrustBundle != now.TrustBundle {
		out = append(out, clusterField(p, "spec.additionalTrustBundle.name", completed.TrustBundle, now.TrustBundle))
	}
	if !slices.ContainsFunc(currentVariants, func(v payload.Variant) bool { return v.Suffix.GlobalConfig == completed.GlobalConfig }) {
		out = append(out, clusterField(p, "spec.configuration", "", ""))
	}
	return out
}

// completedInputs finds the HostedCluster's values at the last completed rollout, such as the name that
// its pull secret had. The NodePool records two hashes of that rollout:
//
//	full             FNV(machine configuration + version + pull secret name + ...)
//	without version  FNV(machine configuration + pull secret name + ...)
//
// FNV can be run backwards, so a guess at the suffix can be stripped from both. Only the right guess
// leaves the same hash of the machine configuration. The guesses are the names in the pool's namespace.
func completedInputs(p *nodepool.Pool) (payload.Suffix, bool) {
	full, hasFull := payload.ParseHash(p.Hashes.Completed.Value)
	withoutVersion, hasWithoutVersion := payload.ParseHash(p.Hashes.CompletedConfig.Value)
	if !hasFull || !hasWithoutVersion {
		return payload.Suffix{}, false
	}

	in := payload.InputsOf(p.Object, p.HostedCluster, p.Versions.Completed.Value)
	in.OtherPullSecrets = namesWithKey(p, nodepool.SecretKind, ".dockerconfigjson")
	in.OtherTrustBundles = namesWithKey(p, nodepool.ConfigMapKind, "ca-bundle.crt")
	guesses, err := payload.Variants(in)
	if err != nil {
		return payload.Suffix{}, false
	}

	for _, guess := range guesses {
		strippedFull := guess.Suffix.Config(full)
		strippedWithoutVersion := guess.Suffix.ConfigOfWithoutVersion(withoutVersion)
		if strippedFull == strippedWithoutVersion {
			return guess.Suffix, true
		}
	}
	return payload.Suffix{}, false
}

// namesWithKey returns a few names of objects in the pool's namespace that have the key, or were saved
// without data.
func namesWithKey(p *nodepool.Pool, kind model.GroupKind, key string) []string {
	const maxNames = 16

	var names []string
	for _, o := range p.Snapshot.List(kind, p.Namespace) {
		if data := o.Find("data"); !data.Exists() || data.Find(key).Present() {
			names = append(names, o.Name)
		}
		if len(names) == maxNames {
			break
		}
	}
	return names
}

func clusterField(p *nodepool.Pool, path, from, to string) Cause {
	c := causeAt(p.HostedCluster, path)
	c.Path = "HostedCluster " + p.ClusterName + " " + path
	c.From = from
	c.To = to
	return c
}
