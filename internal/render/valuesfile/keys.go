package valuesfile

import (
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Keys are the top-level keys of a values file.
type Keys map[string]value

// value is what a file sets a key to. A template that does not parse has only text.
type value struct {
	parsed model.Value
	text   string
}

func (v value) equal(other value) bool {
	return v.text == other.text && manifest.Canonical(v.parsed) == manifest.Canonical(other.parsed)
}

// sopsKey holds the metadata of SOPS, which the chart never gets.
const sopsKey = "sops"

// HasName reports whether a file is YAML or JSON by its name, or a template that may give one of them.
func HasName(name string) bool {
	name = strings.ToLower(name)
	if discover.IsTemplate(name) {
		name = strings.TrimSuffix(name, path.Ext(name))
		if path.Ext(name) == "" {
			return true
		}
	}

	extension := path.Ext(name)
	return extension == ".yaml" || extension == ".yml" || extension == ".json"
}

// Read lists the keys of the mappings without a kind in a file. Parsed is nil if the file is a template.
func Read(parsed *manifest.File, text []byte) Keys {
	if parsed == nil || parsed.Err != nil {
		return scanKeys(string(text))
	}

	keys := Keys{}
	for _, document := range parsed.Other {
		if document.Find("kind").Exists() {
			continue
		}
		for key, field := range manifest.LastKeyWins(document).Fields() {
			keys[key] = value{parsed: field}
		}
	}
	delete(keys, sopsKey)
	return keys
}

var (
	keyLine = regexp.MustCompile(`^(\s*)["']?([\w.-]+)["']?\s*:`)
	// quotedKey finds the keys of JSON that is written on one line.
	quotedKey = regexp.MustCompile(`[{,]\s*"([\w.-]+)"\s*:`)
)

// scanKeys takes the keys with the least indentation in a text that does not parse.
func scanKeys(text string) Keys {
	keys := Keys{}
	minIndent := len(text)
	for line := range strings.Lines(text) {
		match := keyLine.FindStringSubmatch(line)
		if match == nil || len(match[1]) > minIndent {
			continue
		}
		if len(match[1]) < minIndent {
			minIndent = len(match[1])
			clear(keys)
		}
		// Any line of a template may decide what a key gets.
		keys[match[2]] = value{text: text}
	}

	if len(keys) == 0 {
		for _, match := range quotedKey.FindAllStringSubmatch(text, -1) {
			keys[match[1]] = value{text: text}
		}
	}
	if _, isManifest := keys["kind"]; isManifest {
		return nil
	}
	delete(keys, sopsKey)
	return keys
}
