package cloudinit

import (
	"bytes"
	"compress/gzip"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// Size is the number of bytes that the module adds to the bootstrap payload in a user data argument,
// before base64.
type Size struct {
	// Least and Most are the extremes over all conditional branches that add anything.
	Least, Most int
}

// Size measures a user data argument. complete is false if it has too many branches.
func (m Module) Size(site *trial.Site, limit int) (size Size, complete bool) {
	anyText := func(_, _ string) bool { return true }
	texts, complete := m.texts(site, anyText)
	for _, t := range texts {
		n := t.size(limit)
		if n == 0 {
			continue
		}
		if size.Least == 0 || n < size.Least {
			size.Least = n
		}
		size.Most = max(size.Most, n)
	}
	return size, complete
}

// gzippedSection matches the base64 of a text that Terraform would have compressed first.
var gzippedSection = regexp.MustCompile(trial.GzipMark + `[A-Za-z0-9+/=]*`)

// size returns the bytes that the module adds: the text without the placeholders for the bootstrap data
// and for unknown values. It is 0 only if the module adds nothing but white space.
//
// The evaluator does not compress for base64gzip(), but puts GzipMark before the plain base64. As
// compressing is slow, it is done here, and only for a text that would otherwise exceed limit.
func (t siteText) size(limit int) int {
	chars := strings.ReplaceAll(t.withPayloadMark(trial.DecodeText(t.raw)), payloadMark, "")
	if strings.TrimSpace(chars) == "" {
		return 0
	}
	chars = strings.ReplaceAll(chars, unknownMark, "")
	if len(chars) <= limit {
		return max(1, len(chars))
	}
	if strings.HasPrefix(t.raw, trial.GzipMark) {
		return compressedSize(chars)
	}

	return sizeWithSectionsCompressed(chars)
}

// sizeWithSectionsCompressed measures a plain text that embeds results of base64gzip().
func sizeWithSectionsCompressed(chars string) int {
	size := len(chars)
	for _, section := range gzippedSection.FindAllString(chars, -1) {
		base64Size := compressedSize(trial.DecodeText(section)) * 4 / 3
		size += base64Size - len(section)
	}
	return size
}

func compressedSize(chars string) int {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, _ = w.Write([]byte(chars)) // a buffer never fails
	_ = w.Close()
	return packed.Len()
}
