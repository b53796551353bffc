// Package synced tells whether Flux or Argo CD has applied a commit to some objects.
package synced

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// Commit is a full or abbreviated commit id, in lower case.
type Commit string

var (
	commitPattern = regexp.MustCompile(`^[0-9a-f]{7,64}$`)
	// trailingID is the id in a revision such as "main@sha1:ID", or a bare one.
	trailingID = regexp.MustCompile(`(?:^|[:/])([0-9a-f]{40,64})$`)
)

// ParseCommit reads a commit id, also at the end of a Flux revision.
func ParseCommit(text string) (Commit, error) {
	id := strings.ToLower(text[strings.LastIndex(text, ":")+1:])
	if !commitPattern.MatchString(id) {
		return "", errors.New("give a commit id of at least 7 hexadecimal digits, such as the output of git rev-parse HEAD")
	}
	return Commit(id), nil
}

func (c Commit) is(revision string) bool {
	id := trailingID.FindStringSubmatch(revision)
	return id != nil && strings.HasPrefix(id[1], string(c))
}

// unit is a Flux or Argo CD object that applies a source.
type unit struct {
	*checks.Object
	// applied has the revisions of each source that were applied, the latest first. A
	// source is a repository with the branch or tag that is followed.
	applied map[string][]string
	// busy says why the unit's own latest spec is not applied yet, "" if it is.
	busy string
	// fresh is true until the first attempt to apply it has ended.
	fresh bool
	// trouble is the controller's message about a failure.
	trouble string
	// chart is the HelmChart of a HelmRelease.
	chart checks.Reference
}

// Scope says which pools can still appear.
type Scope int

const (
	// Found means that every wanted pool exists.
	Found Scope = iota
	// Open means that a new Cluster would be wanted too.
	Open
	// Missing means that a wanted pool does not exist, so any unit may deliver it.
	Missing
)

// ErrNotDelivered says that nothing can ever report the commit.
var ErrNotDelivered = errors.New("no Flux Kustomization, HelmRelease or Argo CD Application in this cluster delivers the pools")

// Pending says what has yet to apply the commit to the objects, "" if nothing has. The
// snapshot holds the objects of Flux and Argo CD.
//
// The objects can come from several repositories. The commit's repository is the one from
// which some unit has applied it; units of the others are not waited for.
func Pending(s *checks.Snapshot, objects []*checks.Object, commit Commit, scope Scope) (string, error) {
	all := append(fluxUnits(s), argoUnits(s)...)
	wanted := delivering(all, objects)
	if scope == Missing {
		wanted = all
	}
	if len(wanted) == 0 {
		return "", ErrNotDelivered
	}
	sources := sourcesWith(wanted, commit)
	if len(sources) == 0 {
		return wanted[0].lacks(commit), nil
	}
	later := appliedAfter(wanted, commit)
	for _, u := range all {
		delivers := scope != Missing && slices.Contains(wanted, u)
		mayDeliver := scope == Missing || scope == Open && u.fresh
		switch {
		case (delivers || mayDeliver) && u.behind(sources, commit, later):
			return u.lacks(commit), nil
		case delivers && u.busy != "":
			return u.String() + " " + u.busy, nil
		case scope != Found && u.fresh && madeBy(u, all, sources):
			return u.String() + " is not applied yet", nil
		}
	}
	return "", nil
}

// madeBy reports whether a unit was created from one of the sources.
func madeBy(u *unit, all []*unit, sources []string) bool {
	for _, parent := range delivering(all, []*checks.Object{u.Object}) {
		for source := range parent.applied {
			if slices.Contains(sources, source) {
				return true
			}
		}
	}
	return false
}

// delivering finds the units that apply the objects, and those that apply these units.
func delivering(all []*unit, objects []*checks.Object) []*unit {
	byName := map[checks.Reference]*unit{}
	listing := map[checks.Reference][]*unit{}
	for _, u := range all {
		byName[u.Reference()] = u
		for _, ref := range argoResources(u.Object) {
			listing[ref] = append(listing[ref], u)
		}
	}
	var out []*unit
	taken := map[*unit]bool{nil: true}
	for queue := slices.Clone(objects); len(queue) > 0; queue = queue[1:] {
		o := queue[0]
		parents := slices.Clone(listing[o.Reference()])
		for _, ref := range fluxOwners(o) {
			parents = append(parents, byName[ref])
		}
		if u := byName[o.Reference()]; u != nil {
			parents = append(parents, byName[u.chart])
		}
		for _, u := range parents {
			if !taken[u] {
				taken[u] = true
				out = append(out, u)
				queue = append(queue, u.Object)
			}
		}
	}
	return out
}

func sourcesWith(units []*unit, commit Commit) []string {
	var out []string
	for _, u := range units {
		for source, revisions := range u.applied {
			if slices.ContainsFunc(revisions, commit.is) && !slices.Contains(out, source) {
				out = append(out, source)
			}
		}
	}
	return out
}

// appliedAfter lists the revisions that some unit has applied after the commit. Flux keeps
// only the latest revision of those that gave a Kustomization the same objects.
func appliedAfter(units []*unit, commit Commit) []string {
	var out []string
	for _, u := range units {
		for _, revisions := range u.applied {
			if i := slices.IndexFunc(revisions, commit.is); i > 0 {
				out = append(out, revisions[:i]...)
			}
		}
	}
	return out
}

// behind reports whether a unit follows one of the sources, and has applied neither the
// commit nor a later revision.
func (u *unit) behind(sources []string, commit Commit, later []string) bool {
	includes := func(revision string) bool { return commit.is(revision) || slices.Contains(later, revision) }
	for _, source := range sources {
		if revisions, follows := u.applied[source]; follows && !slices.ContainsFunc(revisions, includes) {
			return true
		}
	}
	return false
}

func (u *unit) String() string { return u.Kind + " " + u.Namespace + "/" + u.Name }

func (u *unit) lacks(commit Commit) string {
	text := fmt.Sprintf("%s has not applied %.12s", u, commit)
	var latest []string
	for _, revisions := range u.applied {
		if len(revisions) > 0 {
			latest = append(latest, revisions[0])
		}
	}
	if slices.Sort(latest); len(latest) > 0 {
		text += "; it is at " + strings.Join(latest, ", ")
	}
	if u.trouble != "" {
		text += ": " + u.trouble
	}
	return text
}

var urlPrefix = regexp.MustCompile(`^(\w+://)?([^/@]*@)?`)

// sourceID is equal for the spellings of one repository and its default branch.
func sourceID(url, ref string) string {
	url = strings.Replace(urlPrefix.ReplaceAllString(url, ""), ":", "/", 1)
	url = strings.TrimSuffix(strings.TrimSuffix(strings.ToLower(url), "/"), ".git")
	switch ref = strings.TrimPrefix(ref, "refs/heads/"); ref {
	case "HEAD", "main", "master":
		ref = ""
	}
	return url + "@" + ref
}

func present(revisions ...string) []string {
	return slices.DeleteFunc(revisions, func(r string) bool { return r == "" })
}
