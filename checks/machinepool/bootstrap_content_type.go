package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapContentType() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-content-type", Severity: model.Warning,
			Title: "The payload is passed so that its template is not rendered",
			Why: "The payload of kubeadm is a Jinja template, and cloud-init does not render a part that is declared as " +
				"text/cloud-config, or that has anything before the payload. A node name such as " +
				"`{{ ds.meta_data.local_hostname }}` stays as it is, and the node never joins.",
			Fix:    "Declare the payload as text/plain. cloud-init then goes by its first line, whether it is a template or not.",
			Source: "cloud-init, User-data formats",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(autodetectType, cloudinit.CloudConfigType)},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.cloudInitResult()
			for _, u := range result.Unrendered {
				out.Report(in.unrenderedFinding(u))
			}
			if result.TypeUnknown {
				out.Skip(model.NotEvaluated{
					ID: "unknown-value", Because: "the content type of the part with the payload is unknown, so its template may not be rendered",
					How: "pass var.bootstrap_data in a part of the type " + autodetectType,
				})
			}
		},
	}
}

func (in *Input) unrenderedFinding(u cloudinit.Unrendered) model.Finding {
	const harm = "so cloud-init does not render its template, and a node whose name comes from it never joins"
	switch u.Cause {
	case cloudinit.CloudConfigBefore:
		return withAdvice(newFinding(u.At, "Content-Type", "#cloud-config stands before the payload, %s", harm), "remove this line")
	case cloudinit.SpaceBefore:
		return withAdvice(newFinding(u.At, "Content-Type", "white space stands before the payload in this part, %s", harm), "start the content with the payload")
	case cloudinit.WrongType: // handled below
	}
	f := newFinding(u.At, "Content-Type", "the payload is declared as %s, %s", u.Type, harm)
	return withFix(f, "declare the payload as "+autodetectType, in.contentTypeEdits(u))
}

// contentTypeEdits changes the content type, but only if it is written once, in the payload's own part.
func (in *Input) contentTypeEdits(u cloudinit.Unrendered) []model.Edit {
	place := u.Part.Header()
	if block := u.Part.Block(); block != nil {
		place = block.Range()
	}
	inPart := u.At.Filename == place.Filename && place.Start.Line <= u.At.Start.Line && u.At.Start.Line <= place.End.Line
	line := in.sourceLine(u.At)
	if u.TypeIsShared || !inPart || strings.Count(line, u.Type) != 1 {
		return nil
	}
	before, _, _ := strings.Cut(line, u.Type)
	start := hcl.Pos{Line: u.At.Start.Line, Column: len([]rune(before)) + 1}
	end := hcl.Pos{Line: start.Line, Column: start.Column + len(u.Type)}
	return []model.Edit{fix.Replace(hcl.Range{Filename: u.At.Filename, Start: start, End: end}, autodetectType)}
}
