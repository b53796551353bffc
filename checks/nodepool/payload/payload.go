// Package payload reads the ignition payloads of HyperShift NodePools. It computes the hashes that name
// their token and user-data Secrets, compares two payloads, and inspects user-data.
//
// The full hash covers a payload's MachineConfig text followed by a Suffix. The rollout hash leaves out
// content that the operator adds. A formula is the way in which one operator build computes a hash.
//
// It does no I/O, and only the results of comparing tokens and payloads leave the package.
package payload

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// MaxText bounds the size of a decompressed payload. Real payloads are 10 to 100 kB.
const MaxText = 16 << 20

// ErrTooLarge says that a payload grows beyond MaxText.
var ErrTooLarge = errors.New("larger than any payload when decompressed")

// ErrFormat says that a value is neither gzip nor base64 of gzip.
var ErrFormat = errors.New("neither gzip nor base64 of gzip")

// Payload is the decoded MachineConfig text of a token secret. The text never
// leaves the package; it holds whatever users put on their nodes.
type Payload struct{ text string }

// Read decodes the config key of a token secret.
func Read(secret *model.Object) (*Payload, State) {
	raw, state := Field(secret, "config")
	if state != Readable {
		return nil, state
	}
	text, err := Decode(raw)
	if err != nil {
		return nil, Malformed
	}
	return &Payload{text}, Readable
}

// Decode decompresses a payload, which is gzip or, from newer operators, base64 of gzip. Errors never
// quote the input.
func Decode(raw []byte) (string, error) {
	if !isGzip(raw) {
		decoded, err := base64.StdEncoding.DecodeString(strings.TrimSpace(string(raw)))
		if err != nil || !isGzip(decoded) {
			return "", ErrFormat
		}
		raw = decoded
	}
	return gunzip(raw, MaxText)
}

func isGzip(b []byte) bool { return len(b) > 2 && bytes.HasPrefix(b, []byte{0x1f, 0x8b}) }

func gunzip(raw []byte, limit int64) (string, error) {
	r, err := gzip.NewReader(bytes.NewReader(raw))
	if err != nil {
		return "", fmt.Errorf("gzip header: %w", ErrFormat)
	}

	var out bytes.Buffer
	n, err := io.Copy(&out, io.LimitReader(r, limit+1))
	if err != nil {
		return "", fmt.Errorf("gzip content: %w", ErrFormat)
	}
	if n > limit {
		return "", ErrTooLarge
	}
	return out.String(), nil
}

// Hash returns the hash of the MachineConfig text alone, to which a Suffix can be appended.
func (p *Payload) Hash() Hash { return Sum(p.text) }

// Runc reports whether the payload selects the runc container runtime, which
// changes the default RHEL stream.
func (p *Payload) Runc() bool {
	return slices.ContainsFunc(splitDocuments(p.text), func(d document) bool {
		return strings.HasPrefix(d.key, "ContainerRuntimeConfig/") && d.value.Get("spec", "containerRuntimeConfig", "defaultRuntime").Text() == "runc"
	})
}
