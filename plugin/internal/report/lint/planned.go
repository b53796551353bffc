package lint

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/planned"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// writePlanned lists each resource that the Terraform plans change, and says whether the pool rolls.
func (d *Lint) writePlanned(p *display.Page) {
	p.Heading("Terraform plan")
	for _, r := range d.Planned.Resources {
		line := fmt.Sprintf("  %-7s  %s", r.Verdict, display.Clean(r.Address))
		if about := aboutPlanned(r); about != "" {
			line += "  " + p.Faint(display.Clean(about))
		}
		p.Line(line)
	}
	question := "the Terraform plan rolls the pool: "
	if len(d.Planned.Plans) == 2 {
		question = "a renewed join token rolls the pool: "
	}
	p.Line("  " + question + p.Bold(d.Planned.Rolls))
}

// aboutPlanned names the arguments behind a verdict, or why there is none.
func aboutPlanned(r planned.Resource) string {
	if r.Because != "" {
		return r.Because
	}
	list := r.ReplacePaths
	if len(list) == 0 {
		list = r.Changes
	}
	text := strings.Join(list, ", ")
	if r.Rolls != "" {
		text += " -> " + r.Rolls
	}
	return strings.TrimSpace(text)
}
