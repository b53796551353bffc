package mask

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// minCredentialLength keeps words such as "none" under a key such as "tokenMode" readable.
const minCredentialLength = 6

// Credentials finds the texts in decoded YAML, such as the values of a chart, whose names
// say that they are credentials.
func Credentials(data any) []string {
	var found []string
	eachText(data, fieldRole{}, func(text string, r fieldRole) {
		if r.holdsCredential() {
			found = append(found, text)
		}
	})
	return found
}

// SecretTexts is like Credentials, but also finds texts that are secret by their content. It is slower.
func SecretTexts(data any) []string {
	var found []string
	eachText(data, fieldRole{}, func(text string, r fieldRole) {
		if len(text) >= minCredentialLength && (r.holdsCredential() || ContainsSecret(text)) {
			found = append(found, text)
		}
	})
	return found
}

// eachText visits every string and number, with what the keys above it imply about it.
func eachText(data any, r fieldRole, visit func(string, fieldRole)) {
	switch data := data.(type) {
	case map[string]any:
		for key, field := range data {
			if !isValueKey(key) {
				eachText(field, r.child(key), visit)
				continue
			}
			// In {name: DB_PASSWORD, value: x}, the name counts as if it were the key of x.
			valueRole := r.asValue()
			for _, nameKey := range nameKeys {
				name, _ := data[nameKey].(string)
				valueRole = valueRole.withName(name)
			}
			eachText(field, valueRole, visit)
		}
	case []any:
		for _, item := range data {
			eachText(item, r, visit)
		}
	case string:
		visit(data, r)
	case float64:
		visit(fmt.Sprintf("%.0f", data), r)
	}
}

// freeFormPath matches the paths that contain the values of variables and bootstrap data.
var freeFormPath = regexp.MustCompile(`(?i)\.(value|default|example|content|users|\w*commands|bootstrapTokens|discovery|extraArgs|extraEnvs|kubeletExtraArgs|additionalConfig)\b`)

// FreeFormTexts lists the values of variables and the bootstrap data in decoded objects of
// Cluster API, the longest first. Any of them may be secret.
func FreeFormTexts(objects ...map[string]any) []string {
	var texts []string
	for _, o := range objects {
		texts = appendFreeForm(texts, "", o)
	}
	slices.SortFunc(texts, longestFirst)
	return slices.Compact(texts)
}

func appendFreeForm(texts []string, path string, data any) []string {
	switch data := data.(type) {
	case map[string]any:
		for key, field := range data {
			texts = appendFreeForm(texts, path+"."+key, field)
		}
	case []any:
		for _, item := range data {
			texts = appendFreeForm(texts, path, item)
		}
	case nil, bool:
		// These are never secret.
	default:
		if text := strings.TrimSpace(fmt.Sprint(data)); len(text) >= minSecretLength && freeFormPath.MatchString(path) {
			texts = append(texts, text)
		}
	}
	return texts
}
