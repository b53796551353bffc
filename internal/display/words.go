package display

import (
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// FirstFew keeps limit texts and counts the rest; 0 keeps all.
func FirstFew(texts []string, limit int) []string {
	if limit == 0 || len(texts) <= limit+1 {
		return texts
	}
	return append(texts[:limit:limit], "and "+Thousands(len(texts)-limit)+" more")
}

// Thousands formats a number with separators, as in 1,240.
func Thousands(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// Sentence begins a text with a capital and ends it with a full stop, unless it ends in a command.
func Sentence(text string) string {
	if text == "" {
		return ""
	}
	text = strings.ToUpper(text[:1]) + text[1:]
	if strings.HasSuffix(text, ".") || strings.HasSuffix(text, ":") || strings.Contains(text, "kubectl ") {
		return text
	}
	return text + "."
}

// WithoutMiddle shortens a text to maxLen characters by cutting out its middle, because a wrapped error
// has its root cause at the end.
func WithoutMiddle(text string, maxLen int) string {
	const ellipsis = " ... "
	runes := []rune(text)
	if len(runes) <= maxLen || maxLen <= len(ellipsis) {
		return text
	}
	tail := (maxLen - len(ellipsis)) / 2
	start, end := string(runes[:maxLen-len(ellipsis)-tail]), string(runes[len(runes)-tail:])
	// A part of a word is dropped, unless it is most of what is left.
	if i := strings.LastIndexByte(start, ' '); i > len(start)/2 {
		start = start[:i]
	}
	if i := strings.IndexByte(end, ' '); i >= 0 && i < len(end)/2 {
		end = end[i+1:]
	}
	return start + ellipsis + end
}

// WithoutEnd shortens a text to maxLen characters by cutting off its end.
func WithoutEnd(text string, maxLen int) string {
	const ellipsis = "..."
	runes := []rune(text)
	if len(runes) <= maxLen {
		return text
	}
	return string(runes[:maxLen-len(ellipsis)]) + ellipsis
}

// WithoutStart shortens a path to maxLen characters by cutting off its start.
func WithoutStart(path string, maxLen int) string {
	const ellipsis = "..."
	runes := []rune(path)
	if len(runes) <= maxLen {
		return path
	}
	return ellipsis + string(runes[len(runes)-maxLen+len(ellipsis):])
}

// Some joins the first limit items of a list and counts the others. Limit 0 joins all.
func Some(list []string, limit int) string {
	return SomeOf(list, limit, func(s string) string { return s })
}

// SomeOf is like Some, with a function that returns the text of an item.
func SomeOf[T any](list []T, limit int, text func(T) string) string {
	var out []string
	for i, x := range list {
		if limit > 0 && i == limit {
			out = append(out, "and "+Thousands(len(list)-limit)+" more")
			break
		}
		out = append(out, Clean(text(x)))
	}
	return strings.Join(out, ", ")
}

// JoinNonEmpty is like strings.Join, but skips empty parts.
func JoinNonEmpty(separator string, parts ...string) string {
	return strings.Join(lists.Filter(parts, func(s string) bool { return s != "" }), separator)
}

// Count returns a number with its noun, such as "1 finding" or "2 findings".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return Thousands(n) + " " + noun + "s"
}

// DurationText returns a text such as "25 min", "1 h 10 min" or "3 days".
func DurationText(d time.Duration) string {
	minutes := int(d / time.Minute)
	switch {
	case minutes < 60:
		return strconv.Itoa(minutes) + " min"
	case minutes < 48*60:
		if minutes%60 == 0 {
			return strconv.Itoa(minutes/60) + " h"
		}
		return strconv.Itoa(minutes/60) + " h " + strconv.Itoa(minutes%60) + " min"
	}
	return strconv.Itoa(minutes/(24*60)) + " days"
}

// CountOrUnknown returns a count as text, or "?" for nil.
func CountOrUnknown(n *int) string {
	if n == nil {
		return "?"
	}
	return strconv.Itoa(*n)
}
