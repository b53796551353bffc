package source

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"maps"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Read takes the values of a file: lines NAME=VALUE, a ConfigMap, a Secret, a
// Kustomization of Flux, or a map of names and values as clusterctl has it.
func (v *Variables) Read(name string, data []byte) error {
	data, err := inputfile.Text(name, data)
	if err != nil {
		return err
	}

	// The line readers split at LF only, and would take a file with CR line ends for one line.
	data = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	docs, err := yamlscan.Parse(name, data)
	if err == nil && len(docs) > 0 && docs[0].IsMap() { // It is a YAML map.
		return v.readManifests(name, docs)
	}
	return v.readEnvFile(name, data)
}

// readManifests takes the values of each document. A later value replaces an earlier one.
func (v *Variables) readManifests(file string, docs []yamlscan.Document) error {
	// A Kustomization's substituteFrom may name a ConfigMap or Secret anywhere in the file.
	b := model.NewBuilder()
	for _, d := range docs {
		b.Add(model.ObjectOf(d.Value, model.Origin{File: file}))
	}
	objectsOfFile := b.Snapshot()

	for _, d := range docs {
		o := model.ObjectOf(d.Value, model.Origin{File: file})
		switch {
		case o.GroupKind() == manifest.Kustomization:
			maps.Copy(v.given, v.postBuildValues(objectsOfFile, o))
		case holdsValues(o):
			maps.Copy(v.given, v.readValues(o))
		default:
			return &Error{Position: o.At(o.Value), Problem: "no variables found: use a ConfigMap, a Secret, a Flux Kustomization, or a map of names and values"}
		}
	}
	return nil
}

func holdsValues(o *model.Object) bool {
	kind := o.GroupKind()
	hasNoKind := kind == model.GroupKind{}
	return o.IsMap() && (kind == manifest.ConfigMap || kind == manifest.Secret || hasNoKind)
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
		v.setValue(name, withoutQuotes(value))
	}
	return scan.Err()
}

func withoutQuotes(value string) string {
	if n := len(value); n > 1 && (value[0] == '"' || value[0] == '\'') && value[n-1] == value[0] {
		return value[1 : n-1]
	}
	return value
}

// readValues returns the variables of a ConfigMap, a Secret or a plain map, and records which of their
// values must not be printed.
func (v *Variables) readValues(o *model.Object) map[string]string {
	values := manifestValues(o)
	for name, value := range values {
		v.noteCredential(name, value)
		if o.Kind == "Secret" {
			v.secrets[value] = name
		}
	}
	return values
}

// manifestValues returns no values for a Secret that SOPS has encrypted.
func manifestValues(o *model.Object) map[string]string {
	switch {
	case o.Kind == "Secret" && !o.Get("sops").Exists():
		values := base64Values(o.Get("data"))
		maps.Copy(values, plainValues(o.Get("stringData")))
		return values
	case o.Kind == "ConfigMap":
		return plainValues(o.Get("data"))
	case o.Kind == "":
		return plainValues(o.Value)
	}
	return nil
}

// plainValues returns the entries of a map that can be variables, as they are spelled in the file.
func plainValues(from model.Value) map[string]string {
	values := map[string]string{}
	for name, value := range from.Fields() {
		if canBeVariable(name, value) {
			values[name] = value.Written()
		}
	}
	return values
}

// base64Values is like plainValues for the data of a Secret. It skips what is not valid base64.
func base64Values(from model.Value) map[string]string {
	values := map[string]string{}
	for name, value := range from.Fields() {
		decoded, err := base64.StdEncoding.DecodeString(value.Written())
		if err == nil && canBeVariable(name, value) {
			values[name] = string(decoded)
		}
	}
	return values
}

func canBeVariable(name string, value model.Value) bool {
	return value.IsScalar() && variableName.MatchString(name)
}
