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

// Thousands writes a number for people: 1,240.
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

// WithoutMiddle shortens a text to so many characters. A wrapped error has its root at the end.
func WithoutMiddle(text string, most int) string {
	const gap = " ... "
	runes := []rune(text)
	if len(runes) <= most || most <= len(gap) {
		return text
	}
	tail := (most - len(gap)) / 2
	start, end := string(runes[:most-len(gap)-tail]), string(runes[len(runes)-tail:])
	// A part of a word is dropped, unless it is most of what is left.
	if i := strings.LastIndexByte(start, ' '); i > len(start)/2 {
		start = start[:i]
	}
	if i := strings.IndexByte(end, ' '); i >= 0 && i < len(end)/2 {
		end = end[i+1:]
	}
	return start + gap + end
}

// WithoutEnd shortens a text to so many characters.
func WithoutEnd(text string, most int) string {
	const gap = "..."
	runes := []rune(text)
	if len(runes) <= most {
		return text
	}
	return string(runes[:most-len(gap)]) + gap
}

// WithoutStart shortens a path to so many characters.
func WithoutStart(path string, most int) string {
	const gap = "..."
	runes := []rune(path)
	if len(runes) <= most {
		return path
	}
	return gap + string(runes[len(runes)-most+len(gap):])
}

// Some names the first of a list and counts the others; limit 0 names all.
func Some(list []string, limit int) string {
	return SomeOf(list, limit, func(s string) string { return s })
}

// SomeOf names the first of a list and counts the others; limit 0 names all.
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

// Joined puts what is not empty together.
func Joined(separator string, parts ...string) string {
	return strings.Join(lists.Filter(parts, func(s string) bool { return s != "" }), separator)
}

// Count is "1 finding", "2 findings".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return Thousands(n) + " " + noun + "s"
}

// DurationText is "25 min", "1 h 10 min" or "3 days".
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
