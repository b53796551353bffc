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
	text = escapeInlineCommands(mask.Text(text), `##$1\[`)
	if strings.Contains(text, "::") {
		text = lineCommand.ReplaceAllString(text, `$1\$2`)
	}
	return text
}

func escapeInlineCommands(text, template string) string {
	if !strings.Contains(text, "##") {
		return text
	}
	return inlineCommand.ReplaceAllString(text, template)
}

// quotedCommand is the replacement for an inline command in a JSON or YAML string. A parser still reads
// the original string.
const quotedCommand = `##$1\u005b`

// SanitizeJSON is Sanitize for JSON, whose strings keep their values.
func SanitizeJSON(text string) string { return escapeInlineCommands(mask.Text(text), quotedCommand) }

// SanitizeYAML is Sanitize for YAML. It double-quotes the affected strings, since no other YAML style
// has escapes.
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
	return []byte(escapeInlineCommands(string(quoted), quotedCommand)), nil
}

func quoteUnsafe(n *yaml.Node) {
	if Sanitize(n.Value) != n.Value {
		n.Value = mask.Text(n.Value)
		n.Style = yaml.DoubleQuotedStyle
	}
	for _, child := range n.Content {
		quoteUnsafe(child)
	}
}
