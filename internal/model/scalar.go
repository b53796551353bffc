package model

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// plainNumber is what YAML 1.1 readers, Kubernetes among them, take for a
// number when it is not quoted.
var plainNumber = regexp.MustCompile(`^[-+]?(0[bB][01_]+|0[oO]?[0-7_]+|0[xX][0-9a-fA-F_]+|(\d[\d_]*)?\.?\d[\d_]*([eE][-+]?\d+)?|\d[\d_]*\.([eE][-+]?\d+)?|\.(inf|Inf|INF)|\d[\d_]*(:[0-5]?\d)+(\.\d*)?)$|^\.(nan|NaN|NAN)$`)

// Ambiguous reports whether the value is an unquoted scalar that Kubernetes
// reads as a boolean, null or number although a string is meant.
func (v Value) Ambiguous() bool {
	if !v.IsScalar() {
		return false
	}
	switch v.Tag() {
	case "!!null", "!!bool", "!!int", "!!float":
		return true
	}
	if v.hasAnyStyle(tree.Quoted | tree.Tagged) {
		return false
	}
	text := v.Written()
	switch strings.ToLower(text) {
	case "y", "n", "yes", "no", "on", "off", "true", "false":
		return true
	}
	return looksLikeNumber(text)
}

// looksLikeNumber reports whether YAML 1.1 reads the unquoted text as a number. The first and last
// bytes rule out most texts before the slow regular expression runs.
func looksLikeNumber(text string) bool {
	if text == "" || text[0] > '9' { // signs, the dot and digits are all at most '9'
		return false
	}
	if strings.IndexByte("0123456789abcdefABCDEF_.nN", text[len(text)-1]) < 0 || !plainNumber.MatchString(text) {
		return false
	}

	// A hash such as 9e595327 is too large for a float, so it stays a string.
	_, err := strconv.ParseFloat(text, 64)
	return !errors.Is(err, strconv.ErrRange)
}

// Number reports whether the value is an unquoted scalar that YAML reads as a
// number, for example a version written as 1.30.
func (v Value) Number() bool {
	if !v.IsScalar() {
		return false
	}
	tag := v.Tag()
	return tag == "!!int" || tag == "!!float" || (v.Ambiguous() && looksLikeNumber(v.Written()))
}
