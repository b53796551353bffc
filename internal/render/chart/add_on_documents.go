package chart

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// With `extraObjects: ["${MANIFEST}"]`, a hidden value is a whole document, and may be a pool. The parser would
// skip such a document, so this file looks for it in the rendered text.

// standIns recognizes the texts that were rendered in place of hidden values.
type standIns struct {
	// assumed look like real values, as the default of ${TEAM:=shop} does.
	assumed []string
}

// hasStandIn finds a stand-in for a secret, a variable or the parameter of a generator.
func hasStandIn(text string) bool {
	lower := strings.ToLower(text)
	return strings.Contains(lower, helm.StandIn) || strings.Contains(text, "ENC[") || model.ContainsVariable(text) || appset.IsOpaque(lower)
}

func (s standIns) hideName(name string) bool {
	return hasStandIn(name) || slices.ContainsFunc(s.assumed, func(text string) bool { return strings.Contains(name, text) })
}

// leaveTypesKnown reports whether every document is an object whose apiVersion and kind are no stand-ins.
func (s standIns) leaveTypesKnown(manifests []helm.Manifest) bool {
	for _, m := range manifests {
		for _, document := range helm.SplitDocuments(string(m.Text)) {
			object, isSimple := readSimpleType(document)
			if !isSimple && yaml.Unmarshal([]byte(document), &object) != nil {
				return false
			}
			if !s.leaveTypeKnown(object) {
				return false
			}
		}
	}
	return true
}

// typedObject is the type of a document, and those of its items if it is a list. It is nil for an empty one.
type typedObject struct {
	APIVersion string         `yaml:"apiVersion"`
	Kind       string         `yaml:"kind"`
	Items      []*typedObject `yaml:"items"`
}

var (
	validKind = regexp.MustCompile(`^[A-Z]\w*$`)
	plainWord = regexp.MustCompile(`^[\w./-]+$`)
)

func (s standIns) leaveTypeKnown(o *typedObject) bool {
	switch {
	case o == nil:
		return true
	case !validKind.MatchString(o.Kind), hasStandIn(o.Kind), hasStandIn(o.APIVersion):
		return false
	case slices.Contains(s.assumed, o.Kind), slices.Contains(s.assumed, o.APIVersion):
		return false
	}
	return !slices.ContainsFunc(o.Items, func(item *typedObject) bool { return !s.leaveTypeKnown(item) })
}

// readSimpleType reads the type of a single object in block style. Parsing the CRDs of a chart would take
// longer than rendering it.
func readSimpleType(document string) (_ *typedObject, isSimple bool) {
	var o typedObject
	for line := range strings.Lines(document) {
		if strings.IndexByte(" \t\r\n#-", line[0]) >= 0 {
			continue
		}
		key, value, isField := strings.Cut(line, ":")
		switch {
		case !isField, !plainWord.MatchString(key), key == "items":
			return nil, false
		case key == "apiVersion":
			o.APIVersion = strings.TrimSpace(value)
		case key == "kind":
			o.Kind = strings.TrimSpace(value)
		}
	}
	if !plainWord.MatchString(o.APIVersion) || !plainWord.MatchString(o.Kind) {
		return nil, false
	}
	return &o, true
}
