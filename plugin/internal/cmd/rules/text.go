package rules

import (
	"bytes"
	"fmt"
	"strings"

	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
)

// blockedGuide is the page for an author whom the gate blocks.
const blockedGuide = "guides/blocked.md"

// permissionsGuide is the section of the manual about entries of the setting ignore that have actions.
const permissionsGuide = "approvals.md#standing-permissions"

func ruleText(m model.Meta, style display.Style) []byte {
	var b bytes.Buffer
	paragraph := func(title, text string) {
		fmt.Fprintf(&b, "\n%s\n", style.Bold(strings.ToUpper(title)))
		for _, part := range strings.Split(strings.TrimSpace(text), "\n\n") {
			fmt.Fprintln(&b, style.Wrap(part, "  ", "  "))
		}
	}
	fmt.Fprintf(&b, "%s (%s)\n%s\n", style.Bold(m.ID), style.Severity(m.Severity), style.Wrap(m.Title, "", ""))
	paragraph("Runs in", strings.Join(m.RunsIn, ", "))
	if other, varies := catalog.OtherSeverities[m.ID]; varies {
		paragraph("Severity", other)
	}
	paragraph("Why", m.Why)
	paragraph("Fix", m.Fix)
	if gate.Enforces(m.ID) {
		paragraph("Guide", project.FileURL("docs/"+blockedGuide))
	}
	if m.ID == delivery.ScaleDownID {
		paragraph("Guide", project.FileURL("docs/"+permissionsGuide))
	}
	exampleText(&b, "An example that fails", m.Fails, style)
	exampleText(&b, "An example that passes", m.Passes, style)
	paragraph("Accept a finding", howToAccept(m))
	paragraph("Source", m.Source)
	return b.Bytes()
}

func exampleText(b *bytes.Buffer, title string, e model.Example, style display.Style) {
	fmt.Fprintf(b, "\n%s\n", style.Bold(strings.ToUpper(title)))
	for _, f := range exampleFiles(e) {
		fmt.Fprintf(b, "  %s\n", style.Faint(f.Name))
		for _, line := range strings.Split(strings.TrimSuffix(string(f.Data), "\n"), "\n") {
			fmt.Fprintln(b, strings.TrimRight("    "+line, " "))
		}
	}
	fmt.Fprintf(b, "  %s\n", style.Cyan("$ "+commandLine(e)))
}

func exampleFiles(e model.Example) []txtar.File { return txtar.Parse([]byte(e.Files)).Files }

func commandLine(e model.Example) string {
	quotedArgs := e.Args // A rule's example is written as a command line.
	line := "kubectl rollout-pin " + quotedArgs
	for _, f := range exampleFiles(e) {
		if f.Name == "stdin" {
			line += " < stdin"
		}
	}
	return line
}

func howToAccept(m model.Meta) string {
	const noSuppression = " With `--require-approval`, `check` ignores a suppression of this finding that is added in the same pull request."
	if gate.Approvable(m.ID) {
		return "Run the `approve` command that the report prints, and commit the files that the command writes." + noSuppression
	}
	if gate.Enforces(m.ID) {
		return "Raise the setting `maxMachines` in `.rollout-pin.yaml`, and merge that edit in a separate pull request before your change." + noSuppression
	}

	const orInSettings = " You can also add an entry for the rule under `ignore` in `.rollout-pin.yaml`."
	switch groupOf(m.ID) {
	case "config":
		if strings.HasPrefix(m.ID, "config/suppression-") || m.ID == "config/baseline-stale" {
			return "You cannot suppress this finding, because it reports a problem with a suppression."
		}
	case "input", "output", "pool", "module":
		return "To suppress a finding, write the comment `# rollout-pin:ignore " + m.ID + " REASON` above the reported line." + orInSettings
	}
	return howToApprove(m) + "To suppress a finding, annotate the reported object with `" + suppress.IgnoreAnnotation + strings.Replace(m.ID, "/", ".", 1) + ": REASON`." + orInSettings
}

// howToApprove says what the errors of a rule assume, or returns "" if they are final.
func howToApprove(m model.Meta) string {
	advice := " If you know that it is mistaken, run `" + shell.Command("kubectl rollout-pin approve --base-ref REF --reason TEXT %s", m.ID) + "`. "
	switch m.Assumes {
	case model.AssumesState:
		return "An error of this rule assumes that the input and the base show the cluster's state." + advice + "A preflight still judges the live objects.\n\n"
	case model.AssumesTables:
		return "An error of this rule assumes that the plugin's schemas and tables are current." + advice + "A preflight honours that approval.\n\n"
	default:
		return ""
	}
}
