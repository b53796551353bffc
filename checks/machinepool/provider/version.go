package provider

import (
	"slices"

	goversion "github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/constraint"
)

// Release is what a version constraint of a module says about a provider.
type Release struct {
	// Constraint as the module writes it, "" without one.
	Constraint string
	// Majors are the major versions to judge by: the known ones that the
	// constraint admits, the newest known one without a constraint, or the lowest
	// newer one. It is empty for a provider that is older than the table.
	Majors []int
	// Newer is true when only majors are admitted that the table does not know.
	Newer bool
}

// Within says how many of the majors lie between two bounds, both included: all,
// some or none. A bound of 0 is open.
func (r Release) Within(since, until int) (all, some bool) {
	in := 0
	for _, major := range r.Majors {
		if major >= since && (until == 0 || major <= until) {
			in++
		}
	}
	return in == len(r.Majors), in > 0
}

// Last is the newest major version that the rows were written for, 0 when they
// hold for every version.
func (f *File) Last() int {
	if len(f.Majors) == 0 {
		return 0
	}
	return slices.Max(f.Majors)
}

// Release reads a version constraint. An unreadable one counts as none.
func (f *File) Release(written string) Release {
	if known, ok := f.releases.Load(written); ok {
		return known.(Release)
	}
	r := f.release(written)
	f.releases.Store(written, r)
	return r
}

func (f *File) release(written string) Release {
	r := Release{Constraint: written, Majors: []int{f.Last()}}
	c, err := goversion.NewConstraint(written)
	if err != nil || len(f.Majors) == 0 {
		return r
	}
	named := constraint.Named(c)
	r.Majors = admitted(c, named, f.Majors)
	if len(r.Majors) > 0 {
		return r
	}
	// Only the majors that the constraint names, and the one after each, can be
	// the lowest that it admits.
	var newer []int
	for _, v := range named {
		for _, major := range []int{v.Segments()[0], v.Segments()[0] + 1} {
			if major > f.Last() {
				newer = append(newer, major)
			}
		}
	}
	if newer = admitted(c, named, newer); len(newer) > 0 {
		r.Newer, r.Majors = true, []int{slices.Min(newer)}
	}
	return r
}

// admitted are the majors of which a constraint admits a version: it is tried
// with both ends of a major and with the versions that it names.
func admitted(c goversion.Constraints, named []*goversion.Version, majors []int) []int {
	return slices.DeleteFunc(slices.Clone(majors), func(major int) bool {
		candidates := append([]*goversion.Version{constraint.Version(major, 0, 0), constraint.Version(major, 99999, 99999)}, named...)
		return !slices.ContainsFunc(candidates, func(v *goversion.Version) bool { return v.Segments()[0] == major && c.Check(v) })
	})
}
