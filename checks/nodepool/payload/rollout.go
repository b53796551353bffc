package payload

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Calibrate finds out how a NodePool's HyperShift operator computes its rollout hash. Newer operators roll
// nodes only when that hash changes:
//
//	FNV(MachineConfig text + version + pull secret name + trust bundle name + cluster config + RHEL stream + endpoint)
//
// Builds differ in whether and how they write the API server's endpoint, and no object says which build runs.
// So Calibrate tries each formula on an idle pool, and keeps those that reproduce baseline, which is the
// pool's recorded hash without the version.
//
// config is the hash of the MachineConfig text. An FNV hash can be continued, so the rest is appended to it.
func Calibrate(config Hash, in RolloutInputs, baseline Hash) Calibration {
	return lists.Filter(RolloutFormulas(), func(f RolloutFormula) bool { return f.HashWithoutVersion(config, in) == baseline })
}

// RolloutInputs are the values that are hashed after the MachineConfig text.
type RolloutInputs struct {
	// Suffix holds version, names, stream and the user-set part of the global
	// configuration.
	Suffix Suffix
	// Address and Port are the API server endpoint of the cluster.
	Address, Port string

	publicHost, publicPort string
}

// Rollout returns the inputs of the pool's rollout hashes.
func (in Inputs) Rollout() (RolloutInputs, error) {
	c, suffix := in.Cluster, in.Suffix(in.Version)
	global, err := c.GlobalConfig(Elements{TLSProfile: ElementsOf(suffix.Version).TLSProfile})
	if err != nil {
		return RolloutInputs{}, err
	}
	suffix.GlobalConfig = global

	endpoint := hosted.EndpointOf(c.object)
	return RolloutInputs{
		publicHost: endpoint.PublicHost,
		publicPort: endpoint.PublicPort,
		Suffix:     suffix,
		Address:    c.spec.Get("networking", "apiServer", "advertiseAddress").Text(),
		Port:       cmp.Or(c.spec.Get("networking", "apiServer", "port").Text(), "6443"),
	}, nil
}

// RolloutFormula is one way an operator build computes rollout hashes. Builds differ, so a
// formula counts only after Calibrate has found it.
type RolloutFormula struct {
	// ID names the formula in reports.
	ID string
	// endpoint is the text that ends the hashed input.
	endpoint func(RolloutInputs) string
}

// RolloutFormulas lists the candidates. The first hashes no API server endpoint (openshift/hypershift
// f5e967b312). The others append it (1a91907c4a), each in one of the forms that it can be written in.
func RolloutFormulas() []RolloutFormula {
	out := []RolloutFormula{{ID: "1-none", endpoint: func(RolloutInputs) string { return "" }}}

	// An ID shows the form of the endpoint, with these words in place of the values.
	placeholders := hosted.Endpoint{Address: "ADDRESS", Port: "PORT", PublicHost: "HOST", PublicPort: "PORT"}
	for _, form := range hosted.EndpointForms() {
		text := func(in RolloutInputs) string {
			return form.Text(hosted.Endpoint{Address: in.Address, Port: in.Port, PublicHost: in.publicHost, PublicPort: in.publicPort})
		}
		out = append(out, RolloutFormula{ID: "1-" + form.Text(placeholders), endpoint: text})
	}
	return out
}

// Hash returns the operator's RolloutHash. config is the result of Payload.HashWithoutProxy.
func (f RolloutFormula) Hash(config Hash, in RolloutInputs) Hash {
	return f.HashWithoutVersion(config.Append(in.Suffix.Version), in) // the version comes first
}

// HashWithoutVersion returns the operator's RolloutHashWithoutVersion.
func (f RolloutFormula) HashWithoutVersion(config Hash, in RolloutInputs) Hash {
	return config.Append(in.Suffix.afterVersion() + f.endpoint(in))
}

// Fits reports whether two rollout hashes, without and with the version, were computed from these inputs
// and the endpoint. If so, stripping them from both hashes leaves the same hash of the MachineConfig text.
func (in RolloutInputs) Fits(baseline, target Hash, endpoint string) bool {
	return baseline.Strip(in.Suffix.afterVersion()+endpoint) == target.Strip(in.Suffix.full()+endpoint)
}

// Calibration is the set of formulas that reproduce the hashes which a pool has recorded.
type Calibration []RolloutFormula

// Hash returns the rollout hash, or false unless all formulas agree on it.
func (c Calibration) Hash(config Hash, in RolloutInputs) (Hash, bool) {
	return c.commonHash(func(f RolloutFormula) Hash { return f.Hash(config, in) })
}

// HashWithoutVersion is like Hash, but leaves out the version.
func (c Calibration) HashWithoutVersion(config Hash, in RolloutInputs) (Hash, bool) {
	return c.commonHash(func(f RolloutFormula) Hash { return f.HashWithoutVersion(config, in) })
}

func (c Calibration) commonHash(sum func(RolloutFormula) Hash) (Hash, bool) {
	if len(c) == 0 {
		return 0, false
	}

	first := sum(c[0])
	for _, f := range c[1:] {
		if sum(f) != first {
			return 0, false
		}
	}
	return first, true
}
