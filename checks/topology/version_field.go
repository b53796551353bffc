package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// maxVersionLength is the limit of the CRD, in characters.
const maxVersionLength = 256

// versionField is a version in a manifest, parsed strictly.
type versionField struct {
	model.Value
	version.Version
	// problem says why the text is not a valid version, or is empty.
	problem string
	// isPlaceholder is true for an unresolved variable, which is neither valid nor malformed.
	isPlaceholder bool
	// prefixAdded is true if a missing "v" was added.
	prefixAdded bool
}

func (f versionField) isSet() bool { return f.Value.Exists() }

func (f versionField) isValid() bool { return !f.Version.IsZero() }

func (f versionField) isSetButInvalid() bool { return f.isSet() && !f.isValid() }

func (f versionField) isMalformed() bool { return f.isSetButInvalid() && !f.isPlaceholder }

// readTopologyVersion reads spec.topology.version as Cluster API's mutating webhook leaves it, which
// adds a missing "v" to any text.
func readTopologyVersion(v model.Value) versionField {
	f := versionField{Value: v}
	if !v.Exists() {
		f.problem = "it is missing"
		return f
	}
	text := v.Text()
	f.problem = whyNotString(v)
	if f.problem != "" {
		return f
	}
	f.isPlaceholder = model.ContainsVariable(text)
	if f.isPlaceholder {
		return f
	}
	if text != "" && !strings.HasPrefix(text, "v") {
		f.prefixAdded = true
		text = "v" + text
	}
	f.parse(text)
	return f
}

// readPin reads a worker entry's own version, to which no "v" is added. An absent or null value is no pin.
func readPin(v model.Value) versionField {
	f := versionField{Value: v}
	if !v.Exists() {
		return f
	}
	f.isPlaceholder = model.ContainsVariable(v.Text())
	if f.isPlaceholder {
		return f
	}
	f.problem = whyNotString(v)
	if f.problem == "" {
		f.parse(v.Text())
	}
	return f
}

func (f *versionField) parse(text string) {
	if len([]rune(text)) > maxVersionLength {
		f.problem = "it is longer than 256 characters"
		return
	}
	parsed, err := version.ParseStrict(text)
	if err != nil {
		f.problem = err.Error()
		return
	}
	f.Version = parsed
}

// whyNotString says why Kubernetes would not read the value as a string.
func whyNotString(v model.Value) string {
	switch {
	case !v.IsScalar():
		return "it is not a string"
	case v.Number():
		return "YAML reads it as a number, which must be quoted"
	case v.Ambiguous():
		return "YAML does not read it as a string unless it is quoted"
	}
	return ""
}

// parseVersion leniently reads a version from an existing object. It is zero if absent or invalid.
func parseVersion(v model.Value) version.Version { return version.ParseOrZero(v.Text()) }

// suggestion returns the valid version that a malformed one probably means, such as v1.35.0 for "1.35". It is never
// below current, the version before the change, which may be zero.
func (f versionField) suggestion(current version.Version) string {
	written := "v" + strings.Trim(f.Text(), "vV ")
	for _, text := range []string{written, written + ".0"} {
		if meant, err := version.ParseStrict(text); err == nil && (current.IsZero() || !version.Older(meant, current, version.CoreOnly)) {
			return text
		}
	}
	if current.IsZero() {
		return "v1.32.1"
	}
	return current.String()
}
