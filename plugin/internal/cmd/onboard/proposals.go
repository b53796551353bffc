package onboard

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Proposal is a candidate for the setting "unrelated", which exempts a unit (a chart, Kustomization,
// ...) that cannot be rendered. Only a person can confirm that the unit makes no machines.
type Proposal struct {
	Glob string `json:"glob"`
	// Blocked counts the replayed commits that the unit blocked.
	Blocked int `json:"blockedCommits"`
	// NeedsDownload is true if downloads may make the entry unnecessary.
	NeedsDownload bool `json:"needsDownload,omitempty"`
}

// Propose lists the candidates, those that blocked most commits first.
func Propose(s Survey, commits []Commit) []Proposal {
	out := []Proposal{}
	for _, u := range s.Unreadable {
		if u.unrelatedGlob == "" || slices.ContainsFunc(out, func(p Proposal) bool { return p.Glob == u.unrelatedGlob }) {
			continue
		}
		p := Proposal{Glob: u.unrelatedGlob, NeedsDownload: u.NeedsDownload}
		for _, c := range commits {
			if slices.Contains(c.unrelatedGlobs, u.unrelatedGlob) {
				p.Blocked++
			}
		}
		out = append(out, p)
	}
	slices.SortFunc(out, func(a, b Proposal) int { return cmp.Or(cmp.Compare(b.Blocked, a.Blocked), cmp.Compare(a.Glob, b.Glob)) })
	return out
}

// machineNamePattern suggests that a unit makes machines. A match prevents a proposal.
var machineNamePattern = regexp.MustCompile(`(?i)(^|[^a-z])(clusters?|cap[a-z]{1,3}|machines?|pools?|node-?pools?|hypershift|hosted\w*|kubernetes|workers?)($|[^a-z])`)

// kubernetesOrgURL matches a URL prefix in which the word "kubernetes" is no sign of machines.
var kubernetesOrgURL = regexp.MustCompile(`^(https://)?(github|raw\.githubusercontent)\.com/kubernetes(-\w+)?/`)

// plainName matches the name of a chart, but not a path such as ".".
var plainName = regexp.MustCompile(`^\w[\w.-]*$`)

// unrelatedGlobs returns the entries that would exempt a gap (a part that was not rendered), narrowest
// first. It returns none if the setting would not help, or the unit may make machines.
func unrelatedGlobs(u *render.Unit, gap render.Gap) []string {
	if gap.Cause == render.MattersIfChanged || !gap.Advice.MayBeUnrelated { // A latent gap leaves the output usable.
		return nil
	}
	if machineNamePattern.MatchString(u.Name + " " + kubernetesOrgURL.ReplaceAllString(gap.Name, "")) {
		return nil
	}
	if u.ValuesShowMachines() {
		return nil
	}
	var globs []string
	if plainName.MatchString(gap.Name) {
		globs = append(globs, gap.Name)
	}
	if u.LeadsToPools() {
		return globs // The missing chart may be unrelated, but not the whole unit.
	}
	switch {
	case u.Definition != nil: // A Flux or Argo CD object defines the unit.
		return append(globs, globEscaper.Replace(u.Key()))
	case u.Name != ".":
		globs = append(globs, globEscaper.Replace(u.Name))
	}
	return append(globs, globEscaper.Replace(u.Kind+"/"+u.Name))
}

// proposedGlob returns the narrowest entry that exempts a gap and matches no other unit, or "".
func proposedGlob(u *render.Unit, gap render.Gap, all []*render.Unit) string {
	var others []*render.Unit
	for _, other := range all {
		// Each management cluster may have its own copy of a unit.
		isCopy := other.ID == u.ID && slices.Equal(unrelatedGlobs(other, gap), unrelatedGlobs(u, gap))
		// A child inherits the entry, which excuses nothing of one that is rendered.
		isRenderedChild := other.IsWithin(u) && len(other.Gaps) == 0 && !other.Pending
		if isCopy || isRenderedChild {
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

var globEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`, "]", `\]`, "{", `\{`, "}", `\}`)
