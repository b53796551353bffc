package display

import (
	"fmt"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// CI runners execute commands that they find in a job's log: GitHub Actions takes
// ::name:: at the start of a line and ##[name] anywhere, Azure Pipelines ##vso[name].
var (
	lineCommand   = regexp.MustCompile(`(?m)((?:^|\r)[\t\v\f\x{85}\p{Z}]*)(::.*::)`)
	inlineCommand = regexp.MustCompile(`##((?i:vso)?)\[`)
)

// Sanitize makes text safe for a CI log: it redacts secrets and puts a backslash into
// anything that a runner would execute.
func Sanitize(text string) string {
	text = escapeInline(mask.Text(text), `##$1\[`)
	if strings.Contains(text, "::") {
		text = lineCommand.ReplaceAllString(text, `$1\$2`)
	}
	return text
}

func escapeInline(text, template string) string {
	if !strings.Contains(text, "##") {
		return text
	}
	return inlineCommand.ReplaceAllString(text, template)
}

// quotedCommand spells an inline command so that a JSON or YAML parser still reads the
// original string.
const quotedCommand = `##$1\u005b`

// SanitizeJSON is Sanitize for JSON, whose strings keep their values.
func SanitizeJSON(text string) string { return escapeInline(mask.Text(text), quotedCommand) }

// SanitizeYAML double-quotes the strings of a document that need it: no other style
// of YAML has escapes.
func SanitizeYAML(document []byte) ([]byte, error) {
	if text := string(document); Sanitize(text) == text {
		return document, nil
	}
	var root yaml.Node
	if err := yaml.Unmarshal(document, &root); err != nil {
		return nil, fmt.Errorf("encode report: %w", err)
	}
	quoteUnsafe(&root)
	quoted, err := yaml.Marshal(&root)
	if err != nil {
		return nil, fmt.Errorf("encode report: %w", err)
	}
	return []byte(escapeInline(string(quoted), quotedCommand)), nil
}

func quoteUnsafe(n *yaml.Node) {
	if Sanitize(n.Value) != n.Value {
		n.Value, n.Style = mask.Text(n.Value), yaml.DoubleQuotedStyle
	}
	for _, child := range n.Content {
		quoteUnsafe(child)
	}
}
