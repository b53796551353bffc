package onboard

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Proposal is a candidate for the setting "unrelated".
//
// Suppose that a HelmRelease installs an add-on from a registry that CI cannot reach. Nothing proves that
// it creates no machines, so each edit of it needs an approval. A glob under "unrelated" that matches the
// chart or the HelmRelease lifts that need. A wrong glob would hide rollouts, so `init` only proposes it.
type Proposal struct {
	Glob string `json:"glob"`
	// Blocked counts the replayed commits that the unrendered part blocked.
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
			if slices.ContainsFunc(c.obstacles, func(o obstacle) bool { return slices.Contains(o.unrelatedGlobs, u.unrelatedGlob) }) {
				p.Blocked++
			}
		}
		out = append(out, p)
	}
	slices.SortFunc(out, func(a, b Proposal) int { return cmp.Or(cmp.Compare(b.Blocked, a.Blocked), cmp.Compare(a.Glob, b.Glob)) })
	return out
}

// machineNamePattern suggests that a chart or release makes machines. A match prevents a proposal.
var machineNamePattern = regexp.MustCompile(`(?i)(^|[^a-z])(clusters?|cap[a-z]{1,3}|machines?|pools?|node-?pools?|hypershift|hosted\w*|kubernetes|workers?)($|[^a-z])`)

// kubernetesOrgURL matches a URL prefix in which the word "kubernetes" is no sign of machines.
var kubernetesOrgURL = regexp.MustCompile(`^(https://)?(github|raw\.githubusercontent)\.com/kubernetes(-\w+)?/`)

// plainName matches the name of a chart, but not a path such as ".".
var plainName = regexp.MustCompile(`^\w[\w.-]*$`)

// unrelatedGlobs returns the globs that would exempt the missing part of u, which is a HelmRelease,
// Kustomization or the like. The narrowest comes first: the name of the missing chart, then the names of
// u itself. It returns none if the setting would not help, or if u may create machines.
func unrelatedGlobs(u *render.Unit, missing render.Gap) []string {
	outputIsUsable := missing.LeavesOutputUsable()
	if outputIsUsable || !missing.Advice.MayBeUnrelated || isMissingFile(missing) || mayCreateMachines(u, missing) {
		return nil
	}

	var globs []string
	if plainName.MatchString(missing.Name) {
		globs = append(globs, missing.Name)
	}
	if u.LeadsToPools() {
		return globs // The missing chart may be unrelated, but not the whole unit.
	}
	switch {
	case u.Definition != nil: // A Flux or Argo CD object defines the unit.
		return append(globs, render.EscapeGlob(u.Key()))
	case u.Name != ".":
		globs = append(globs, render.EscapeGlob(u.Name))
	}
	return append(globs, render.EscapeGlob(u.Kind+"/"+u.Name))
}

// mayCreateMachines guesses from names and Helm values, since there is no output to look at.
func mayCreateMachines(u *render.Unit, missing render.Gap) bool {
	names := u.Name + " " + kubernetesOrgURL.ReplaceAllString(missing.Name, "")
	return machineNamePattern.MatchString(names) || u.ValuesShowMachines()
}

// proposedGlob returns the narrowest of unrelatedGlobs that would exempt nothing else by accident, or "".
func proposedGlob(u *render.Unit, missing render.Gap, all []*render.Unit) string {
	var others []*render.Unit
	for _, other := range all {
		// Each management cluster may have its own copy of a unit.
		isCopy := other.ID == u.ID && slices.Equal(unrelatedGlobs(other, missing), unrelatedGlobs(u, missing))
		// The glob also covers what u deploys, which is harmless if that was rendered in full.
		isRenderedChild := other.IsWithin(u) && len(other.Gaps) == 0 && !other.Pending
		if isCopy || isRenderedChild {
			continue
		}
		others = append(others, other)
	}
	for _, glob := range unrelatedGlobs(u, missing) {
		if !slices.ContainsFunc(others, func(other *render.Unit) bool { return other.NamedBy(glob) }) {
			return glob
		}
	}
	return ""
}
