package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Side is one state of a renderer: its version and what it renders.
type Side struct {
	Version Version
	// VersionErr says why the version cannot be read; the version is then meaningless.
	VersionErr error
	Outputs    []Output
	Digests    Digests

	// withoutFiles is set for a pin that covers only manifests.
	withoutFiles bool
	// mayLackFirstLines is set for a pin that does not say that it covers first lines.
	mayLackFirstLines bool
}

// NewSide digests outputs.
func NewSide(v Version, versionErr error, outputs []Output) *Side {
	return &Side{Version: v, VersionErr: versionErr, Outputs: outputs, Digests: Digest(outputs)}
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
