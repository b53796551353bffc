package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	versionHeader = "MIME-Version: 1.0\n"
	// detectedType lets cloud-init choose by the first line of a part.
	detectedType = "text/plain"
)

// userData is the analysis of the module's multipart messages, made at first use.
func (in *Input) userData() *cloudinit.Result {
	if in.messages == nil {
		result := cloudinit.Analyze(in.Module)
		in.messages = &result
	}
	return in.messages
}

func poolBootstrapMIMEVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-mime-version", Severity: model.Warning,
			Title: "A multipart message does not start with a MIME-Version header",
			Why: "cloud-init reads user data as a multipart message only if its first 4096 bytes have a MIME-Version header, and no " +
				"blank line or indentation comes before its headers. Otherwise it ignores all of it, and the node never joins.",
			Fix:    "Start the message with `MIME-Version: 1.0`, or let the cloudinit_config data source build it.",
			Source: "cloud-init, User-data formats",
			Fails:  model.Example{Args: lint, Files: awsPool(versionHeader, "")},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.userData()
			for _, at := range result.WithoutVersion {
				f := found(at, "MIME-Version", "this multipart message has no MIME-Version header, so cloud-init ignores all of it")
				out.Report(cure(f, "start the message with this header: "+strings.TrimSpace(versionHeader), in.insertHeader(at, versionHeader)))
			}
			for _, at := range result.Displaced {
				f := found(at, "Content-Type", "the headers of this multipart message are indented or follow a blank line, so cloud-init ignores all of it")
				out.Report(cure(f, "start the text with its headers, and write an indented heredoc with <<-", nil))
			}
			if result.VersionUnknown {
				out.Skip(model.NotEvaluated{
					ID: "unknown-value", Because: "the headers of the user data are unknown, so a multipart message may lack MIME-Version",
					How: "start the message with " + strings.TrimSpace(versionHeader) + ", and pass it to the resource as it is",
				})
			}
		},
	}
}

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
			Fails:  model.Example{Args: lint, Files: awsPool(detectedType, cloudinit.CloudConfigType)},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.userData()
			for _, u := range result.Unrendered {
				out.Report(in.unrendered(u))
			}
			if result.TypeUnknown {
				out.Skip(model.NotEvaluated{
					ID: "unknown-value", Because: "the content type of the part with the payload is unknown, so its template may not be rendered",
					How: "pass var.bootstrap_data in a part of the type " + detectedType,
				})
			}
		},
	}
}

func (in *Input) unrendered(u cloudinit.Unrendered) model.Finding {
	const harm = "so cloud-init does not render its template, and a node whose name comes from it never joins"
	switch u.Cause {
	case cloudinit.CloudConfigBefore:
		return cure(found(u.At, "Content-Type", "#cloud-config stands before the payload, %s", harm), "remove this line", nil)
	case cloudinit.SpaceBefore:
		return cure(found(u.At, "Content-Type", "white space stands before the payload in this part, %s", harm), "start the content with the payload", nil)
	case cloudinit.WrongType:
	}
	f := found(u.At, "Content-Type", "the payload is declared as %s, %s", u.Type, harm)
	return cure(f, "declare the payload as "+detectedType, in.retype(u))
}

// retype changes a content type only where it is written in the payload's own part.
func (in *Input) retype(u cloudinit.Unrendered) []model.Edit {
	place := u.Part.Header()
	if block := u.Part.Block(); block != nil {
		place = block.Range()
	}
	inPart := u.At.Filename == place.Filename && place.Start.Line <= u.At.Start.Line && u.At.Start.Line <= place.End.Line
	line := in.sourceLine(u.At)
	if u.Shared || !inPart || strings.Count(line, u.Type) != 1 {
		return nil
	}
	before, _, _ := strings.Cut(line, u.Type)
	start := hcl.Pos{Line: u.At.Start.Line, Column: len([]rune(before)) + 1}
	end := hcl.Pos{Line: start.Line, Column: start.Column + len(u.Type)}
	return []model.Edit{fix.Replace(hcl.Range{Filename: u.At.Filename, Start: start, End: end}, detectedType)}
}

// insertHeader writes a header above a Content-Type header that has a line of the file to itself.
func (in *Input) insertHeader(contentType hcl.Range, header string) []model.Edit {
	line := in.sourceLine(contentType)
	indentation, _, isHeader := strings.Cut(strings.ToLower(line), "content-type:")
	if !isHeader || strings.TrimSpace(indentation) != "" {
		return nil
	}
	start := hcl.Pos{Line: contentType.Start.Line, Column: 1}
	return []model.Edit{fix.Replace(hcl.Range{Filename: contentType.Filename, Start: start, End: start}, indentation+header)}
}

// sourceLine is the line of a module file or template in which a range starts.
func (in *Input) sourceLine(at hcl.Range) string {
	for name, source := range in.Module.Tree.Files {
		if in.Module.Tree.DisplayPath(name) != at.Filename {
			continue
		}
		if lines := strings.Split(string(source), "\n"); at.Start.Line <= len(lines) {
			return lines[at.Start.Line-1]
		}
	}
	return ""
}
