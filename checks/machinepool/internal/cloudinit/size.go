package cloudinit

import (
	"bytes"
	"compress/gzip"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// Size is how many bytes of an argument the module's own text takes, without base64.
type Size struct {
	// Least and Most are over the forms that have any such text.
	Least, Most int
}

// Size measures an argument. What may be below limit anyway is not compressed, as that is slow.
// It is not complete if the argument has too many forms.
func (m Module) Size(site *trial.Site, limit int) (size Size, complete bool) {
	texts, complete := m.texts(site, func(_, _ string) bool { return true })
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

var gzippedWord = regexp.MustCompile(trial.Gzipped + `[A-Za-z0-9+/=]*`)

func (t computed) size(limit int) int {
	chars := strings.ReplaceAll(t.withPayloadMark(trial.Unwrap(t.raw)), payloadMark, "")
	if strings.TrimSpace(chars) == "" {
		return 0
	}
	chars = strings.ReplaceAll(chars, unknownMark, "")
	if len(chars) <= limit {
		return max(1, len(chars))
	}
	if strings.HasPrefix(t.raw, trial.Gzipped) {
		return compressedSize(chars)
	}

	size := len(chars)
	for _, word := range gzippedWord.FindAllString(chars, -1) {
		size += compressedSize(trial.Unwrap(word))*4/3 - len(word)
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
