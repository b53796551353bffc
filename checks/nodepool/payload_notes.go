package nodepool

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// hashNotes tells the user whether a rollout changes only the release, or the machine configuration too.
// It needs no Secret, only the hashes of two ignition payloads: the completed one, which the old nodes
// have, and the deployed one, which new machines get. The operator computes them as:
//
//	hash = FNV(machine configuration + suffix)
//
// The suffix is known, since it consists of the release and values from the HostedCluster. FNV can be run
// backwards to strip it, which leaves the hash of the machine configuration alone.
//
// Operator builds differ in how they form the suffix, so each known formula is tried.
func hashNotes(p *Pool) []string {
	if p.HostedCluster == nil || p.IsDeletingOrUnsupported() {
		return nil
	}

	completed, ok := payload.ParseHash(p.Hashes.Completed.Value)
	if !ok || !p.Versions.Completed.Set() {
		return nil
	}

	formulas := p.Formulas(p.Versions.Completed.Value)
	if len(formulas) == 0 {
		return nil
	}
	latestFormula := formulas[0]

	var out []string
	formulaConfirmed := p.completedHashesAgree(completed, formulas)
	if formulaConfirmed {
		out = append(out, "the two hashes that the NodePool records for its last completed rollout fit the current pull secret, trust bundle and cluster configuration")
	}
	out = append(out, p.deployedNote(completed, formulas, formulaConfirmed)...)
	return append(out, p.otherReleaseNotes(completed, latestFormula.Suffix)...)
}

// Formulas returns the possible hash suffixes for a release and the HostedCluster's current
// configuration, that of the latest operator first.
func (p *Pool) Formulas(version string) []payload.Variant {
	type cacheKey struct {
		cluster *model.Object
		suffix  payload.Suffix
	}
	in := payload.InputsOf(p.Object, p.HostedCluster, version)
	key := cacheKey{p.HostedCluster, in.Suffix(version)}
	if cached, ok := p.formulaCache.Load(key); ok {
		return cached.([]payload.Variant)
	}

	variants, err := payload.FormulaVariants(in)
	if err != nil {
		variants = nil
	}
	p.formulaCache.Store(key, variants)
	return variants
}

// completedHashesAgree tests the formulas. A NodePool records two hashes of its completed payload, with and
// without the release. If stripping their suffixes leaves the same hash, a formula is the operator's, and
// the HostedCluster's values have not changed since.
func (p *Pool) completedHashesAgree(withRelease payload.Hash, formulas []payload.Variant) bool {
	withoutRelease, ok := payload.ParseHash(p.Hashes.CompletedConfig.Value)
	return ok && slices.ContainsFunc(formulas, func(f payload.Variant) bool {
		return f.Suffix.Config(withRelease) == f.Suffix.ConfigOfWithoutVersion(withoutRelease)
	})
}

// deployedNote says whether the deployed and the completed payload have the same machine configuration.
// A match is good evidence by itself. A mismatch counts only if the formula is confirmed.
func (p *Pool) deployedNote(completed payload.Hash, formulas []payload.Variant, formulaConfirmed bool) []string {
	deployed, ok := payload.ParseHash(p.Hashes.Deployed.Value)
	differs := ok && deployed != completed
	if !differs || !p.Versions.Deployed.Set() {
		return nil
	}

	deployedFormulas := p.Formulas(p.Versions.Deployed.Value) // the same formulas, for the other release
	for i := range min(len(formulas), len(deployedFormulas)) {
		if payload.SameConfig(completed, formulas[i].Suffix, deployed, deployedFormulas[i].Suffix) {
			return []string{fmt.Sprintf("the deployed and completed hashes are consistent with the same machine configuration; only the release differs (%s and %s)",
				p.Versions.Deployed.Value, p.Versions.Completed.Value)}
		}
	}

	if !formulaConfirmed {
		return nil
	}
	return []string{"the hashes of deployed and completed payload are not consistent with the same machine and cluster configuration"}
}

// otherReleaseNotes explains further token Secrets, which are named after their payload's hash. It predicts
// the hash of the completed machine configuration in the requested and the deployed release, and names
// the Secrets that match.
func (p *Pool) otherReleaseNotes(completed payload.Hash, completedSuffix payload.Suffix) []string {
	releaseByHash := map[string]string{}
	for _, version := range []string{p.Versions.Requested.Value, p.Versions.Deployed.Value} {
		if version == "" || version == completedSuffix.Version {
			continue
		}
		if formulas := p.Formulas(version); len(formulas) > 0 {
			predicted := payload.Predict(completed, completedSuffix, formulas[0].Suffix)
			releaseByHash[predicted.String()] = version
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
