package provider

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var stageTitles = map[Stage]string{EveryMachine: "every new machine", Upgrade: "the upgrade", Init: "a new cluster"}

// writeIncompatibilityDocs writes the section of docs/providers.md.
func writeIncompatibilityDocs(b *bytes.Buffer) {
	b.WriteString("\n## Versions that do not go together\n\n")
	b.WriteString("Some Kubernetes versions do not work with certain controller releases or machine images. `check` reports the following combinations.\n\n")
	b.WriteString("| Kubernetes version | Controller release or pool setting | What fails | What the controller or setting does | Rule |\n|---|---|---|---|---|\n")
	for _, row := range Incompatibilities() {
		fmt.Fprintf(b, "| %s | %s | %s | [%s](%s) | [%[6]s](rules/%[6]s.md) |\n",
			formatRanges(row.Kubernetes), row.counterpart(), stageTitles[row.FailingStage], row.Because, row.Source, row.Rule)
	}
}

func (row *Incompatibility) counterpart() string {
	if row.Controller != "" {
		return codeSpans(row.Controller) + " " + formatRanges(row.Releases)
	}
	text := strings.Join(row.Infrastructure, ", ")
	if len(row.Bootstrap) > 0 {
		text += " bootstrapped by " + codeSpans(row.Bootstrap...)
	}
	return text + ": " + row.Note
}

func formatRanges(ranges []Range) string {
	texts := lists.Map(ranges, func(r Range) string { return codeSpans(r.String()) })
	return strings.Join(texts, " or ")
}
