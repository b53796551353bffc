package render

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Side is one state of a renderer in a comparison: its version and output. A side made from a pin (a
// stored fingerprint) has Digests but no Outputs.
type Side struct {
	Version Version
	// VersionErr says why the version cannot be read; the version is then meaningless.
	VersionErr error
	Outputs    []Output
	Digests    Digests

	// fingerprintWithoutChartLabel is empty unless the output has the helm.sh/chart label.
	fingerprintWithoutChartLabel string
	// withoutFiles is set for a pin that covers only manifests.
	withoutFiles bool
	// mayLackFirstLines is set for a pin that does not say that it covers first lines.
	mayLackFirstLines bool
}

// NewSide returns a Side with the digests of outputs.
func NewSide(v Version, versionErr error, outputs []Output) *Side {
	s := &Side{Version: v, VersionErr: versionErr, Outputs: outputs, Digests: Digest(outputs)}
	if rest, found := withoutChartLabel(outputs); found {
		s.fingerprintWithoutChartLabel = Digest(rest).Fingerprint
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

// sameOutputAs is like sameFingerprint, but ignores the chart label unless earlier is a pin.
func (s *Side) sameOutputAs(earlier *Side) bool {
	if s.sameFingerprint(earlier) {
		return true
	}
	if earlier.Outputs == nil {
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

// sameFingerprint reports whether two sides have the same output.
func (s *Side) sameFingerprint(other *Side) bool {
	return s.Digests.Fingerprint == other.Digests.Fingerprint
}

// withOutputs returns a side with the same version and other outputs.
func (s *Side) withOutputs(outputs []Output) *Side { return NewSide(s.Version, s.VersionErr, outputs) }

// HeadAgainst returns the head without the parts that base does not cover, as older pins lack files and
// first lines such as #cloud-config.
func (c *Comparison) HeadAgainst(base *Side) *Side {
	return c.partCoveredBy(base, c.headHashedLike(base))
}

// headHashedLike returns the head with or without the flags that change its hashes. Earlier output is
// read with the same flags, but stored digests cannot be computed again. They were made without flags,
// unless an earlier release recorded them with a flag and did not store that flag.
func (c *Comparison) headHashedLike(earlier *Side) *Side {
	if c.HeadWithoutFlags == nil || earlier.Outputs != nil {
		return c.Head
	}
	if c.partCoveredBy(earlier, c.Head.limitedToCasesOf(earlier)).sameFingerprint(earlier) {
		return c.Head
	}
	return c.HeadWithoutFlags
}

// comparedHead returns the head as it is compared with the base, or else with the pin.
func (c *Comparison) comparedHead() *Side {
	switch {
	case c.Base != nil:
		return c.headHashedLike(c.Base)
	case c.Pinned != nil:
		return c.headHashedLike(c.Pinned.Side())
	}
	return c.Head
}

func (c *Comparison) partCoveredBy(base, head *Side) *Side {
	head = c.withFilesOf(base, head)
	if base.mayLackFirstLines && !head.sameFingerprint(base) {
		return head.withoutFirstLines()
	}
	return head
}

// withFilesOf returns the head without the non-manifest files that base lacks, if the pin covers
// only manifests. Such files may have existed all along.
func (c *Comparison) withFilesOf(base, head *Side) *Side {
	pinCoversFiles := c.Pinned == nil || c.Pinned.coversAllFiles
	if pinCoversFiles && !base.withoutFiles {
		return head
	}

	outputs := slices.Clone(head.Outputs)
	dropped := 0
	for i, o := range outputs {
		outputs[i].Documents = lists.Filter(o.Documents, func(doc Content) bool {
			_, inBase := base.Digests.Documents[o.Case][doc.Label]
			return !doc.isFile || inBase
		})
		dropped += len(o.Documents) - len(outputs[i].Documents)
	}

	if dropped == 0 {
		return head
	}
	return head.withOutputs(outputs)
}
