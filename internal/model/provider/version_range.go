package provider

import (
	"encoding/json"

	goversion "github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Range is a set of versions, such as ">= 1.11.0, < 1.11.4". A pre-release counts as its release.
type Range struct{ goversion.Constraints }

// UnmarshalJSON reads the range from a string.
func (r *Range) UnmarshalJSON(data []byte) error {
	var text string
	err := json.Unmarshal(data, &text)
	if err == nil {
		r.Constraints, err = goversion.NewConstraint(text)
	}
	return err
}

// Contains reports whether v is in the range. It is false for an unknown version.
func (r Range) Contains(v version.Version) bool {
	if v.IsZero() {
		return false
	}
	core := parsedVersions.Get(v.Core(), parseCore)
	return core != nil && r.Check(core)
}

var parsedVersions memo.Cache[*goversion.Version]

func parseCore(text string) *goversion.Version {
	core, _ := goversion.NewVersion(text) // nil if text is not a version
	return core
}
