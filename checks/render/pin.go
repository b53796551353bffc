package render

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Names of the pin file's kind.
const (
	PinAPIVersion = "rollout-pin.dev/v1alpha1"
	PinKind       = "RenderPin"
)

// Pin is a RenderPin file. It says where to find a renderer's version and output, and stores the
// fingerprint that was last accepted.
type Pin struct {
	APIVersion string      `yaml:"apiVersion"`
	Kind       string      `yaml:"kind"`
	Metadata   PinMeta     `yaml:"metadata"`
	Spec       PinSpec     `yaml:"spec"`
	Pinned     *Pinned     `yaml:"pinned,omitempty"`
	location   pinLocation `yaml:"-"`
}

// PinMeta names a pin.
type PinMeta struct {
	Name        string            `yaml:"name"`
	Namespace   string            `yaml:"namespace,omitempty"`
	Labels      map[string]string `yaml:"labels,omitempty"`
	Annotations map[string]string `yaml:"annotations,omitempty"`
}

// PinSpec says what is pinned.
type PinSpec struct {
	Chart       *PinChart   `yaml:"chart,omitempty"`
	VersionFrom VersionFrom `yaml:"versionFrom"`
	Cases       []PinCase   `yaml:"cases"`
	// IgnorePaths are globs over JSON pointers that are left out of the comparison.
	IgnorePaths Globs `yaml:"ignorePaths,omitempty"`
	// SecretPaths are globs over JSON pointers whose values are never shown.
	SecretPaths Globs `yaml:"secretPaths,omitempty"`
	// OpenEmbedded compares documents inside strings path by path.
	OpenEmbedded bool `yaml:"openEmbedded,omitempty"`
}

// VersionFrom is where the version is read: exactly one of its fields.
type VersionFrom struct {
	GoConst *GoConstSource `yaml:"goConst,omitempty"`
	Field   *FieldSource   `yaml:"field,omitempty"`
	Value   yaml.Node      `yaml:"value,omitempty"`
}

// GoConstSource is a constant or variable of a Go file, relative to the pin.
type GoConstSource struct {
	File string `yaml:"file"`
	Name string `yaml:"name"`
}

// FieldSource is a field of a YAML or JSON file, relative to the pin.
type FieldSource struct {
	File string `yaml:"file"`
	Path string `yaml:"path"`
}

// PinCase is one set of inputs. Its renders differ only in their secrets.
type PinCase struct {
	Name string `yaml:"name"`
	// Renders are files or folders relative to the pin.
	Renders []string `yaml:"renders,omitempty,flow"`
	// Values are the values files of a chart, relative to the pin. Later ones win.
	Values []string `yaml:"values,omitempty,flow"`
}

// PinChart is a Helm chart that renders the cases.
type PinChart struct {
	// Path is the chart's folder, relative to the pin.
	Path        string   `yaml:"path"`
	KubeVersion string   `yaml:"kubeVersion,omitempty"`
	APIVersions []string `yaml:"apiVersions,omitempty"`
}

type pinLocation struct {
	file    string
	version model.Position
}

// Place returns the position of the pinned version, or else the start of the file.
func (p *Pin) Place() model.Position {
	if p.location.version.Line > 0 {
		return p.location.version
	}
	return model.Position{File: p.location.file, Line: 1, Column: 1}
}

// Options are the pin's options.
func (p *Pin) Options() Options {
	return Options{Ignore: p.Spec.IgnorePaths, SecretPaths: p.Spec.SecretPaths, OpenEmbedded: p.Spec.OpenEmbedded}
}

// IsPin reports whether a document is a RenderPin.
func IsPin(v model.Value) bool {
	return v.Get("kind").Text() == PinKind && strings.HasPrefix(v.Get("apiVersion").Text(), "rollout-pin.dev/")
}

// ParsePin reads a RenderPin strictly: unknown keys are errors with their line.
func ParsePin(file string, data []byte) (*Pin, error) { return parsePin(file, data, true) }

// ParseItemsPin is like ParsePin, but its cases need not name files, because the renders are the items
// of a KRM function.
func ParseItemsPin(file string, data []byte) (*Pin, error) { return parsePin(file, data, false) }

