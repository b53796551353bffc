// Package data says which fields the providers' descriptions in this folder list as sensitive. Package
// provider reads the rest. It needs CEL for that, which code that only hides secrets must not import.
package data

import (
	"bytes"
	"embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

//go:embed *.yaml
var files embed.FS

type groupKind struct{ group, kind string }

// keyOf gives a kind and its template the same key, because a description may name either.
func keyOf(group, kind string) groupKind {
	return groupKind{group, strings.TrimSuffix(kind, "Template")}
}

// Sensitive reports whether a field of a kind, or of that kind's template, may hold a secret.
func Sensitive(group, kind, field string) bool {
	names := sensitiveFields()[keyOf(group, kind)]
	return slices.ContainsFunc(names, func(name string) bool { return strings.Contains(field, "."+name) })
}

var sensitiveFields = sync.OnceValue(func() map[groupKind][]string {
	fields, err := readSensitiveFields()
	if err != nil {
		panic(err) // The files are embedded, and the tests load them.
	}
	return embedded.MustHaveEntries("data/*.yaml", fields)
})

func readSensitiveFields() (map[groupKind][]string, error) {
	entries, err := files.ReadDir(".")
	if err != nil {
		return nil, err
	}

	fields := map[groupKind][]string{}
	for _, entry := range entries {
		text, err := files.ReadFile(entry.Name())
		if err != nil {
			return nil, err
		}
		if !bytes.Contains(text, []byte("sensitive")) {
			continue // Parsing the other files would only slow down each command.
		}

		var description struct {
			Kinds []struct {
				Group, Kind string
				Sensitive   []string
			}
		}
		if err := yaml.Unmarshal(text, &description); err != nil {
			return nil, fmt.Errorf("%s: %w", entry.Name(), err)
		}
		for _, k := range description.Kinds {
			key := keyOf(k.Group+".cluster.x-k8s.io", k.Kind)
			fields[key] = append(fields[key], k.Sensitive...)
		}
	}
	return fields, nil
}
