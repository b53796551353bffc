package checkrun

import (
	"context"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/doctor"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// findPreflights returns the Jobs that can block a sync, from the whole repository. They usually lie outside the
// folder that is checked.
func (req *Request) findPreflights(ctx context.Context, change *pipeline.Change) []evaluate.Preflight {
	files := change.HeadManifestsWith(install.JobLabel)
	if !change.ComparesRevisions() && req.runsFromCommandLine() { // A KRM function has only its items.
		files = workTreeManifestsWith(ctx, req.Policy.Repository(), install.JobLabel)
	}

	jobs := preflightsIn(files)
	if len(jobs) > 0 && change.ComparesRevisions() {
		wasChecked := lists.Set(lists.Map(preflightsIn(change.BaseManifestsWith(install.JobLabel)), func(job evaluate.Preflight) model.Reference { return job.Checks }))
		for i := range jobs {
			jobs[i].IsNew = !wasChecked[jobs[i].Checks]
		}
	}
	return jobs
}

func preflightsIn(files []render.File) []evaluate.Preflight {
	var found []evaluate.Preflight
	for _, file := range files {
		for _, job := range doctor.BlockingJobsIn(file.Text) {
			found = append(found, evaluate.Preflight{File: file.Name, Checks: job.Target, IsShared: job.IsShared, Runner: job.Runner})
		}
	}
	return found
}

func workTreeManifestsWith(ctx context.Context, repository, text string) []render.File {
	// git fails if nothing matches, or outside a repository. Either way, there is no such file.
	names, _ := git.Run(ctx, repository, "grep", "-lzF", "--untracked", "-e", text, "--", "*.yaml", "*.yml")
	return lists.FilterMap(strings.Split(names, "\x00"), func(name string) (render.File, bool) {
		file := workdir.RelativePath(filepath.Join(repository, name))
		content, err := workdir.ReadText(file)
		return render.File{Name: filepath.ToSlash(file), Text: content}, name != "" && err == nil
	})
}
