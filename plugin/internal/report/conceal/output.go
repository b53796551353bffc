package conceal

import (
	"encoding/json"
	"regexp"
	"strings"
)

// jsonString matches a JSON string, with the following colon if it is a key.
var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?`)

// MaskOutput passes a finished report through conceal. In JSON, it passes only the string values, so
// that a secret such as 1000 or "name" cannot break the document.
func MaskOutput(output []byte, conceal func(string) string) string {
	text := string(output)
	if masked := conceal(text); masked == text || !json.Valid(output) {
		return masked
	}
	return jsonString.ReplaceAllStringFunc(text, func(literal string) string {
		if strings.HasSuffix(literal, ":") {
			return literal
		}
		return conceal(literal)
	})
}
