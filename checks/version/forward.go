// Package version forwards to internal/model/version, whose documentation has the methods of these types.
//
// This package is kept for compatibility. New programs should use package plugin.
package version

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Order is [version.Order].
type Order = version.Order

// Mode is [version.Mode].
type Mode = version.Mode

// Version is [version.Version].
type Version = version.Version

// The constants of package version.
const (
	Less      = version.Less
	Equal     = version.Equal
	Greater   = version.Greater
	Unordered = version.Unordered
	Plain     = version.IgnoreBuild
	CoreOnly  = version.CoreOnly
	BuildTags = version.BuildTags
	MaxSkew   = version.MaxSkew
)

// Compare calls [version.Compare].
func Compare(a, b Version, mode Mode) Order { return version.Compare(a, b, mode) }

// Older calls [version.Older].
func Older(a, b Version, mode Mode) bool { return version.Older(a, b, mode) }

// Newer calls [version.Newer].
func Newer(a, b Version, mode Mode) bool { return version.Newer(a, b, mode) }

// Lowest calls [version.Lowest].
func Lowest(versions ...Version) Version { return version.Lowest(versions...) }

// ParseStrict calls [version.ParseStrict].
func ParseStrict(s string) (Version, error) { return version.ParseStrict(s) }

// ParseTolerant calls [version.ParseTolerant].
func ParseTolerant(s string) (Version, error) { return version.ParseTolerant(s) }

// Read calls [version.Read].
func Read(s string) Version { return version.ParseOrZero(s) }

// Skew calls [version.Skew].
func Skew(controlPlane, worker Version) int { return version.Skew(controlPlane, worker) }

// SameMajor calls [version.SameMajor].
func SameMajor(a, b Version) bool { return version.SameMajor(a, b) }

// PolicySkew calls [version.PolicySkew].
func PolicySkew(kubelet Version) int { return version.PolicySkew(kubelet) }

// MinorOf calls [version.MinorOf].
func MinorOf(major, minor int) string { return version.MinorOf(major, minor) }

// SameString calls [version.SameString].
func SameString(a, b Version) bool { return version.SameText(a, b) }

// SamePrinted calls [version.SamePrinted].
func SamePrinted(a, b Version) bool { return version.SameNormalForm(a, b) }

// SameRelease calls [version.SameRelease].
func SameRelease(a, b Version) bool { return version.SameRelease(a, b) }
