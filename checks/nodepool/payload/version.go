package payload

import (
	"strconv"
	"strings"
)

// atLeast reports whether version is major.minor or later. A pre-release counts as its release, and an
// invalid version gives false.
func atLeast(version string, major, minor int) bool {
	parts := strings.SplitN(version, ".", 3)
	if len(parts) < 2 {
		return false
	}

	x, errX := strconv.Atoi(parts[0])
	y, errY := strconv.Atoi(strings.SplitN(parts[1], "-", 2)[0])
	if errX != nil || errY != nil {
		return false
	}
	if x != major {
		return x > major
	}
	return y >= minor
}

// Stream returns the RHEL stream as it is hashed: the requested one, or "" if that is the default. The
// default is rhel-10 from release 5.0 on, and rhel-9 before that or with runc.
func Stream(requested, version string, runc bool) string {
	standard := "rhel-9"
	if atLeast(version, 5, 0) && !runc {
		standard = "rhel-10"
	}
	if requested == standard {
		return ""
	}
	return requested
}
