package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	versionHeader = "MIME-Version: 1.0\n"
	// detectedType lets cloud-init choose by the first line of a part.
	detectedType = "text/plain"
)

// userData is the analysis of the module's multipart messages, made at first use.
func (in *Input) userData() *cloudinit.Result {
	if in.messages == nil {
		result := in.cloudInit(in.trials().withCloudConfig()...).Analyze()
		in.messages = &result
	}
	return in.messages
}

// withCloudConfig are the situations with the usual payload whose user data may differ most.
func (t *trials) withCloudConfig() []*situation {
	scaled := about(t.all, autoscaled)
	return []*situation{t.usual, about(t.all, someLabels)[0], scaled[len(scaled)-1]}
}

func (in *Input) cloudInit(situations ...*situation) cloudinit.Module {
	runs := lists.Map(situations, func(s *situation) *trial.Run { return s.Run })
	return cloudinit.Module{Files: in.files(), Sites: in.trials().sites, Runs: runs}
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
