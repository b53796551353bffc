package nodepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// hashNotes are the conclusions that need no secret: hashes can be walked back
// to the machine configuration they start with, because what follows it is
// known from the HostedCluster.
func hashNotes(p *Pool) []string {
	if p.HostedCluster == nil || p.Ended() {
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
	known := p.completionFits(completed, variants)
	if known {
		out = append(out, "the two annotations of the last completion are consistent with one payload under the current pull secret, trust bundle and cluster configuration")
	}
	out = append(out, p.deployedNote(completed, variants, known)...)
	return append(out, p.ownerNotes(completed, variants[0].Suffix)...)
}

// userDataNotes tell about user-data that asks for something else than its
// name says.
func userDataNotes(p *Pool) []string {
	var out []string
	for _, u := range p.UserData() {
		if u.State != payload.Readable {
			continue
		}
		if u.TargetHash != "" && u.TargetHash != u.Secret.Hash {
			out = append(out, u.Secret.Name+" asks the ignition server for payload "+u.TargetHash+", not for the one in its name")
		}
		if !u.Pool {
			out = append(out, u.Secret.Name+" does not name "+p.ID()+" as its pool")
		}
	}
	return out
}

// Formulas are the suffixes of a version under the present inputs, none where the
// scheme of the pool's hashes is not known.
func (p *Pool) Formulas(version string) []payload.Variant {
	if ContentCounts(p.Object) {
		return nil
	}

	type question struct {
		cluster         *model.Object
		version, stream string
	}
	q := question{p.HostedCluster, version, p.Object.Find("spec", "osImageStream", "name").Text()}
	if known, ok := p.formulas.Load(q); ok {
		return known.([]payload.Variant)
	}

	variants, err := payload.FormulaVariants(payload.Inputs{Cluster: payload.NewCluster(q.cluster), Version: q.version, Stream: q.stream})
	if err != nil {
		variants = nil
	}
	p.formulas.Store(q, variants)
	return variants
}

// completionFits reports whether both annotations of a completion, walked back,
// meet in one machine configuration. Then the formula is the operator's and the
// inputs have not changed since.
func (p *Pool) completionFits(full payload.Hash, variants []payload.Variant) bool {
	short, ok := payload.ParseHash(p.Hashes.CompletedConfig.Value)
	return ok && slices.ContainsFunc(variants, func(v payload.Variant) bool {
		return v.Suffix.Config(full) == v.Suffix.ConfigOfWithoutVersion(short)
	})
}

// deployedNote tells whether deployed and completed payload hold the same
// machine configuration. That they do is good evidence by itself; that they do
// not counts only where the formula is known to be the operator's.
func (p *Pool) deployedNote(completed payload.Hash, variants []payload.Variant, known bool) []string {
	deployed, ok := payload.ParseHash(p.Hashes.Deployed.Value)
	differs := ok && deployed != completed
	if !differs || !p.Versions.Deployed.Set() {
		return nil
	}

	later := p.Formulas(p.Versions.Deployed.Value)
	for i := range min(len(variants), len(later)) {
		if payload.SameConfig(completed, variants[i].Suffix, deployed, later[i].Suffix) {
			return []string{fmt.Sprintf("the deployed and completed hashes are consistent with the same machine configuration; only the release differs (%s and %s)",
				p.Versions.Deployed.Value, p.Versions.Completed.Value)}
		}
	}

	if !known {
		return nil
	}
	return []string{"the hashes of deployed and completed payload are not consistent with the same machine and cluster configuration"}
}

// ownerNotes recognises observed hashes as the completed payload in another
// release that the pool knows of.
func (p *Pool) ownerNotes(completed payload.Hash, from payload.Suffix) []string {
	owners := map[string]string{}
	for _, version := range []string{p.Versions.Requested.Value, p.Versions.Deployed.Value} {
		if version == "" || version == from.Version {
			continue
		}
		if to := p.Formulas(version); len(to) > 0 {
			owners[payload.Predict(completed, from, to[0].Suffix).String()] = version
		}
	}

	var out []string
	for _, s := range p.Secrets {
		if s.Role != TokenSecret || s.Hash == p.Hashes.Deployed.Value {
			continue
		}
		if version, ok := owners[s.Hash]; ok {
			out = append(out, fmt.Sprintf("%s fits the completed machine configuration in release %s", s.Name, version))
		}
	}
	return out
}

// payloadActions says what a rollout changes on the nodes.
func payloadActions(p *Pool) []string {
	e := p.Payload
	if e.From == "" || p.Ended() {
		return nil
	}
	parts := lists.Map(e.Difference, ChangeText)
	if len(parts) == 0 {
		return []string{fmt.Sprintf("The machine configuration of %s and %s is the same; release, names or cluster configuration make the hashes differ.", e.From, e.To)}
	}
	return []string{fmt.Sprintf("On the nodes the change from %s to %s is: %s.", e.From, e.To, strings.Join(parts, "; "))}
}

// ChangeText says in a few words what of the nodes a change of the payload touches.
func ChangeText(c payload.Change) string {
	images := lists.Pick(c.Files, func(f payload.FileChange) (string, bool) {
		return fmt.Sprintf("image of container %s from %s to %s", f.Container, f.From, f.To), f.From != ""
	})
	text := fmt.Sprintf("%s %s (%s)", c.Document, c.Change, c.Class)
	if len(images) > 0 {
		text += ", " + strings.Join(images, ", ")
	}
	return text
}

// Inspected is a user-data secret with what it would make machines do.
type Inspected struct {
	Secret *Secret
	State  payload.State
	payload.UserData
}

// UserData looks into the user-data of the deployed and the effective payload.
func (p *Pool) UserData() []Inspected {
	var out []Inspected
	for _, h := range []string{p.Hashes.Deployed.Value, p.EffectiveHash} {
		s, ok := p.Secret(UserDataSecret, h)
		if h == "" || !ok {
			continue
		}
		if slices.ContainsFunc(out, func(i Inspected) bool { return i.Secret == s }) {
			continue
		}

		var token *model.Object
		if t, ok := p.Secret(TokenSecret, h); ok {
			token = t.Object
		}

		u, state := payload.InspectUserData(s.Object, token, p.ID())
		out = append(out, Inspected{s, state, u})
	}
	return out
}
