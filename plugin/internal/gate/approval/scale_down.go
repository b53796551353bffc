package approval

import (
	"fmt"
	"strconv"
)

// The digests of manifests omit sizes, so that scaling a pool does not end the approval of its rollout.
// With the setting gateScaleDown, a scale-down needs an approval too. Its entry therefore records the size:
//
//	- subject: KubeadmControlPlane/prod/shop
//	  action: scale-down
//	  digest: 5b1e...
//	  scaleDownTo: 3

// withScaleDown adds the subject's lower size, if it has one, to its entry. The size also goes into the
// main digest, which is all that `approve POOL@DIGEST` records.
func (s Subject) withScaleDown(e Entry) Entry {
	switch {
	case s.scaleDown == nil:
	case s.scaleDown.To == nil:
		e.Sources = append(e.Sources, s.hiddenSizeSource())
		e.Digest = hash(e.Digest, s.hiddenSizeSource().Digest)
	default:
		e.ScaleDownTo = s.scaleDown.To
		e.Digest = hash(e.Digest, strconv.Itoa(*e.ScaleDownTo))
	}
	return e
}

// hiddenSizeSource stands for a size that cannot be read, such as an encrypted one.
func (s Subject) hiddenSizeSource() Source {
	return Source{Object: "hidden size", Digest: hash(s.scaleDown.HiddenDigest)}
}

// scaleDownMismatch says why an entry does not approve the subject's lower size, or returns "".
func (s Subject) scaleDownMismatch(e Entry, sameDigest bool) string {
	switch {
	case s.scaleDown == nil:
		return ""
	case e.ScaleDownTo != nil && s.scaleDown.To != nil:
		if *e.ScaleDownTo != *s.scaleDown.To {
			return fmt.Sprintf("the approval is for a scale-down to %d, not to %d", *e.ScaleDownTo, *s.scaleDown.To)
		}
		return ""
	case sameDigest, s.scaleDown.To == nil && e.hasSource(s.hiddenSizeSource()):
		return ""
	}
	return "the recorded approval does not cover this scale-down"
}

// IsObsolete reports whether an entry is for another state of the subject, and can be removed. The
// approval of a scale-down stays while the manifests match, even if this change does not shrink the
// pool: the scale-down may be merged, and still wait for its window in a preflight.
func IsObsolete(e Entry, s Subject) bool {
	if e.Action == ScaleDown && s.Action == Replace {
		s.Action = ScaleDown
	}
	return s.Mismatch(e, false) != ""
}
