package version

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"unique"

	"github.com/blang/semver/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ParseStrict parses a version as Cluster API accepts it in a spec: a lower-case "v" and a complete
// semantic version. The error says what is wrong, but does not quote the text.
func ParseStrict(s string) (Version, error) {
	rest, ok := strings.CutPrefix(s, "v")
	if !ok {
		return Version{}, errors.New(`it must begin with a lower case "v"`)
	}
	parsed, err := semver.Parse(rest)
	return newVersion(s, rest, parsed, err)
}

var paddedNumber = regexp.MustCompile(`\b0+([0-9])`)

// ParseTolerant parses a version as Cluster API does for a status. It accepts surrounding spaces, a
// missing "v" and leading zeros. A version without pre-release and build may also lack its minor or patch.
func ParseTolerant(s string) (Version, error) {
	rest := strings.TrimPrefix(strings.TrimSpace(s), "v")
	omitted := max(0, 2-strings.Count(rest, "."))
	if omitted > 0 && strings.ContainsAny(rest, "+-") {
		return Version{}, errors.New("a shortened version cannot have a pre-release or build part")
	}
	parsed, err := semver.ParseTolerant(s)
	if err != nil { // Leading zeros are allowed, so they are not the mistake.
		rest = paddedNumber.ReplaceAllString(rest, "$1")
	}
	return newVersion(s, rest+strings.Repeat(".0", omitted), parsed, err)
}

// ParseOrZero is like ParseTolerant, but returns the zero Version for invalid text.
func ParseOrZero(s string) Version {
	v, _ := ParseTolerant(s)
	return v
}

// newVersion takes the result of parsing raw. An error describes text, which is raw without its "v".
func newVersion(raw, text string, parsed semver.Version, err error) (Version, error) {
	if errors.Is(err, strconv.ErrRange) {
		return Version{}, errors.New("one of its numbers is too large")
	}
	if err != nil {
		return Version{}, errors.New(describeMistake(text))
	}

	v := parts{raw: raw, pre: strings.Join(lists.Map(parsed.Pre, semver.PRVersion.String), "."), build: strings.Join(parsed.Build, ".")}
	for i, n := range []uint64{parsed.Major, parsed.Minor, parsed.Patch} {
		if n > math.MaxInt32 {
			return Version{}, fmt.Errorf("the number %d is too large", n)
		}
		v.core[i] = int32(n)
	}
	return Version{unique.Make(v)}, nil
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
