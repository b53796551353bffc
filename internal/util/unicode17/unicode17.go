// Package unicode17 treats text as Go 1.27 does, whichever Go builds it. Use it for text that enters a stored digest.
//
// Go escapes each character that its Unicode tables lack, so a newer Go would quote some texts in another way.
// The package has its own table, because checks/render must gain no module.
package unicode17

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Quote formats a value as the verb %q does.
func Quote[T string | map[string]string | map[string]any](value T) string {
	return escapeNewer(fmt.Sprintf("%q", value))
}

// IsLetterOrDigit is false for a character that a later version of Unicode adds.
func IsLetterOrDigit(r rune) bool {
	return (unicode.IsLetter(r) || unicode.IsDigit(r)) && !isUnprintable(r)
}

// escapeNewer escapes the characters in a quoted text that only a later version of Unicode can print.
func escapeNewer(quoted string) string {
	if !strings.ContainsFunc(quoted, isUnprintable) {
		return quoted
	}
	var out strings.Builder
	for _, r := range quoted {
		if isUnprintable(r) {
			out.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		} else {
			out.WriteRune(r)
		}
	}
	return out.String()
}

func isUnprintable(r rune) bool {
	if r >= ' ' && r <= '~' {
		return false
	}
	boundsUpToRune, _ := slices.BinarySearch(printableBounds, r+1)
	return boundsUpToRune%2 == 0
}
