package machinepool

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// release is a version of Kubernetes 1.
type release struct {
	minor, patch int
	// suffix is that of a distribution, such as "+rke2r1", or empty.
	suffix string
	// isListed is set if the module names this very build, as in a list of supported releases.
	isListed bool
}

func (r release) String() string { return fmt.Sprintf("v1.%d.%d%s", r.minor, r.patch, r.suffix) }

// releasesToTry lists the Kubernetes releases among which lint searches for one that passes the
// validations of a module. It starts with r. Later releases come before earlier ones, then those with a
// suffix, and last the builds that the module names.
func (in *Input) releasesToTry(r release) []release {
	const (
		oldestMinor = 16
		newestMinor = 50
		highPatch   = 30
	)

	minors := []int{r.minor}
	for minor := r.minor + 1; minor <= newestMinor; minor++ {
		minors = append(minors, minor)
	}
	for minor := r.minor - 1; minor >= oldestMinor; minor-- {
		minors = append(minors, minor)
	}

	var out []release
	for _, suffix := range []string{"", "+rke2r1", "+k3s1"} {
		for _, patch := range []int{r.patch, 0, highPatch} {
			for _, minor := range minors {
				out = append(out, release{minor: minor, patch: patch, suffix: suffix})
			}
		}
	}
	return append(out, in.namedBuilds()...)
}

// namedVersion matches a release that a module looks up or compares with, and namedBuild one with the
// suffix of a distribution.
var (
	namedVersion = regexp.MustCompile(`"v?1\.([2-9]\d)\.(\d\d?)"`)
	namedBuild   = regexp.MustCompile(`"v?1\.([2-9]\d)\.(\d\d?)(\+[\w.]+)"`)
)

// namedBuilds returns the releases with a suffix that the module, or one that it calls, mentions.
func (in *Input) namedBuilds() []release {
	var out []release
	in.Module.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			for _, match := range namedBuild.FindAllSubmatch(f.Source, -1) {
				r := release{suffix: string(match[3]), isListed: true}
				r.minor, _ = strconv.Atoi(string(match[1])) // the pattern has only digits
				r.patch, _ = strconv.Atoi(string(match[2]))
				out = append(out, r)
			}
		}
	})
	return out
}

// preferredRelease returns a release that the module mentions, as in a map of images, or else v1.31.4.
func (in *Input) preferredRelease() release {
	r := release{minor: 31, patch: 4}
	for _, f := range in.Module.Files {
		if match := namedVersion.FindSubmatch(f.Source); match != nil {
			r.minor, _ = strconv.Atoi(string(match[1])) // the pattern has only digits
			r.patch, _ = strconv.Atoi(string(match[2]))
		}
	}
	return r
}
