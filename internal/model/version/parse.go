package version

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"unique"

	goversion "github.com/hashicorp/go-version"
)

// grammar is semantic versioning 2.0.0 without the leading "v".
var grammar = regexp.MustCompile(`^(?:0|[1-9][0-9]*)\.(?:0|[1-9][0-9]*)\.(?:0|[1-9][0-9]*)` +
	`(?:-(?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*)(?:\.(?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*))*)?` +
	`(?:\+[0-9a-zA-Z-]+(?:\.[0-9a-zA-Z-]+)*)?$`)

// ParseStrict parses a version as Cluster API accepts it in a spec: a lower-case "v" and a complete
// semantic version. The error says what is wrong, but does not quote the text.
func ParseStrict(s string) (Version, error) {
	rest, ok := strings.CutPrefix(s, "v")
	if !ok {
		return Version{}, errors.New(`it must begin with a lower case "v"`)
	}
	return parse(s, rest)
}

// ParseTolerant parses a version as Cluster API does for a status. It accepts surrounding spaces, a
// missing "v" and leading zeros. A version without pre-release and build may also lack its minor or patch.
func ParseTolerant(s string) (Version, error) {
	rest := strings.TrimPrefix(strings.TrimSpace(s), "v")
	numbers := strings.SplitN(rest, ".", 3)
	for i, p := range numbers {
		numbers[i] = trimZeros(p)
	}
	if len(numbers) < 3 && strings.ContainsAny(numbers[len(numbers)-1], "+-") {
		return Version{}, errors.New("a shortened version cannot have a pre-release or build part")
	}
	for len(numbers) < 3 {
		numbers = append(numbers, "0")
	}
	return parse(s, strings.Join(numbers, "."))
}

// ParseOrZero is like ParseTolerant, but returns the zero Version for invalid text.
func ParseOrZero(s string) Version {
	v, _ := ParseTolerant(s)
	return v
}

// trimZeros removes leading zeros of a number and leaves one digit.
func trimZeros(s string) string {
	for len(s) > 1 && s[0] == '0' && s[1] >= '0' && s[1] <= '9' {
		s = s[1:]
	}
	return s
}

func parse(raw, text string) (Version, error) {
	if core, ok := parseThreeNumbers(text); ok {
		return Version{unique.Make(parts{raw: raw, core: core})}, nil
	}
	if !grammar.MatchString(text) {
		return Version{}, errors.New(describeMistake(text))
	}
	parsed, err := goversion.NewSemver(text)
	if err != nil {
		return Version{}, errors.New("one of its numbers is too large")
	}
	v := parts{raw: raw, pre: parsed.Prerelease(), build: parsed.Metadata()}
	for i, n := range parsed.Segments64() {
		if n > math.MaxInt32 {
			return Version{}, fmt.Errorf("the number %d is too large", n)
		}
		v.core[i] = int32(n)
	}
	if id := findOversizedNumber(v.pre); id != "" {
		return Version{}, fmt.Errorf("the number %s in the pre-release is too large", id)
	}
	return Version{unique.Make(v)}, nil
}

// parseThreeNumbers is the fast path for MAJOR.MINOR.PATCH, which avoids two regular expressions.
func parseThreeNumbers(text string) (core [3]int32, ok bool) {
	part, digits := 0, 0
	for _, c := range []byte(text) {
		switch {
		case c == '.' && digits > 0 && part < 2:
			part++
			digits = 0
		case c < '0' || c > '9' || digits == 9 || digits > 0 && core[part] == 0: // no digit, too long for int32, or a leading zero
			return core, false
		default:
			core[part] = 10*core[part] + int32(c-'0')
			digits++
		}
	}
	return core, part == 2 && digits > 0
}

// findOversizedNumber finds a numeric identifier beyond 64 bits, which Cluster API cannot read either.
func findOversizedNumber(pre string) string {
	for id := range strings.SplitSeq(pre, ".") {
		if id == "" || !isNumeric(id) {
			continue
		}
		if _, err := strconv.ParseInt(id, 10, 64); err != nil {
			return id
		}
	}
	return ""
}

var leadingZero = regexp.MustCompile(`^(?:[0-9]+\.){0,2}0[0-9]`)

// describeMistake names the most likely mistake in a text that is not a semantic version.
func describeMistake(text string) string {
	core, _, _ := strings.Cut(strings.ReplaceAll(text, "+", "-"), "-")
	switch {
	case text == "":
		return "it is empty"
	case strings.TrimSpace(text) != text:
		return "it has leading or trailing spaces"
	case strings.Contains(text, "_"):
		return `it has an underscore, which stands for "+" in image tags only`
	case leadingZero.MatchString(core):
		return "one of its numbers has a leading zero"
	case strings.Trim(core, "0123456789.") == "" && strings.Count(core, ".") != 2:
		return "it needs exactly three numbers, major.minor.patch"
	}
	return "it is not a semantic version such as v1.32.1"
}
