package provider

import (
	"slices"

	goversion "github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/constraint"
)

// Release is the set of major versions of a provider that a module's version constraint selects.
type Release struct {
	// Constraint as the module writes it, "" without one.
	Constraint string
	// Majors are the major versions to check against: those in the table that the constraint allows, or
	// else the lowest newer one that it allows. Without a constraint, it is the newest in the table. It
	// is empty for a provider that is older than the table.
	Majors []int
	// Newer is true if the constraint allows only versions that are newer than the table.
	Newer bool
}

// Within reports whether all, and whether any, of the major versions lie in [since, until]. A bound of
// 0 means no bound.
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

// Release returns the major versions that a version constraint selects. An invalid constraint counts as
// absent.
func (f *File) Release(constraintText string) Release {
	if cached, ok := f.releases.Load(constraintText); ok {
		return cached.(Release)
	}
	r := f.resolveRelease(constraintText)
	f.releases.Store(constraintText, r)
	return r
}

// resolveRelease compares a constraint with the major versions that the built-in table describes. If
// those are 4 and 5:
//
//	">= 4.0"   4 and 5
//	""         5
//	">= 6.0"   6, with Newer set
//	"~> 3.0"   none
func (f *File) resolveRelease(constraintText string) Release {
	r := Release{Constraint: constraintText, Majors: []int{f.Last()}}
	c, err := goversion.NewConstraint(constraintText)
	if err != nil || len(f.Majors) == 0 {
		return r
	}
	mentioned := constraint.Named(c)
	r.Majors = allowedMajors(c, mentioned, f.Majors)
	if len(r.Majors) > 0 {
		return r
	}
	// Only the majors that the constraint names, and the one after each, can be
	// the lowest that it admits.
	var newer []int
	for _, v := range mentioned {
		for _, major := range []int{v.Segments()[0], v.Segments()[0] + 1} {
			if major > f.Last() {
				newer = append(newer, major)
			}
		}
	}
	if newer = allowedMajors(c, mentioned, newer); len(newer) > 0 {
		r.Newer, r.Majors = true, []int{slices.Min(newer)}
	}
	return r
}

// allowedMajors returns the majors of which c allows some version. It tries the lowest and highest
// version of each major, and the versions that c mentions.
func allowedMajors(c goversion.Constraints, mentioned []*goversion.Version, majors []int) []int {
	return slices.DeleteFunc(slices.Clone(majors), func(major int) bool {
		candidates := append([]*goversion.Version{constraint.Version(major, 0, 0), constraint.Version(major, 99999, 99999)}, mentioned...)
		return !slices.ContainsFunc(candidates, func(v *goversion.Version) bool { return v.Segments()[0] == major && c.Check(v) })
	})
}
