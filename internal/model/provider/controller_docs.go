package provider

import (
	"bytes"
	_ "embed"
	"fmt"
	"strings"
)

//go:embed controller-upgrades.md
var controllersIntroduction string

// ControllersMarkdown renders docs/controller-upgrades.md.
func ControllersMarkdown() []byte {
	b := bytes.NewBufferString(controllersIntroduction)
	b.WriteString("\n| Advisory | Component | Change | What happens | Pools | Verdict | What to do |\n|---|---|---|---|---|---|---|\n")
	for _, c := range Controllers() {
		for _, a := range c.Advisories {
			fmt.Fprintf(b, "| [%s](%s) | `%s` | %s | %s | %s | %s | %s |\n", a.ID, a.Source, c.Name, a.triggerCell(), a.Summary, a.poolsCell(), a.verdictCell(), a.adviceCell())
		}
	}
	b.WriteString("\n## Components\n\nAn alias selects every component that has it. Advisories cover the releases up to the last column, and none if it is empty.\n\n")
	b.WriteString("| Component | Aliases | Manages | Covered up to |\n|---|---|---|---|\n")
	for _, c := range Controllers() {
		fmt.Fprintf(b, "| `%s` | %s | %s | %s |\n", c.Name, codeSpans(c.Aliases...), codeSpans(c.Manages...), c.Reviewed)
	}
	return b.Bytes()
}

func (a *Advisory) triggerCell() string {
	switch {
	case a.Setting != "":
		return codeSpans(a.Setting)
	case len(a.To) == 0:
		return "any new image"
	}
	return codeSpans(a.From.String()) + " to " + formatRanges(a.To)
}

func (a *Advisory) poolsCell() string {
	switch {
	case a.When == nil:
		return "all"
	case len(a.Kinds) == 0:
		return "if " + a.Note
	}
	return codeSpans(a.Kinds...) + ", if " + a.Note
}

func (a *Advisory) verdictCell() string {
	if a.Effect == Replace {
		return codeSpans("yes")
	}
	return codeSpans("unknown")
}

func (a *Advisory) adviceCell() string {
	if len(a.Fixed) == 0 {
		return a.Workaround
	}
	return "install " + strings.Join(a.Fixed, " or ") + " instead"
}
