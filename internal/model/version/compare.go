package version

import (
	"cmp"
	"slices"

	"github.com/blang/semver/v4"
	capiversion "sigs.k8s.io/cluster-api/util/version"
)

// Order is the outcome of a comparison. Unordered means different, but neither
// lower nor higher: build identifiers that are text have no order.
type Order int

// The orders have the values that Cluster API's Compare returns.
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
	if c := slices.Compare(x.core[:], y.core[:]); c != 0 || mode == CoreOnly || a == b {
		return Order(c)
	}

	// A semver.Version has slices, and so cannot be interned. These texts have been parsed before.
	first, _ := semver.ParseTolerant(x.raw)
	second, _ := semver.ParseTolerant(y.raw)
	if mode == IgnoreBuild {
		return Order(capiversion.Compare(first, second))
	}
	return Order(capiversion.Compare(first, second, capiversion.WithBuildTags()))
}

func presenceRank(v Version) int {
	if v.IsZero() {
		return 0
	}
	return 1
}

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
