package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapMIMEVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-mime-version", Severity: model.Warning,
			Title: "A multipart message does not start with a MIME-Version header",
			Why: "cloud-init reads user data as a multipart message only if its first 4096 bytes have a MIME-Version header, and no " +
				"blank line or indentation comes before its headers. Otherwise it ignores all of it, and the node never joins.",
			Fix:    "Start the message with `MIME-Version: 1.0`, or let the cloudinit_config data source build it.",
			Source: "cloud-init, User-data formats",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(versionHeader, "")},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.cloudInitResult()
			for _, at := range result.WithoutVersion {
				f := newFinding(at, "MIME-Version", "this multipart message has no MIME-Version header, so cloud-init ignores all of it")
				out.Report(withFix(f, "start the message with this header: "+strings.TrimSpace(versionHeader), in.insertHeader(at, versionHeader)))
			}
			for _, at := range result.Displaced {
				f := newFinding(at, "Content-Type", "the headers of this multipart message are indented or follow a blank line, so cloud-init ignores all of it")
				out.Report(withAdvice(f, "start the text with its headers, and write an indented heredoc with <<-"))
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
