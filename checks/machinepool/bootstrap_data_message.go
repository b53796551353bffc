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
	// autodetectType is the content type with which cloud-init detects a part's format by its first
	// line.
	autodetectType = "text/plain"
)

// cloudInitResult says what cloud-init would do with the multipart MIME messages in which the module
// wraps the bootstrap data: whether it recognizes them, renders the Jinja template, and merges the
// parts. Several rules report from this one analysis.
func (in *Input) cloudInitResult() *cloudinit.Result {
	if in.cachedCloudInit == nil {
		result := in.cloudInitModule(in.scenarios().userDataScenarios()...).Analyze()
		in.cachedCloudInit = &result
	}
	return in.cachedCloudInit
}

// userDataScenarios returns the sample inputs for which a module is most likely to build different user
// data around the same bootstrap data.
func (set *scenarioSet) userDataScenarios() []*scenario {
	withLabels := scenariosWithTopic(set.all, someLabelsTopic)[0]
	autoscaled := scenariosWithTopic(set.all, autoscaledTopic)
	withLabelsAndAutoscaling := autoscaled[len(autoscaled)-1]
	return []*scenario{set.typicalPool, withLabels, withLabelsAndAutoscaling}
}

func (in *Input) cloudInitModule(scenarios ...*scenario) cloudinit.Module {
	runs := lists.Map(scenarios, func(s *scenario) *trial.Run { return s.Run })
	return cloudinit.Module{Files: in.files(), Sites: in.scenarios().userDataExpressions, Runs: runs}
}

// insertHeader adds a header above a Content-Type header, if that is on a line of its own.
func (in *Input) insertHeader(contentType hcl.Range, header string) []model.Edit {
	line := in.sourceLine(contentType)
	indentation, _, isHeader := strings.Cut(strings.ToLower(line), "content-type:")
	if !isHeader || strings.TrimSpace(indentation) != "" {
		return nil
	}
	start := hcl.Pos{Line: contentType.Start.Line, Column: 1}
	return []model.Edit{fix.Replace(hcl.Range{Filename: contentType.Filename, Start: start, End: start}, indentation+header)}
}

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
