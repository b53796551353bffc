package provider

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

// YAMLTexts is a field (a Layer) of a bootstrap configuration whose patches or files must be valid YAML.
type YAMLTexts struct {
	Layer
	// OnlyForInit is true if only `kubeadm init` reads them.
	OnlyForInit bool `json:"firstMachine"`
}

// InvalidText is a patch or configuration that does not parse.
type InvalidText struct {
	// Field is relative to [SpecOf].
	Field string
	// Problem continues a sentence about the text. It never quotes the text, which may be secret.
	Problem     string
	OnlyForInit bool
}

// InvalidTexts lists the texts in a bootstrap configuration or control plane that must be YAML but do
// not parse.
func InvalidTexts(kind string, read Reader) []InvalidText {
	config := builtinCatalog().configurations[kind]
	if config == nil {
		return nil
	}

	r := &argumentReader{Configuration: config, spec: SpecOf(kind), read: read}
	var out []InvalidText
	parsed := map[string]bool{}
	for _, place := range config.YAML {
		texts := r.standaloneTexts(place.Layer)
		for _, field := range slices.Sorted(maps.Keys(texts)) {
			if parsed[field] {
				continue
			}
			parsed[field] = true

			if problem := yamlProblem(texts[field]); problem != "" {
				out = append(out, InvalidText{Field: field, Problem: problem, OnlyForInit: place.OnlyForInit})
			}
		}
	}
	return out
}

// standaloneTexts returns the texts of a layer by field. It decodes files, and skips those that are
// appended to another file.
func (r *argumentReader) standaloneTexts(layer Layer) map[string]string {
	if len(layer.Files) == 0 {
		return r.plainTextPatches(layer)
	}

	texts := map[string]string{}
	files, _ := r.value(layer.Field).([]any)
	for i, file := range files {
		if !r.isLayerFile(layer, file) || !isZero(valueAt(file, "append")) {
			continue
		}
		if content, err := fileContent(file); err == nil {
			texts[fmt.Sprintf("%s[%d].content", joinFields(r.Root, layer.Field), i)] = content
		}
	}
	return texts
}

// yamlProblem says why a text is not YAML. It is empty if the text parses, or may parse once its
// variables are filled in.
func yamlProblem(content string) string {
	problem := parseProblem(content)
	if problem == "" {
		return ""
	}

	filled, allReplaced := kubeflags.ReplaceExpressions(content)
	if !allReplaced || parseProblem(filled) == "" {
		return ""
	}
	return problem
}

var errorLine = regexp.MustCompile(`^yaml: (line \d+):`)

// parseProblem says why a text does not parse as it is. Like kubeadm, it accepts repeated keys.
func parseProblem(content string) string {
	if json.Valid([]byte(content)) {
		return ""
	}

	decoder := yaml.NewDecoder(strings.NewReader(content))
	for {
		var document yaml.Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			return ""
		}
		if err != nil {
			return syntaxProblem(err)
		}
		if len(document.Content) > 0 && document.Content[0].Tag == "!!str" && document.Content[0].Value != "" {
			return "is plain text, not a YAML mapping or list"
		}
	}
}

func syntaxProblem(err error) string {
	if line := errorLine.FindStringSubmatch(err.Error()); line != nil {
		return "is not valid YAML near its " + line[1]
	}
	return "is not valid YAML"
}
