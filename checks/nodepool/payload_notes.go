package nodepool

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// hashNotes returns remarks for the report on what the pool's hashes show without any Secret:
//
//	payload hash = FNV(machine configuration + suffix)
//
// The suffix has the release and values from the HostedCluster, so it is known. FNV can be run backwards,
// so Suffix.Config strips it, and leaves the hash of the machine configuration. If that is the same for
// the old nodes' payload (completed) and the MachineDeployment's (deployed), only the release changes.
// Operator builds differ in the suffix: each payload.Variant is one known formula for it, the latest first.
func hashNotes(p *Pool) []string {
	if p.HostedCluster == nil || p.isDeletingOrUnsupported() {
		return nil
	}

	completed, ok := payload.ParseHash(p.Hashes.Completed.Value)
	if !ok || !p.Versions.Completed.Set() {
		return nil
	}

	variants := p.Formulas(p.Versions.Completed.Value)
	if len(variants) == 0 {
		return nil
	}

	var out []string
	formulaConfirmed := p.completedHashesAgree(completed, variants)
	if formulaConfirmed {
		out = append(out, "the two hashes that the NodePool records for its last completed rollout fit the current pull secret, trust bundle and cluster configuration")
	}
	out = append(out, p.deployedNote(completed, variants, formulaConfirmed)...)
	return append(out, p.otherReleaseNotes(completed, variants[0].Suffix)...)
}

// Formulas returns the possible hash suffixes for a release and the HostedCluster's current
// configuration. It returns nil if the pool's hash scheme is not known.
func (p *Pool) Formulas(version string) []payload.Variant {
	if p.hashesTrustBundleContents() {
		return nil
	}

	type cacheKey struct {
		cluster         *model.Object
		version, stream string
	}
	key := cacheKey{p.HostedCluster, version, p.Object.Find("spec", "osImageStream", "name").Text()}
	if cached, ok := p.formulaCache.Load(key); ok {
		return cached.([]payload.Variant)
	}

	variants, err := payload.FormulaVariants(payload.Inputs{Cluster: payload.NewCluster(key.cluster), Version: key.version, Stream: key.stream})
	if err != nil {
		variants = nil
	}
	p.formulaCache.Store(key, variants)
	return variants
}

// completedHashesAgree reports whether the completed hashes with and without version come from the same
// machine configuration. If so, the formula is the operator's and its inputs have not changed since.
func (p *Pool) completedHashesAgree(full payload.Hash, variants []payload.Variant) bool {
	withoutVersion, ok := payload.ParseHash(p.Hashes.CompletedConfig.Value)
	return ok && slices.ContainsFunc(variants, func(v payload.Variant) bool {
		return v.Suffix.Config(full) == v.Suffix.ConfigOfWithoutVersion(withoutVersion)
	})
}

// deployedNote says whether the deployed and the completed payload have the same machine configuration.
// A match is good evidence by itself. A mismatch counts only if the formula is confirmed.
func (p *Pool) deployedNote(completed payload.Hash, variants []payload.Variant, formulaConfirmed bool) []string {
	deployed, ok := payload.ParseHash(p.Hashes.Deployed.Value)
	differs := ok && deployed != completed
	if !differs || !p.Versions.Deployed.Set() {
		return nil
	}

	deployedVariants := p.Formulas(p.Versions.Deployed.Value)
	for i := range min(len(variants), len(deployedVariants)) {
		if payload.SameConfig(completed, variants[i].Suffix, deployed, deployedVariants[i].Suffix) {
			return []string{fmt.Sprintf("the deployed and completed hashes are consistent with the same machine configuration; only the release differs (%s and %s)",
				p.Versions.Deployed.Value, p.Versions.Completed.Value)}
		}
	}

	if !formulaConfirmed {
		return nil
	}
	return []string{"the hashes of deployed and completed payload are not consistent with the same machine and cluster configuration"}
}

// otherReleaseNotes names the token Secrets whose hash is that of the completed machine configuration
// in the requested or deployed release.
func (p *Pool) otherReleaseNotes(completed payload.Hash, completedSuffix payload.Suffix) []string {
	releaseByHash := map[string]string{}
	for _, version := range []string{p.Versions.Requested.Value, p.Versions.Deployed.Value} {
		if version == "" || version == completedSuffix.Version {
			continue
		}
		if variants := p.Formulas(version); len(variants) > 0 {
			releaseByHash[payload.Predict(completed, completedSuffix, variants[0].Suffix).String()] = version
		}
	}

	var out []string
	for _, s := range p.Secrets {
		if s.Role != TokenSecret || s.Hash == p.Hashes.Deployed.Value {
			continue
		}
		if version, ok := releaseByHash[s.Hash]; ok {
			out = append(out, fmt.Sprintf("%s fits the completed machine configuration in release %s", s.Name, version))
		}
	}
	return out
}
