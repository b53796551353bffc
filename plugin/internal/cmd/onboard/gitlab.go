package onboard

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const (
	gitlabJob      = ".gitlab/rollout-pin.yml"
	gitlabPipeline = ".gitlab-ci.yml"
	gitlabInclude  = "include:\n- local: " + gitlabJob + "\n"
)

// pipelineKind is the kind of pipeline that the job must join: the kind that the user's jobs run in. If
// a merge request pipeline exists, "Pipelines must succeed" ignores the branch pipeline.
type pipelineKind int

const (
	mergeRequestPipelines pipelineKind = iota
	branchPipelines
	// workflowPipelines means that workflow rules decide which kinds start, so the job can join both.
	workflowPipelines
	// unknownPipelines means that a part of the configuration cannot be read or evaluated.
	unknownPipelines
)

const (
	inMergeRequests = `  - if: $CI_PIPELINE_SOURCE == "merge_request_event"` + "\n"
	inBranches      = "  - if: $CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH\n"
)

// gitlabConfig is the user's pipeline configuration, with its local includes.
type gitlabConfig struct {
	// stages and workflow (its rules) come from the first file that sets them.
	stages   []string
	workflow model.Value
	// jobs include hidden ones, which others may extend.
	jobs       []model.Value
	incomplete bool // An included file could not be read.
	visited    []string
}

func readGitLabConfig(repository fs.FS) *gitlabConfig {
	c := &gitlabConfig{visited: []string{gitlabJob}} // Our own job says nothing about the user's.
	if _, err := fs.Stat(repository, gitlabPipeline); err == nil {
		c.addFile(repository, gitlabPipeline)
	}
	return c
}

func (c *gitlabConfig) addFile(repository fs.FS, name string) {
	if slices.Contains(c.visited, name) {
		return
	}
	c.visited = append(c.visited, name)
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		c.incomplete = true
		return
	}
	docs, err := source.ParseDocuments(name, text)
	if err != nil || len(docs) == 0 {
		c.incomplete = c.incomplete || err != nil
		return
	}
	root := docs[len(docs)-1].Value // A header with inputs may come first.
	if c.stages == nil && root.Get("stages").IsList() {
		c.stages = lists.Map(root.Get("stages").Items(), model.Value.Text)
	}
	if !c.workflow.Exists() {
		c.workflow = root.Get("workflow", "rules")
	}
	for key, job := range root.Fields() {
		if job.IsMap() && !slices.Contains([]string{"default", "include", "variables", "workflow"}, key) {
			c.jobs = append(c.jobs, job)
		}
	}
	includes := root.Get("include").Items()
	if include := root.Get("include"); include.Present() && !include.IsList() {
		includes = []model.Value{include}
	}
	// A later include overrides an earlier one. Here the first value is kept, so go backwards.
	for _, include := range slices.Backward(includes) {
		c.addInclude(repository, include)
	}
}

func (c *gitlabConfig) addInclude(repository fs.FS, include model.Value) {
	if include.IsMap() {
		include = include.Get("local")
	}
	pattern := strings.TrimPrefix(path.Clean("/"+include.Text()), "/")
	if pattern == gitlabJob {
		return
	}
	names, _ := doublestar.Glob(repository, pattern, doublestar.WithFilesOnly()) // A bad pattern matches nothing.
	if len(names) == 0 {
		c.incomplete = true // The include is a template, or in another project.
	}
	for _, name := range names {
		c.addFile(repository, name)
	}
}

// stage returns "test" if the pipeline has it, or else its first stage. .pre starts no pipeline.
func (c *gitlabConfig) stage() string {
	stages := lists.Filter(c.stages, func(s string) bool { return s != "" && s != ".pre" && s != ".post" })
	if len(stages) == 0 || slices.Contains(stages, "test") {
		return "test"
	}
	return stages[0]
}

func (c *gitlabConfig) pipelineKind() pipelineKind {
	jobs := lists.Map(c.jobs, runsInMergeRequests)
	switch {
	case c.workflow.IsList():
		return workflowPipelines
	case slices.Contains(jobs, yes):
		return mergeRequestPipelines
	case c.incomplete, slices.Contains(jobs, maybe):
		return unknownPipelines
	case len(c.jobs) == 0: // This is a new pipeline.
		return mergeRequestPipelines
	}
	return branchPipelines
}

func (s Setup) gitlabFiles(config *gitlabConfig) ([]File, error) {
	text, err := ci.Files.ReadFile("gitlab.yml")
	if err != nil {
		return nil, fmt.Errorf("job template: %w", err)
	}
	// Copy the hidden job .rollout-pin from the shipped file, for the generated job to extend.
	_, template, _ := strings.Cut(embedded.Text(string(text)), "\n.rollout-pin:\n")
	rules := map[pipelineKind]string{
		mergeRequestPipelines: inMergeRequests, branchPipelines: inBranches,
		workflowPipelines: inMergeRequests + inBranches, unknownPipelines: inMergeRequests + inBranches,
	}[config.pipelineKind()]
	job := `# Fails a merge request that replaces or deletes machines without an approval.
# The limits are in .rollout-pin.yaml.
rollout-pin:
  extends: .rollout-pin
  stage: ` + strconv.Quote(config.stage()) + `
  needs: []
  # The job belongs in the kind of pipeline that your other jobs run in.
  rules:
` + rules + `  variables:
    ROLLOUT_PIN_REPOSITORY: ` + strconv.Quote(s.Plugin.Repository) + `
    ROLLOUT_PIN_VERSION: ` + strconv.Quote(s.Plugin.Version) + `
    ROLLOUT_PIN_MANIFESTS: ` + strconv.Quote(strings.ReplaceAll(s.Manifests, "$", "$$")) + `
    ROLLOUT_PIN_ARGS: ` + s.jobFlags() + ` --fetch

.rollout-pin:
` + template
	return []File{{Path: gitlabJob, text: job}, {Path: gitlabPipeline, text: gitlabInclude}}, nil
}

func (c *gitlabConfig) placementNote() string {
	where := "The job runs in the stage " + c.stage() + " of "
	switch c.pipelineKind() {
	case branchPipelines:
		return where + "branch pipelines, like your other jobs, and compares with the default branch."
	case workflowPipelines:
		return where + "both merge request and branch pipelines, whichever your workflow rules start. " + bothKindsWarning
	case unknownPipelines:
		return where + "both merge request and branch pipelines, because a part of your configuration cannot be read or evaluated. Check the stage. " + bothKindsWarning
	}
	return where + "merge request pipelines."
}

const bothKindsWarning = `If both kinds run, "Pipelines must succeed" ignores the branch pipeline, so run your other required jobs in merge request pipelines too.`
