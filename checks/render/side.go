package render

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Side is one of the states that are compared: the version and output of a chart or generator before a change,
// after it, or as a RenderPin file has recorded them. That file stores only hashes, so its Side has Digests but
// no Outputs.
type Side struct {
	Version Version
	// VersionErr says why the version cannot be read; the version is then meaningless.
	VersionErr error
	// Outputs has one entry for each case, which is a set of inputs such as Helm values.
	Outputs []Output
	Digests Digests

	// fingerprintWithoutChartLabel is empty unless the output has the helm.sh/chart label.
	fingerprintWithoutChartLabel string
	// coversOnlyManifests is set for a pin without "allFiles: true", whose hashes omit scripts and other files.
	coversOnlyManifests bool
	// mayLackFirstLines is set for a pin without "firstLines: true", whose hashes may omit a leading
	// comment such as #cloud-config.
	mayLackFirstLines bool
	// mayLackScripts is set for a pin without "scripts: true", whose hashes may omit each string with a secret.
	mayLackScripts bool
}

// hasOnlyDigests reports whether the side was read from a pin, so that its output is not available.
func (s *Side) hasOnlyDigests() bool { return s.Outputs == nil }

// NewSide returns a Side with the digests of outputs.
func NewSide(v Version, versionErr error, outputs []Output) *Side {
	s := &Side{Version: v, VersionErr: versionErr, Outputs: outputs, Digests: digestOf(outputs)}
	if rest, found := withoutChartLabel(outputs); found {
		s.fingerprintWithoutChartLabel = digestOf(rest).Fingerprint
	}
	return s
}

// chartLabel ends the path of the label helm.sh/chart, which changes with every chart version.
const chartLabel = "/labels/helm.sh~1chart"

func withoutChartLabel(outputs []Output) (rest []Output, found bool) {
	rest = slices.Clone(outputs)
	for i := range rest {
		rest[i].Documents = slices.Clone(rest[i].Documents)
		for j, doc := range rest[i].Documents {
			if slices.ContainsFunc(doc.Entries, func(e Entry) bool { return strings.HasSuffix(e.Path, chartLabel) }) {
				rest[i].Documents[j].Entries = dropIgnored(doc.Entries, Globs{"/**" + chartLabel})
				found = true
			}
		}
	}
	return rest, found
}

// sameOutputAs is like sameFingerprint, but ignores the label helm.sh/chart. That label has the chart's version,
// so every bump would otherwise justify itself. It cannot be taken out of the hashes that a pin stores.
func (s *Side) sameOutputAs(earlier *Side) bool {
	if s.sameFingerprint(earlier) {
		return true
	}
	if earlier.hasOnlyDigests() {
		return false
	}
	return cmp.Or(s.fingerprintWithoutChartLabel, s.Digests.Fingerprint) == cmp.Or(earlier.fingerprintWithoutChartLabel, earlier.Digests.Fingerprint)
}

// hasCaseOf reports whether s has the case (set of inputs) of o. A pin that lists no documents is taken
// to have every case.
func (s *Side) hasCaseOf(o Output) bool {
	_, has := s.Digests.Documents[o.Case]
	return has || len(s.Digests.Documents) == 0
}

func (s *Side) casesAddedSince(earlier *Side) []string {
	if s.sameFingerprint(earlier) {
		return nil
	}
	return lists.FilterMap(s.Outputs, func(o Output) (string, bool) { return o.Case, !earlier.hasCaseOf(o) })
}

func (s *Side) limitedToCasesOf(earlier *Side) *Side {
	return s.withOutputs(lists.Filter(s.Outputs, earlier.hasCaseOf))
}

// sameFingerprint reports whether the hashes over the whole output are equal.
func (s *Side) sameFingerprint(other *Side) bool {
	return s.Digests.Fingerprint == other.Digests.Fingerprint
}

// withOutputs returns a side with the same version and other outputs.
func (s *Side) withOutputs(outputs []Output) *Side { return NewSide(s.Version, s.VersionErr, outputs) }
