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

// projectOwner matches the organizations of Kubernetes in a URL. Their names say nothing about machines.
var projectOwner = regexp.MustCompile(`^(https://)?(github|raw\.githubusercontent)\.com/kubernetes(-\w+)?/`)

// plainName is the name of a chart, as opposed to a path such as ".".
var plainName = regexp.MustCompile(`^\w[\w.-]*$`)

// unrelatedGlobs lists the entries that would excuse a gap, the narrowest first. It is empty
// if the setting is not the remedy, or if there is a sign that the unit makes machines.
func unrelatedGlobs(u *render.Unit, gap render.Gap) []string {
	if gap.Cause == render.Latent || !gap.MayBeUnrelated || machineName.MatchString(u.Name+" "+projectOwner.ReplaceAllString(gap.Name, "")) {
		return nil
	}
	if u.Definition != nil {
		spec := manifest.Canonical(u.Definition.Find("spec"))
		if machineValues.MatchString(spec) || kinds.Mentioned(spec) {
			return nil
		}
	}
	var globs []string
	if plainName.MatchString(gap.Name) {
		globs = append(globs, gap.Name)
	}
	if render.LeadsToPools(u) {
		return globs // the missing chart may be unrelated, but not the whole unit
	}
	switch {
	case u.Definition != nil:
		return append(globs, globEscaper.Replace(u.Key()))
	case u.Name != ".":
		globs = append(globs, globEscaper.Replace(u.Name))
	}
	return append(globs, globEscaper.Replace(u.Kind+"/"+u.Name))
}

// proposedGlob is the narrowest entry that excuses a gap and matches no other unit, or "".
func proposedGlob(u *render.Unit, gap render.Gap, all []*render.Unit) string {
	var others []*render.Unit
	for _, other := range all {
		// Each management cluster may have its own copy of a unit.
		isCopy := other.ID == u.ID && slices.Equal(unrelatedGlobs(other, gap), unrelatedGlobs(u, gap))
		if isCopy {
			continue
		}
		others = append(others, other)
	}
	for _, glob := range unrelatedGlobs(u, gap) {
		if !slices.ContainsFunc(others, func(other *render.Unit) bool { return other.NamedBy(glob) }) {
			return glob
		}
	}
	return ""
}

var globEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`, "{", `\{`)
