package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// The gate's rules see only that a pool is unknown. The renderer's remedy is added to their findings
// afterwards. It cannot go into the pool's reason, which is part of the fingerprints in baselines.

const notKnownRule = "rollout/not-known"

func withRemedies(findings []model.Finding, remedies map[model.Reference]string) []model.Finding {
	for i := range findings {
		f := &findings[i]
		if f.Rule != notKnownRule || f.Object == nil {
			continue
		}
		if remedy := remedies[f.Object.Reference()]; remedy != "" && f.Fix != nil {
			f.Fix = &model.Fix{Description: remedy + ", or " + f.Fix.Description}
		}
	}
	return findings
}

// withTemplateRemedies suggests --ignore where the gate refuses a clusterctl template. Its pools still
// count, because a script may fill in the variables and apply the result to a running cluster.
func withTemplateRemedies(findings []model.Finding, change *pipeline.Change) []model.Finding {
	templates := ClusterctlTemplates(change)
	if len(templates) == 0 {
		return findings
	}

	for i := range findings {
		f := &findings[i]
		file := change.WithoutRevision(f.File)
		if templates[file] && gate.Approvable(f.Rule) && f.Fix != nil {
			f.Fix = &model.Fix{Description: IgnoreTemplate(file) + ", or " + f.Fix.Description}
		}
	}
	return findings
}

// IgnoreTemplate is the remedy for a template of clusterctl.
func IgnoreTemplate(file string) string {
	return "if this clusterctl template only creates clusters, leave it out with --ignore " + file
}

// ClusterctlTemplates returns the files of both sides that are clusterctl templates.
func ClusterctlTemplates(change *pipeline.Change) map[string]bool {
	if !change.HasBase() {
		return nil // nothing exists yet, so the gate refuses none
	}

	files := map[string]bool{}
	for _, side := range [][]*target.Unit{change.Units.Head, change.Units.Base} {
		for _, u := range side {
			for _, file := range target.ClusterctlTemplates(u) {
				files[change.WithoutRevision(file)] = true
			}
		}
	}
	return files
}
