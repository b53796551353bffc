package yamlscan

import (
	"bytes"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// checkUTF8 rejects NUL and invalid UTF-8. The parser would too, but without a position.
func checkUTF8(c chunk, file string) error {
	at := firstInvalidByte(c.data)
	if at < 0 {
		return nil
	}
	before := c.data[:at]
	return &input.Error{
		Position: model.Position{
			File: file, Line: c.line + bytes.Count(before, []byte{'\n'}),
			Column: utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]) + 1,
		},
		Problem: "not UTF-8 text",
	}
}

func firstInvalidByte(data []byte) int {
	if i := bytes.IndexByte(data, 0); i >= 0 {
		return i
	}
	if utf8.Valid(data) {
		return -1
	}
	for i := 0; i < len(data); {
		r, size := utf8.DecodeRune(data[i:])
		if r == utf8.RuneError && size == 1 {
			return i
		}
		i += size
	}
	return -1
}
