package provider

import (
	"bytes"
	_ "embed"
	"fmt"
	"strings"
)

//go:embed controller-upgrades.md
var controllersIntroduction string

const componentsIntroduction = `
## Components

The table lists the controllers that the plugin knows. You can pass a component's name or one of its aliases to ~explain --upgrade~.
If several components share an alias, the alias selects all of them. For example, ~capi~ selects Cluster API and both of its kubeadm providers.

The last column gives the newest release of the component whose changes were searched for advisories. If the column is empty, no release was searched.

| Component | Aliases | Kinds that the component manages | Advisories cover releases up to |
|---|---|---|---|
`

// ControllersMarkdown renders docs/controller-upgrades.md.
func ControllersMarkdown() []byte {
	b := bytes.NewBufferString(controllersIntroduction)
	b.WriteString("\n| Advisory | Component | Upgrade or setting | What happens | Affected pools | Are machines replaced? | What to do |\n|---|---|---|---|---|---|---|\n")
	for _, c := range Controllers() {
		for _, a := range c.Advisories {
			fmt.Fprintf(b, "| [%s](%s) | `%s` | %s | %s | %s | %s | %s |\n",
				a.ID, a.Source, c.Name, a.triggerCell(), asSentence(a.Summary), a.poolsCell(), a.verdictCell(), a.adviceCell())
		}
	}

	b.WriteString(strings.ReplaceAll(componentsIntroduction, "~", "`"))
	for _, c := range Controllers() {
		fmt.Fprintf(b, "| `%s` | %s | %s | %s |\n", c.Name, codeSpans(c.Aliases...), codeSpans(c.Manages...), c.reviewCell())
	}
	return b.Bytes()
}

func (c *Controller) reviewCell() string {
	switch {
	case c.NoMachinePools:
		return "[not needed for plain pools](#providers-that-need-no-review)"
	case c.HostsControlPlanesOnly():
		return "[not needed](#providers-that-need-no-review)"
	case c.PatchesMayRoll:
		return c.Reviewed + ", and no later patch release"
	}
	return c.Reviewed
}

func (a *Advisory) triggerCell() string {
	switch {
	case a.Setting != "":
		return "You change " + codeSpans(a.Setting) + "."
	case len(a.To) == 0:
		return "You install any new image of the controller."
	}
	way := "You go from " + codeSpans(a.From.String()) + " to " + formatRanges(a.To)
	if a.AlsoOnDowngrade {
		return way + ", or back."
	}
	return way + "."
}

func (a *Advisory) poolsCell() string {
	switch {
	case a.When == nil:
		return "Every pool that the component manages is affected."
	case len(a.Kinds) == 0:
		return "A pool is affected if " + a.Note + "."
	}
	return "A pool of the kind " + strings.Join(a.Kinds, " or ") + " is affected if " + a.Note + "."
}

func (a *Advisory) verdictCell() string {
	if a.Effect == Replace {
		return codeSpans("yes")
	}
	return codeSpans("unknown")
}

func (a *Advisory) adviceCell() string {
	if len(a.Fixed) == 0 {
		return asSentence(a.Workaround)
	}
	return "Upgrade to " + strings.Join(a.Fixed, " or ") + " instead."
}

// asSentence turns a clause that findings quote into a sentence for the manual.
func asSentence(clause string) string {
	return strings.ToUpper(clause[:1]) + clause[1:] + "."
}
