package document

import (
	"fmt"
	"strings"

	"k8s.io/client-go/util/jsonpath"
)

// NewPath parses a JSONPath as kubectl's options do: the braces and the first dot are optional.
func NewPath(text string) (*jsonpath.JSONPath, error) {
	p := jsonpath.New(text).AllowMissingKeys(true)
	inner := strings.TrimPrefix(strings.TrimSuffix(strings.TrimPrefix(text, "{"), "}"), ".")
	if err := p.Parse("{." + inner + "}"); err != nil {
		return nil, fmt.Errorf("%s: %w", text, err)
	}
	return p, nil
}
