package source

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Variables are the values for placeholders such as ${NAME}. They are not safe for concurrent use.
type Variables struct {
	given map[string]string
	// secrets maps each value that came from a Secret to its variable's name. Copies share the map.
	secrets map[string]string
	// credentials are values whose names look secret, such as PASSWORD. Copies share the map.
	credentials map[string]bool

	// renderedUnits are the Flux and Argo CD objects that were rendered, keyed by "FILE NAME".
	renderedUnits map[string]bool
	// sawPlaceholder is true if a stream of manifests had a placeholder.
	sawPlaceholder bool
	// postBuildDefaults are the postBuild values of a Flux Kustomization in that stream.
	postBuildDefaults map[string]string
}

// NewVariables returns a set without values.
func NewVariables() *Variables {
	return &Variables{given: map[string]string{}, secrets: map[string]string{}, credentials: map[string]bool{}, renderedUnits: map[string]bool{}}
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
	case !ok || !variableName.MatchString(name):
		return fmt.Errorf("%q: use NAME=VALUE with the name of a placeholder such as ${NAME}; give the values of a chart with --values", name)
	case severalPairs.MatchString(pair):
		return fmt.Errorf("%s: give each NAME=VALUE a flag of its own", name)
	}
	v.setValue(name, value)
	return nil
}

// Other returns an empty set for the other side of a comparison. A secret of either side is masked on
// both.
func (v *Variables) Other() *Variables {
	return &Variables{given: map[string]string{}, secrets: v.secrets, credentials: v.credentials, renderedUnits: map[string]bool{}}
}

// Read takes the values of a file: lines NAME=VALUE, a ConfigMap, a Secret, a
// Kustomization of Flux, or a map of names and values as clusterctl has it.
func (v *Variables) Read(name string, data []byte) error {
	data, err := inputfile.Text(name, data)
	if err != nil {
		return err
	}

	// The line readers split at LF only, and would take a file with CR line ends for one line.
	data = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	docs, err := yamlscan.Parse(name, data, Limits{})
	if err != nil || len(docs) == 0 || !docs[0].IsMap() {
		return v.readEnvFile(name, data)
	}
	b := model.NewBuilder()
	for _, d := range docs {
		b.Add(model.ObjectOf(d.Value, model.Origin{File: name}))
	}
	s := b.Snapshot()
	for _, d := range docs {
		o := model.ObjectOf(d.Value, model.Origin{File: name})
		if gk := o.GroupKind(); gk == manifest.Kustomization {
			maps.Copy(v.given, v.postBuildValues(s, o))
			continue
		} else if !o.IsMap() || gk != manifest.ConfigMap && gk != manifest.Secret && gk != (model.GroupKind{}) {
			return &Error{Position: o.At(o.Value), Problem: "no variables found: use a ConfigMap, a Secret, a Flux Kustomization, or a map of names and values"}
		}
		values, secret := manifestValues(o)
		v.copyValues(v.given, values, secret)
	}
	return nil
}

func (v *Variables) readEnvFile(file string, data []byte) error {
	scan := bufio.NewScanner(bytes.NewReader(data))
	scan.Buffer(nil, 1<<20)
	for n := 1; scan.Scan(); n++ {
		line := strings.TrimSpace(scan.Text())
		if line == "" || line[0] == '#' {
			continue
		}
		name, value, ok := strings.Cut(strings.TrimPrefix(line, "export "), "=")
		if !ok || !variableName.MatchString(name) {
			return &Error{Position: model.Position{File: file, Line: n}, Problem: "expected NAME=VALUE"}
		}
		if k := len(value); k > 1 && (value[0] == '"' || value[0] == '\'') && value[k-1] == value[0] {
			value = value[1 : k-1]
		}
		v.setValue(name, value)
	}
	return scan.Err()
}

func (v *Variables) copyValues(into, values map[string]string, fromSecret bool) {
	for name, value := range values {
		into[name] = value
		v.noteCredential(name, value)
		if fromSecret {
			v.secrets[value] = name
		}
	}
}

// manifestValues are the values of a ConfigMap or Secret, or those of a plain map.
// An encrypted Secret has none.
func manifestValues(o *model.Object) (values map[string]string, secret bool) {
	values = map[string]string{}
	add := func(from model.Value, isBase64 bool) {
		for name, value := range from.Fields() {
			text := value.Written()
			if data, err := base64.StdEncoding.DecodeString(text); isBase64 && err == nil {
				text = string(data)
			} else if isBase64 {
				continue
			}
			if value.IsScalar() && variableName.MatchString(name) {
				values[name] = text
			}
		}
	}
	switch {
	case o.Kind == "Secret" && !o.Get("sops").Exists():
		add(o.Get("data"), true)
		add(o.Get("stringData"), false)
	case o.Kind == "ConfigMap":
		add(o.Get("data"), false)
	case o.Kind == "":
		add(o.Value, false)
	}
	return values, o.Kind == "Secret"
}

// Secret reports whether any value came out of a Secret.
func (v *Variables) Secret() bool { return v != nil && len(v.secrets) > 0 }

// Mask replaces values that came from Secrets by the names of their variables. Numbers and common words
// stay, since they reveal nothing and a report needs them.
func (v *Variables) Mask(text string) string {
	if !v.Secret() {
		return text
	}
	return mask.Variables(text, v.secrets)
}

// addSecret records a secret value that rendering found. The name is empty for the value of a chart.
func (v *Variables) addSecret(name, value string) {
	if name != "" {
		v.secrets[value] = min(name, cmp.Or(v.secrets[value], name))
	} else if v.credentials != nil {
		v.credentials[value] = true
	}
}

// Credentials lists the values of variables and charts whose names say that they are secret.
// Mask leaves them alone, since the digests of approvals include them.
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
	if v.credentials != nil && mask.IsCredentialPath(name) {
		v.credentials[value] = true
	}
}