func parsePin(file string, data []byte, requireRenders bool) (*Pin, error) {
	var pin Pin
	dec := yaml.NewDecoder(bytes.NewReader(data))
	dec.KnownFields(true)
	if err := dec.Decode(&pin); err != nil {
		return nil, decodeError(file, err)
	}
	if err := dec.Decode(new(yaml.Node)); !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s: a pin file must contain one document", file)
	}

	pin.location.file = file
	var root yaml.Node
	if err := yaml.Unmarshal(data, &root); err == nil {
		pin.locate(file, model.NewValue(&root))
	}
	return &pin, pin.validate(file, requireRenders)
}

func (p *Pin) locate(file string, root model.Value) {
	if v := root.Get("pinned", "version"); v.Exists() {
		p.location.version = model.Position{File: file, Line: v.Line(), Column: v.Column()}
	}
}

func (p *Pin) validate(file string, requireRenders bool) error {
	switch {
	case p.APIVersion != PinAPIVersion || p.Kind != PinKind:
		return fmt.Errorf("%s: expected apiVersion %s and kind %s; `render-version init` creates such a file", file, PinAPIVersion, PinKind)
	case p.Spec.Chart != nil && p.Spec.Chart.Path == "":
		return fmt.Errorf("%s: spec.chart needs a path", file)
	case len(p.Spec.Cases) == 0:
		return fmt.Errorf("%s: spec.cases is empty: list at least one case with its renders", file)
	case p.Pinned != nil && (p.location.version.Line == 0 || !digestPattern.MatchString(p.Pinned.Fingerprint)):
		return fmt.Errorf("%s: the section pinned is damaged: it needs a version and a fingerprint (sha256: and 64 digits); restore the section, or remove it and run `render-version pin`, which accepts the current output even if it needs a version bump", file)
	}

	seen := map[string]bool{}
	for i, c := range p.Spec.Cases {
		if c.Name == "" || seen[c.Name] {
			return fmt.Errorf("%s: spec.cases[%d].name must be set and unique", file, i)
		}
		hasChart := p.Spec.Chart != nil
		if (hasChart && len(c.Renders) > 0) || (!hasChart && len(c.Values) > 0) {
			return fmt.Errorf("%s: spec.cases[%d]: use values with spec.chart, and renders without it", file, i)
		}
		if requireRenders && !hasChart && len(c.Renders) == 0 {
			return fmt.Errorf("%s: spec.cases[%d].renders is empty: name the files or folders of case %s", file, i, c.Name)
		}
		seen[c.Name] = true
	}

	if err := errors.Join(p.Spec.IgnorePaths.Validate(), p.Spec.SecretPaths.Validate()); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return p.Spec.VersionFrom.validate(file)
}

func (v VersionFrom) validate(file string) error {
	given := 0
	for _, isSet := range []bool{v.GoConst != nil, v.Field != nil, !v.Value.IsZero()} {
		if isSet {
			given++
		}
	}
	if given != 1 {
		return fmt.Errorf("%s: spec.versionFrom needs exactly one of goConst, field and value", file)
	}
	if v.GoConst != nil && (v.GoConst.File == "" || v.GoConst.Name == "") {
		return fmt.Errorf("%s: spec.versionFrom.goConst needs file and name", file)
	}
	if v.Field != nil && (v.Field.File == "" || v.Field.Path == "") {
		return fmt.Errorf("%s: spec.versionFrom.field needs file and path", file)
	}
	return nil
}

var (
	digestPattern = regexp.MustCompile(`^sha256:[0-9a-f]{64}$`)
	yamlLine      = regexp.MustCompile(`line (\d+): (.*)`)
	unknownField  = regexp.MustCompile(`^field (\S+) not found in type`)
	repeatedKey   = regexp.MustCompile(`^mapping key "?([^"]*)"? already defined at line (\d+)`)
)

// decodeError rewrites the decoder's messages: they name Go types and may quote
// values.
func decodeError(file string, err error) error {
	m := yamlLine.FindStringSubmatch(err.Error())
	if m == nil {
		return fmt.Errorf("%s: not a valid RenderPin", file)
	}
	line, _ := strconv.Atoi(m[1])
	if f := unknownField.FindStringSubmatch(m[2]); f != nil {
		return fmt.Errorf("%s:%d: unknown key %q", file, line, f[1])
	}
	if f := repeatedKey.FindStringSubmatch(m[2]); f != nil {
		return fmt.Errorf("%s:%d: duplicate key %q, first on line %s", file, line, f[1], f[2])
	}
	return fmt.Errorf("%s:%d: not a valid RenderPin: a value has the wrong type or the YAML is invalid", file, line)
}
