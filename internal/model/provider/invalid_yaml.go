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

// YAMLTexts locates patches or files in a bootstrap configuration that must be valid YAML.
type YAMLTexts struct {
	PatchSource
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
// Admission accepts them as strings, so a broken kubeadm patch, for example, fails only on the new machine.
func InvalidTexts(kind string, read Reader) []InvalidText {
	config := builtinCatalog().configurations[kind]
	if config == nil {
		return nil
	}

	r := newArgumentReader(config, kind, read)
	var out []InvalidText
	parsed := map[string]bool{}
	for _, mustParse := range config.YAML {
		texts := r.standaloneTexts(mustParse.PatchSource)
		for _, field := range slices.Sorted(maps.Keys(texts)) {
			if parsed[field] {
				continue // kubeadm init and join may share a directory of patches
			}
			parsed[field] = true

			if problem := yamlProblem(texts[field]); problem != "" {
				out = append(out, InvalidText{Field: field, Problem: problem, OnlyForInit: mustParse.OnlyForInit})
			}
		}
	}
	return out
}

// standaloneTexts returns the texts of a source by field. It decodes files, and skips those that are
// appended to another file.
func (r *argumentReader) standaloneTexts(source PatchSource) map[string]string {
	if source.isInline() {
		return r.plainTextPatches(source)
	}

	texts := map[string]string{}
	files, _ := r.value(source.Field).([]any)
	for i, file := range files {
		if !r.isPatchFile(source, file) || !isZero(valueAt(file, "append")) {
			continue
		}
		if content, err := fileContent(file); err == nil {
			texts[fmt.Sprintf("%s[%d].content", joinFields(r.config.Root, source.Field), i)] = content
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
