package render

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// ParseVersion reads an integer, or a semantic version as Helm reads that of a chart: it may
// start with "v", and leave out the minor and patch numbers.
func ParseVersion(text string) (Version, error) {
	text = strings.TrimSpace(text)
	if number, err := strconv.ParseInt(text, 10, 64); err == nil && text[0] != '+' {
		return Version{Number: number}, nil
	}
	if _, err := semver.NewVersion(text); err != nil {
		return Version{}, errors.New("the value is neither an integer nor a semantic version such as 1.2.3")
	}
	return Version{Semantic: text}, nil
}

// VersionOf reads the version in a field of a file.
func VersionOf(file string, field model.Value) (Version, error) {
	if !field.Exists() {
		return Version{}, errMissing
	}
	v, err := ParseVersion(field.Text())
	v.Position = model.Position{File: file, Line: field.Line(), Column: field.Column()}
	return v, err
}

// Text returns the version without its position.
func (v Version) Text() string { return cmp.Or(v.Semantic, strconv.FormatInt(v.Number, 10)) }

// versionChange is how a render version relates to an earlier one.
type versionChange int

const (
	lowered  versionChange = -1
	unbumped versionChange = 0
	bumped   versionChange = 1
)

func (v Version) changeSince(earlier Version) versionChange {
	return versionChange(v.compareTo(earlier))
}

// compareTo is positive if v is a bump from base. A switch between integers and semantic
// versions is one, since it cannot repeat the base's version.
func (v Version) compareTo(base Version) int {
	switch {
	case v.Semantic == "" && base.Semantic == "":
		return cmp.Compare(v.Number, base.Number)
	case v.Semantic == "" || base.Semantic == "":
		return 1
	}
	a, _ := semver.NewVersion(v.Semantic) // ParseVersion has checked both
	b, _ := semver.NewVersion(base.Semantic)
	return a.Compare(b)
}
