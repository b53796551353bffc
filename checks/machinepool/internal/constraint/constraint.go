// Package constraint finds the versions that a provider's version constraints admit.
package constraint

import (
	"fmt"
	"slices"
	"strings"

	goversion "github.com/hashicorp/go-version"
)

// Named returns the versions that c mentions, and the next patch release of each, which "> 5.3.1, <
// 5.4" needs.
func Named(c goversion.Constraints) []*goversion.Version {
	var out []*goversion.Version
	for _, one := range c {
		if v, err := goversion.NewVersion(strings.TrimLeft(one.String(), "=!<>~ \t")); err == nil {
			n := v.Segments()
			out = append(out, v, Version(n[0], n[1], n[2]+1))
		}
	}
	return out
}

// Version makes a version of numbers that are not negative.
func Version(major, minor, patch int) *goversion.Version {
	return goversion.Must(goversion.NewVersion(fmt.Sprintf("%d.%d.%d", major, minor, patch)))
}

// Conflict reports whether no version meets all the comma-separated constraints. It is false if they
// are invalid or name a pre-release, for which Terraform has special rules.
func Conflict(constraints string) bool {
	c, err := goversion.NewConstraint(constraints)
	if err != nil || slices.ContainsFunc(c, (*goversion.Constraint).Prerelease) {
		return false
	}
	return !slices.ContainsFunc(append(Named(c), Version(0, 0, 0)), c.Check)
}
