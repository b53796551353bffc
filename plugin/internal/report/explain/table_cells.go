package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
)

func contextCell(l *Line) display.Cell { return display.Cell{Text: l.Context} }

func namespaceCell(l *Line) display.Cell { return display.Cell{Text: l.Namespace} }

func clusterCell(l *Line) display.Cell { return display.Cell{Text: l.Cluster} }

func versionCell(l *Line) display.Cell { return display.Cell{Text: l.Release} }

func ageCell(l *Line) display.Cell { return display.Cell{Text: cmp.Or(age(l.Since, l.now), "-")} }

func labelsCell(l *Line) display.Cell { return display.Cell{Text: labelsText(l.object)} }

// labelsText lists labels as kubectl does.
func labelsText(o *model.Object) string {
	var out []string
	for key, v := range o.Get("metadata", "labels").Fields() {
		out = append(out, key+"="+v.Text())
	}
	slices.Sort(out)
	return cmp.Or(strings.Join(out, ","), "<none>")
}

// shortKind returns the short name of a kind, as in md/NAME.
func shortKind(kind string) string {
	short := map[string]string{"NodePool": "np", "MachineDeployment": "md", "MachinePool": "mp", "KubeadmControlPlane": "kcp"}
	return cmp.Or(short[kind], strings.ToLower(kind))
}

// sourceText says where a manifest came from. That is its file, unless several folders define a pool of that
// name, in which case Context tells them apart.
func sourceText(l *Line) string {
	file := ""
	if l.object != nil {
		file = l.object.Origin.File
	}
	return cmp.Or(l.Context, file, "-")
}

func sizeText(l *Line) string {
	if l.object == nil {
		return display.CountOrUnknown(l.Desired)
	}
	return sizeOf(l.object).brief()
}

// readyText returns "AVAILABLE/DESIRED".
func readyText(l *Line) string {
	if l.Available == nil && l.Desired == nil {
		return "-"
	}
	return display.CountOrUnknown(l.Available) + "/" + display.CountOrUnknown(l.Desired)
}

// upToDateText returns "UP-TO-DATE/DESIRED".
func upToDateText(l *Line) string {
	switch {
	case l.UpToDate == nil && l.Desired == nil:
		return "-"
	case l.editPending:
		return unknownCell + "/" + display.CountOrUnknown(l.Desired)
	}
	return display.CountOrUnknown(l.UpToDate) + "/" + display.CountOrUnknown(l.Desired)
}

// upgradeText says whether the controller upgrade that --upgrade names would roll a pool.
func upgradeText(l *Line) string {
	switch advisory.AnswerFromFindings(l.findings) {
	case rollout.Yes:
		return "rolls"
	case rollout.Unknown:
		return "may-roll"
	}
	return "-"
}

func issuesCell(s display.Style, l *Line) display.Cell {
	errors, warnings, infos := model.CountBySeverity(l.findings)
	paint := s.Faint
	switch {
	case errors > 0:
		paint = s.Red
	case warnings > 0:
		paint = s.Yellow
	}
	return display.Cell{Text: issuesText(errors, warnings, infos), Paint: paint}
}

// issuesText counts the findings of the worst severity.
func issuesText(errors, warnings, infos int) string {
	switch {
	case errors > 0:
		return display.Count(errors, "error")
	case warnings > 0:
		return display.Count(warnings, "warning")
	case infos > 0:
		return display.Count(infos, "info")
	}
	return "-"
}

// worstRule returns the rule of worstFinding, without its prefix.
func worstRule(l *Line) string {
	if f := worstFinding(l); f != nil {
		return strings.TrimPrefix(strings.TrimPrefix(f.Rule, "nodepool/"), "rollout/")
	}
	return "-"
}

// worstIssue returns the worst error or warning that is not about the cause, or nil.
func worstIssue(l *Line) *model.Finding {
	for i, f := range l.findings {
		if f.Suppressed == nil && f.Severity != model.Info && !l.isAboutCause(f.Rule) {
			return &l.findings[i]
		}
	}
	return nil
}

func issueText(l *Line) string {
	if f := worstIssue(l); f != nil {
		return string(f.Severity) + " " + f.Rule
	}
	return ""
}

// worstFinding returns the finding that the columns ISSUES and WORST are about, or nil. Findings are sorted
// worst first.
func worstFinding(l *Line) *model.Finding {
	if i := slices.IndexFunc(l.findings, func(f model.Finding) bool { return f.Suppressed == nil }); i >= 0 {
		return &l.findings[i]
	}
	return nil
}
