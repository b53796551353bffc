package provider

import (
	"bytes"
	"fmt"
	"strings"
)

// writeObstacleDocs writes the section of docs/providers.md.
func writeObstacleDocs(b *bytes.Buffer) {
	b.WriteString("\n## Settings that keep machines from joining\n\n")
	fmt.Fprintf(b, "The rule [%s](rules/%[1]s.md) reports the following settings. The finding can be an error only if the setting is certain to keep machines from joining the cluster.\n\n", CannotJoin)
	b.WriteString("| Setting | Affected kinds | Why machines cannot join | Is the failure certain? |\n|---|---|---|---|\n")

	for _, row := range Obstacles() {
		setting := codeSpans(row.Name)
		if len(row.Flags) > 0 {
			setting = string(row.Component) + ": " + codeSpans(row.Flags...)
		}
		certain := "no"
		if row.Certain != nil {
			certain = "yes"
		}
		because := strings.ReplaceAll(row.Because, "{flag}", "the setting")
		fmt.Fprintf(b, "| %s | %s | %s ([source](%s)) | %s |\n", setting, row.scope(), because, row.Source, certain)
	}
}

// scope describes the machines that a row applies to.
func (row *Obstacle) scope() string {
	var parts []string
	for _, kinds := range [][]string{row.Owner, row.Bootstrap, row.Infrastructure} {
		if len(kinds) > 0 {
			parts = append(parts, codeSpans(kinds...))
		}
	}
	if len(row.Kubernetes) > 0 {
		parts = append(parts, "Kubernetes "+formatRanges(row.Kubernetes))
	}

	if row.OnReplacement {
		parts = append(parts, "only when machines are replaced")
	}

	if len(parts) == 0 {
		return "all"
	}
	return strings.Join(parts, "; ")
}
