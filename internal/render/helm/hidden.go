package helm

import (
	"regexp"
	"strings"
)

// SOPS hides a value, but shows its key and its type:
//
//	replicas: ENC[AES256_GCM,data:...,type:int]
//
// A template that computes with this text would fail. So it is rendered with a stand-in of that type, here 1.

// HiddenValue returns the placeholder for a value whose content and type cannot be read. digest is
// hexadecimal, and changes with the real value.
func HiddenValue(digest string) string { return hiddenPrefix + digest + "]" }

const (
	hiddenPrefix     = "ENC[hidden:"
	ciphertextPrefix = "ENC[AES256_GCM,"
)

var ciphertextType = regexp.MustCompile(`^ENC\[AES256_GCM,[^\]]*type:(\w+)\]$`)

// standInsByType are the values that are rendered in place of ciphertext, by its SOPS type. Helm reads
// every number as a float.
var standInsByType = map[string]any{"str": "hidden", "bytes": "hidden", "int": 1.0, "float": 1.0, "bool": true}

// standInFor returns the value to render for a text that is SOPS ciphertext or a HiddenValue.
func standInFor(text string) (value any, typeKnown, isHidden bool) {
	if !strings.Contains(text, ciphertextPrefix) && !strings.HasPrefix(text, hiddenPrefix) {
		return nil, false, false
	}
	if m := ciphertextType.FindStringSubmatch(text); m != nil && standInsByType[m[1]] != nil {
		return standInsByType[m[1]], true, true
	}
	return standInsByType["str"], false, true
}

// replaceHidden copies values, and replaces each hidden one by the result of with.
func replaceHidden(value any, with func(text string, standIn any, typed bool) any) any {
	switch value := value.(type) {
	case map[string]any:
		out := make(map[string]any, len(value))
		for key, entry := range value {
			out[key] = replaceHidden(entry, with)
		}
		return out
	case []any:
		out := make([]any, 0, len(value))
		for _, item := range value {
			// SOPS stores a comment in a list as an item.
			text, _ := item.(string)
			if !strings.HasPrefix(text, ciphertextPrefix) || !strings.HasSuffix(text, "type:comment]") { // It is no encrypted comment.
				out = append(out, replaceHidden(item, with))
			}
		}
		return out
	case string:
		if standIn, typed, hidden := standInFor(value); hidden {
			return with(value, standIn, typed)
		}
	}
	return value
}

func withStandIns(values map[string]any) map[string]any {
	return replaceHidden(values, func(_ string, standIn any, _ bool) any { return standIn }).(map[string]any)
}

func containsHidden(value any) (found bool) {
	replaceHidden(value, func(string, any, bool) any {
		found = true
		return nil
	})
	return found
}
