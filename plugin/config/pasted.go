package config

import (
	"bytes"
	"slices"
	"sort"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/falsespace"
)

// blameFalseSpace replaces the error of parse if a no-break space or its like explains it: that
// is the first one whose repair changes the outcome. Those in comments and values are content.
func blameFalseSpace(data []byte, file string, failure error) error {
	var offsets []int
	for offset, r := range string(data) {
		if strings.ContainsRune(falsespace.Characters, r) {
			offsets = append(offsets, offset)
		}
	}

	first := sort.Search(len(offsets), func(i int) bool {
		_, size := utf8.DecodeRune(data[offsets[i]:])
		end := offsets[i] + size
		_, err := parse(slices.Concat(falsespace.Repair(data[:end]), data[end:]), file)
		return err == nil || err.Error() != failure.Error()
	})
	if first == len(offsets) {
		return failure
	}

	before := data[:offsets[first]]
	inLine := before[bytes.LastIndexByte(before, '\n')+1:]
	at := model.Position{File: file, Line: 1 + bytes.Count(before, []byte{'\n'}), Column: 1 + utf8.RuneCount(inLine)}
	return &Error{at, falsespace.Problem(data[len(before):])}
}
