package mask

import (
	"regexp"
	"strings"
)

// The YAML parsers of Helm, kustomize and Argo CD quote the text that they cannot read. For an unquoted
// `password: *Tr0ub4dor`, that is "unknown anchor 'Tr0ub4dor' referenced", and nothing marks it as a credential.

// quotedByYAMLParser has a cheap hint for each message, and an expression whose two groups surround the quoted
// text. No expression passes an unescaped double quote, because the message may be inside a JSON string.
var quotedByYAMLParser = []struct {
	hint    string
	pattern *regexp.Regexp
}{
	{"anchor '", regexp.MustCompile(`(unknown anchor ')[^'"\s\\]+(')`)},
	{"anchor '", regexp.MustCompile(`(anchor ')[^'"\s\\]+(' value contains itself)`)},
	{"cannot decode !", regexp.MustCompile("(cannot decode !\\S+ `)(?:[^\"\\\\]|\\\\.)+?(` as a )")},
	{"cannot unmarshal !", regexp.MustCompile("(cannot unmarshal !\\S+ `)(?:[^\"\\\\]|\\\\.)+?(` into )")},
	// The value is {{Tr0ub4dor}}. One with a leading dot is a template's expression, which helps to find the line.
	{"invalid map key", regexp.MustCompile(`(invalid map key: [^"]*interface \{\}\{\\*")[^".\\][^"\\]*(\\*")`)},
}

func redactYAMLErrors(text string) string {
	for _, message := range quotedByYAMLParser {
		if strings.Contains(text, message.hint) {
			text = message.pattern.ReplaceAllString(text, "${1}"+Redacted+"${2}")
		}
	}
	return text
}
