package render

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Side is one state of a renderer: its version and what it renders.
type Side struct {
	Version Version
	// VersionErr says why the version cannot be read; the version is then meaningless.
	VersionErr error
	Outputs    []Output
	Digests    Digests

	// rendering is the fingerprint without the build version, if the output has one.
	rendering string
	// withoutFiles is set for a pin that covers only manifests.
	withoutFiles bool
	// mayLackFirstLines is set for a pin that does not say that it covers first lines.
	mayLackFirstLines bool
}

// NewSide digests outputs.
func NewSide(v Version, versionErr error, outputs []Output) *Side {
	s := &Side{Version: v, VersionErr: versionErr, Outputs: outputs, Digests: Digest(outputs)}
	if rest, found := withoutBuildVersion(outputs); found {
		s.rendering = Digest(rest).Fingerprint
	}
	return s
}

// chartLabel ends the path of the label in which a chart repeats its build version.
const chartLabel = "/labels/helm.sh~1chart"

func withoutBuildVersion(outputs []Output) (rest []Output, found bool) {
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

// rendersAs is sameFingerprint, but leaves the build version out of two renders. A pin has only its fingerprint.
func (s *Side) rendersAs(earlier *Side) bool {
	if s.sameFingerprint(earlier) {
		return true
	}
	if earlier.Outputs == nil {
		return false
	}
	return cmp.Or(s.rendering, s.Digests.Fingerprint) == cmp.Or(earlier.rendering, earlier.Digests.Fingerprint)
}

// covers is true for any case if a pin has only a fingerprint, which does not name its cases.
func (s *Side) covers(o Output) bool {
	_, has := s.Digests.Documents[o.Case]
	return has || len(s.Digests.Documents) == 0
}

func (s *Side) casesAddedSince(earlier *Side) []string {
	if s.sameFingerprint(earlier) {
		return nil
	}
	return lists.Pick(s.Outputs, func(o Output) (string, bool) { return o.Case, !earlier.covers(o) })
}

func (s *Side) inCasesOf(earlier *Side) *Side {
	return s.withOutputs(lists.Filter(s.Outputs, earlier.covers))
}

// sameFingerprint reports whether two sides have the same output.
func (s *Side) sameFingerprint(other *Side) bool {
	return s.Digests.Fingerprint == other.Digests.Fingerprint
}

// withOutputs is the same version with a part of the output.
func (s *Side) withOutputs(outputs []Output) *Side { return NewSide(s.Version, s.VersionErr, outputs) }

// HeadAgainst returns the head as it is compared with base: without what a pin of an
// earlier release does not cover.
func (c *Comparison) HeadAgainst(base *Side) *Side {
	head := c.headWithFilesOf(base)
	if base.mayLackFirstLines && !head.sameFingerprint(base) {
		return head.withoutFirstLines()
	}
	return head
}

// headWithFilesOf leaves out the files that base lacks, while a pin covers only manifests: they need not be new.
func (c *Comparison) headWithFilesOf(base *Side) *Side {
	pinCoversFiles := c.Pinned == nil || c.Pinned.allFiles
	if pinCoversFiles && !base.withoutFiles {
		return c.Head
	}
	outputs := slices.Clone(c.Head.Outputs)
	dropped := 0
	for i, o := range outputs {
		outputs[i].Documents = lists.Filter(o.Documents, func(doc Content) bool {
			_, inBase := base.Digests.Documents[o.Case][doc.Label]
			return !doc.file || inBase
		})
		dropped += len(o.Documents) - len(outputs[i].Documents)
	}
	if dropped == 0 {
		return c.Head
	}
	return c.Head.withOutputs(outputs)
}
