package onboard

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Proposal is a candidate for the setting unrelated. Nobody has read the unit, so only a person
// can say that it makes no machines.
type Proposal struct {
	Glob string `json:"glob"`
	// Blocked counts the replayed commits in which it could not be rendered and failed the gate.
	Blocked int `json:"blockedCommits"`
	// NeedsDownload is true if downloads may make the entry unnecessary.
	NeedsDownload bool `json:"needsDownload,omitempty"`
}

// Propose lists the candidates, those that blocked most commits first.
func Propose(s Survey, commits []Commit) []Proposal {
	out := []Proposal{}
	for _, u := range s.Unreadable {
		if u.glob == "" || slices.ContainsFunc(out, func(p Proposal) bool { return p.Glob == u.glob }) {
			continue
		}
		p := Proposal{Glob: u.glob, NeedsDownload: u.NeedsDownload}
		for _, c := range commits {
			if slices.Contains(c.globs, u.glob) {
				p.Blocked++
			}
		}
		out = append(out, p)
	}
	slices.SortFunc(out, func(a, b Proposal) int { return cmp.Or(cmp.Compare(b.Blocked, a.Blocked), cmp.Compare(a.Glob, b.Glob)) })
	return out
}

// These only keep a unit from being proposed. They never let one pass.
var (
	machineName   = regexp.MustCompile(`(?i)(^|[^a-z])(clusters?|cap[a-z]{1,3}|machines?|pools?|node-?pools?|hypershift|hosted\w*|kubernetes|workers?)($|[^a-z])`)
	machineValues = regexp.MustCompile(`(?i)(machine(Deployment|Pool|Image|Flavor|Type|Template)s?|node(Pool|Group)s?|controlPlane|instanceType|kubernetesVersion)"?:`)
)

var plainName = regexp.MustCompile(`^[\w.-]+$`)

// unrelatedGlob names what is missing as narrowly as one entry can. It is "" if the setting is not
// the remedy, or if there is a sign that the unit makes machines.
func unrelatedGlob(u *render.Unit, gap render.Gap) string {
	if gap.Cause == render.Latent || !strings.Contains(gap.How, "--unrelated") || machineName.MatchString(u.Name+" "+gap.Name) {
		return ""
	}
	if u.Definition != nil {
		spec := manifest.Canonical(u.Definition.Find("spec"))
		if machineValues.MatchString(spec) || kinds.Mentioned(spec) {
			return ""
		}
	}
	if plainName.MatchString(gap.Name) {
		return gap.Name // a chart, whichever releases use it
	}
	if slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return kinds.MachineRelated(o.Object) }) {
		return ""
	}
	if u.Definition == nil {
		return globEscaper.Replace(u.Name)
	}
	return globEscaper.Replace(u.Key())
}

var globEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`, "{", `\{`)
