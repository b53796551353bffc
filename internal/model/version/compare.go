package version

import (
	"cmp"
	"strings"
)

// Order is the outcome of a comparison. Unordered means different, but neither
// lower nor higher: build identifiers that are text have no order.
type Order int

// The orders.
const (
	Less Order = iota - 1
	Equal
	Greater
	Unordered
)

// Mode says which parts of a version a comparison looks at.
type Mode int

// These are the modes in which Cluster API compares versions.
const (
	// IgnoreBuild is semantic version precedence, which ignores build metadata.
	IgnoreBuild Mode = iota
	// CoreOnly looks at major, minor and patch alone.
	CoreOnly
	// BuildTags is like IgnoreBuild, but breaks a tie by the build metadata.
	BuildTags
)

// Compare orders two versions. Both must have been parsed; the zero Version is
// lower than any other.
func Compare(a, b Version, mode Mode) Order {
	if a.IsZero() || b.IsZero() {
		return Order(cmp.Compare(presenceRank(a), presenceRank(b)))
	}
	x, y := a.parts(), b.parts()
	for i := range x.core {
		if c := cmp.Compare(x.core[i], y.core[i]); c != 0 {
			return Order(c)
		}
	}
	if mode == CoreOnly {
		return Equal
	}
	if c := comparePreRelease(x.pre, y.pre); c != Equal || mode == IgnoreBuild {
		return c
	}
	return compareIdentifiers(x.build, y.build, func(_, _ string) Order { return Unordered })
}

func presenceRank(v Version) int {
	if v.IsZero() {
		return 0
	}
	return 1
}

// comparePreRelease orders a release above its pre-releases, and those by their identifiers.
func comparePreRelease(a, b string) Order {
	if a == "" || b == "" {
		return Order(cmp.Compare(len(b), len(a)))
	}
	return compareIdentifiers(a, b, func(x, y string) Order { return Order(cmp.Compare(x, y)) })
}

// compareIdentifiers compares dotted lists from left to right. A list is lower than a longer one that
// it begins. compareText orders two different non-numeric identifiers.
func compareIdentifiers(a, b string, compareText func(x, y string) Order) Order {
	as, bs := identifiers(a), identifiers(b)
	for i := range min(len(as), len(bs)) {
		if c := compareIdentifier(as[i], bs[i], compareText); c != Equal {
			return c
		}
	}
	return Order(cmp.Compare(len(as), len(bs)))
}

func identifiers(s string) []string {
	if s == "" {
		return nil
	}
	return strings.Split(s, ".")
}

// compareIdentifier orders numbers by value, and below text.
func compareIdentifier(a, b string, compareText func(x, y string) Order) Order {
	aIsNumber, bIsNumber := isNumeric(a), isNumeric(b)
	switch {
	case aIsNumber && bIsNumber:
		a, b = trimZeros(a), trimZeros(b)
		return Order(cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)))
	case aIsNumber:
		return Less
	case bIsNumber:
		return Greater
	case a == b:
		return Equal
	}
	return compareText(a, b)
}

func isNumeric(s string) bool { return strings.Trim(s, "0123456789") == "" }

// Older reports whether a is lower than b; unordered versions are not.
func Older(a, b Version, mode Mode) bool { return Compare(a, b, mode) == Less }

// Newer reports whether a is higher than b; unordered versions are not.
func Newer(a, b Version, mode Mode) bool { return Compare(a, b, mode) == Greater }

// Lowest returns the lowest of the non-zero versions, including their build metadata. Of unordered
// versions it returns the first.
func Lowest(versions ...Version) Version {
	var low Version
	for _, v := range versions {
		if !v.IsZero() && (low.IsZero() || Older(v, low, BuildTags)) {
			low = v
		}
	}
	return low
}
