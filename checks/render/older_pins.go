package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A pin, or RenderPin file, stores digests of the output as it was hashed when the pin was written. The
// head (the new output) must be hashed in the same way, or unchanged output would seem to need a new
// version:
//
//   - A pin without "allFiles: true" does not cover files that are not manifests, such as user-data.sh.
//   - A pin without "firstLines: true" may not cover a first line such as #cloud-config.
//   - A pin without "scripts: true" may leave out the whole of a script that contains a secret.
//   - Any pin may have an older digest of a file that contains a secret; see older_files.go.
//   - A flag such as --open-embedded changes the head's digests, but cannot change the stored ones.
//
// The base is what the head is compared with: an earlier output, or only the digests of a pin.

// HeadAgainst returns the head without the parts that base does not cover, as older pins lack files, scripts
// with a secret, and first lines such as #cloud-config.
func (c *Comparison) HeadAgainst(base *Side) *Side {
	return c.partCoveredBy(base, c.headHashedLike(base))
}

// headHashedLike returns the whole new output, with the kind of digests that base has.
func (c *Comparison) headHashedLike(base *Side) *Side {
	return c.headWithFlagsOf(base).withFilesHashedLike(base)
}

// headWithFlagsOf chooses between the two hashes of the new output: c.Head, with flags such as --open-embedded,
// and c.HeadWithoutFlags, with only the options in the RenderPin file. Stored digests normally need the latter.
func (c *Comparison) headWithFlagsOf(base *Side) *Side {
	switch {
	case c.HeadWithoutFlags == nil:
		return c.Head // no flag changes the hashes
	case !base.hasOnlyDigests():
		return c.Head // the earlier output was read with the same flags
	case c.wasPinnedWithSameFlags(base):
		return c.Head
	}
	return c.HeadWithoutFlags
}

// wasPinnedWithSameFlags recognizes a pin from an earlier release, which hashed with the flags but did not
// store them. The only sign is that hashing with today's flags reproduces its fingerprint.
func (c *Comparison) wasPinnedWithSameFlags(pin *Side) bool {
	head := c.Head.limitedToCasesOf(pin) // a case that was added since then would change the fingerprint
	return c.partCoveredBy(pin, head.withFilesHashedLike(pin)).sameFingerprint(pin)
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

// partCoveredBy removes from head the files, scripts and first lines that base does not cover. It returns head
// itself if there are none. A fingerprint that matches with the scripts or first lines shows that base covers them.
func (c *Comparison) partCoveredBy(base, head *Side) *Side {
	head = c.withoutUncoveredFiles(base, head)
	if base.mayLackScripts && !head.sameFingerprint(base) {
		head = head.withoutScripts()
	}
	if base.mayLackFirstLines && !head.sameFingerprint(base) {
		return head.withoutFirstLines()
	}
	return head
}

// withoutUncoveredFiles returns the head without the non-manifest files that base lacks, if the pin covers
// only manifests. Such files may have existed all along.
func (c *Comparison) withoutUncoveredFiles(base, head *Side) *Side {
	currentPinOmitsFiles := c.Pinned != nil && !c.Pinned.coversAllFiles
	if !currentPinOmitsFiles && !base.coversOnlyManifests {
		return head
	}

	outputs := slices.Clone(head.Outputs)
	dropped := 0
	for i, o := range outputs {
		outputs[i].Documents = lists.Filter(o.Documents, func(doc Content) bool {
			_, inBase := base.Digests.Documents[o.Case][doc.Label]
			isManifest := !doc.isFile
			return isManifest || inBase
		})
		dropped += len(o.Documents) - len(outputs[i].Documents)
	}

	if dropped == 0 {
		return head
	}
	return head.withOutputs(outputs)
}
