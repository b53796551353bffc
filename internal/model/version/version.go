// Package version parses and compares Kubernetes versions with the libraries that Cluster API calls.
//
// Do not use hashicorp/go-version on a Kubernetes version. It accepts far more than semantic versions,
// ignores build metadata, and puts 1.31.0-rc above 1.31.0-rc.x.
package version

import (
	"strconv"
	"unique"
)

// Version is a parsed version that remembers its text. The zero value means no version. Do not compare
// with ==: use SameText, SameNormalForm, SameRelease or Compare.
type Version struct {
	// The parts are interned, because thousands of pools share a few versions.
	interned unique.Handle[parts]
}

type parts struct {
	raw        string
	core       [3]int32
	pre, build string
}

func (v Version) parts() parts {
	if v.IsZero() {
		return parts{}
	}
	return v.interned.Value()
}

// IsZero reports whether there is no version.
func (v Version) IsZero() bool { return v == Version{} }

// String is the version as it was written.
func (v Version) String() string { return v.parts().raw }

// Major returns the major version.
func (v Version) Major() int { return int(v.parts().core[0]) }

// Minor returns the minor version.
func (v Version) Minor() int { return int(v.parts().core[1]) }

// Patch returns the patch version.
func (v Version) Patch() int { return int(v.parts().core[2]) }

// Pre is the pre-release part without its hyphen.
func (v Version) Pre() string { return v.parts().pre }

// Core is "major.minor.patch".
func (v Version) Core() string {
	return strconv.Itoa(v.Major()) + "." + strconv.Itoa(v.Minor()) + "." + strconv.Itoa(v.Patch())
}

// MinorString is "vMAJOR.MINOR", for sentences about minor versions.
func (v Version) MinorString() string { return MinorOf(v.Major(), v.Minor()) }

// MinorOf writes a minor version as "vMAJOR.MINOR".
func MinorOf(major, minor int) string {
	return "v" + strconv.Itoa(major) + "." + strconv.Itoa(minor)
}

// SameText reports whether both versions have the same text. Cluster API uses this equality for the
// versions of a ClusterClass, and in its preflight and kubelet checks.
func SameText(a, b Version) bool { return a.parts().raw == b.parts().raw }

// SameNormalForm reports whether both versions have the same normal form, including the build. Cluster API
// uses this equality to decide whether a version changed.
func SameNormalForm(a, b Version) bool {
	return SameRelease(a, b) && a.parts().build == b.parts().build
}

// SameRelease reports whether both are the same release, whatever their build.
func SameRelease(a, b Version) bool { return a.parts().core == b.parts().core && a.Pre() == b.Pre() }
