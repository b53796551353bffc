package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapMIMEVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-mime-version", Severity: model.Warning,
			Title: "The multipart user data does not start with a MIME-Version header",
			Why: "cloud-init reads user data as a multipart MIME message only if the first 4096 bytes contain a MIME-Version header, and no blank " +
				"line or indentation comes before the headers. Otherwise cloud-init ignores the whole message, including the bootstrap data in " +
				"it, and the node never joins the cluster.",
			Fix: "Make `MIME-Version: 1.0` the first line of the message, without indentation. Alternatively, build the message with the " +
				"cloudinit_config data source.",
			Source: "cloud-init, User-data formats",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(versionHeader, "")},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.cloudInitResult()
			for _, at := range result.WithoutVersion {
				f := newFinding(at, "MIME-Version", "this multipart message has no MIME-Version header, "+
					"so cloud-init ignores the whole message and the node never joins the cluster")
				out.Report(withFix(f, "start the message with this header: "+strings.TrimSpace(versionHeader), in.insertHeader(at, versionHeader)))
			}
			for _, at := range result.Displaced {
				f := newFinding(at, "Content-Type", "the headers of this multipart message are indented or follow a blank line, "+
					"so cloud-init ignores the whole message and the node never joins the cluster")
				out.Report(withAdvice(f, "remove the blank lines and indentation before the headers; if the message is an indented heredoc, open the heredoc with <<-"))
			}
			if result.VersionUnknown {
				out.Skip(model.NotEvaluated{
					ID: "unknown-value", Because: "the first lines of the user data are unknown, so lint cannot tell whether a multipart message has the " +
						"MIME-Version header that cloud-init needs",
					How: "start the message with " + strings.TrimSpace(versionHeader) + ", and pass the message to the resource unchanged",
				})
			}
		},
	}
}
