package source

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Variables are the values for placeholders such as ${NAME}, which Flux's postBuild and clusterctl
// substitute. They also remember which values a report must not print. They are not safe for concurrent use.
type Variables struct {
	// given maps names to the values that the user gave, through Set or Read.
	given map[string]string

	// secrets maps each value that came from a Kubernetes Secret to its variable's name, for Mask.
	secrets map[string]string
	// credentials are the values that look secret by their name, such as PASSWORD, for Credentials.
	credentials map[string]bool

	// Piped manifests can bring their own values, in a Flux Kustomization. If the first pass over them
	// sets sawPlaceholder, a second pass substitutes that Kustomization's postBuildDefaults.
	sawPlaceholder    bool
	postBuildDefaults map[string]string
}

// NewVariables returns a set without values.
func NewVariables() *Variables {
	return &Variables{given: map[string]string{}, secrets: map[string]string{}, credentials: map[string]bool{}}
}

var (
	variableName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`)
	// severalPairs matches A=1,B=2, which Helm accepts and Set does not.
	severalPairs = regexp.MustCompile(`^[A-Za-z_]\w*=[^=,]*(,[A-Za-z_]\w*=[^=,]*)+$`)
)

// Set parses and sets NAME=VALUE.
func (v *Variables) Set(pair string) error {
	name, value, ok := strings.Cut(pair, "=")
	switch {
	case !ok || !variableName.MatchString(name): // The text is not quoted, because it may be a secret value.
		return errors.New("use NAME=VALUE with the name of a placeholder such as ${NAME}; give the values of a chart with --values")
	case severalPairs.MatchString(pair):
		return fmt.Errorf("give each NAME=VALUE a flag of its own, beginning with %s", name)
	}
	v.setValue(name, value)
	return nil
}

// Other returns an empty set for the other revision of a comparison, such as the base of a pull request.
// Both sets share their record of secret values, because one report quotes both revisions.
func (v *Variables) Other() *Variables {
	return &Variables{given: map[string]string{}, secrets: v.secrets, credentials: v.credentials}
}

// Secret reports whether any value came out of a Secret.
func (v *Variables) Secret() bool { return v != nil && len(v.secrets) > 0 }

// Mask replaces each value that came from a Secret by its placeholder, ${NAME}. Very short values and
// booleans stay, since they reveal nothing and a report needs them.
func (v *Variables) Mask(text string) string {
	if !v.Secret() {
		return text
	}
	return mask.Variables(text, v.secrets)
}

// addSecret records a secret value that rendering found. A Helm value has no variable name for Mask to
// print, so it counts as a credential.
func (v *Variables) addSecret(name, value string) {
	if name == "" {
		v.addCredential(value)
		return
	}
	// Of several names for one value the smallest wins, so that the order of rendering does not matter.
	if known := v.secrets[value]; known == "" || name < known {
		v.secrets[value] = name
	}
}

// Credentials lists the values of variables and charts whose names say that they are secret, so that the
// caller can hide them when it prints. Mask must leave them alone: its result is hashed into the
// approvals that users have stored, which would no longer match.
func (v *Variables) Credentials() []string {
	if v == nil {
		return nil
	}
	return slices.Collect(maps.Keys(v.credentials))
}

func (v *Variables) setValue(name, value string) {
	v.given[name] = value
	v.noteCredential(name, value)
}

func (v *Variables) noteCredential(name, value string) {
	if mask.IsCredentialPath(name) {
		v.addCredential(value)
	}
}

func (v *Variables) addCredential(value string) {
	if v.credentials != nil { // The temporary copy that forStream makes collects none.
		v.credentials[value] = true
	}
}
