package onboard

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const (
	gitlabJob      = ".gitlab/rollout-pin.yml"
	gitlabPipeline = ".gitlab-ci.yml"
	gitlabInclude  = "include:\n- local: " + gitlabJob + "\n"
)

// pipelineKind is the kind of pipeline that the job must join. "Pipelines must succeed"
// looks only at the merge request pipeline if there is one. So the job must not start one
// beside the user's branch pipeline, nor be missing from one that the user's jobs start.
type pipelineKind int

const (
	mergeRequestPipelines pipelineKind = iota
	branchPipelines
	// unknownPipelines means that a part of the configuration cannot be read.
	unknownPipelines
)

const (
	inMergeRequests = `  - if: $CI_PIPELINE_SOURCE == "merge_request_event"` + "\n"
	inBranches      = "  - if: $CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH\n"
)

// gitlabConfig is the user's pipeline configuration, with its local includes.
type gitlabConfig struct {
	// stages and workflow are those of the first file that has them.
	stages   []string
	workflow model.Value
	// jobs include hidden ones, which others may extend.
	jobs       []model.Value
	incomplete bool
	read       []string
}

func readGitLabConfig(repository fs.FS) *gitlabConfig {
	c := &gitlabConfig{read: []string{gitlabJob}}
	if _, err := fs.Stat(repository, gitlabPipeline); err == nil {
		c.add(repository, gitlabPipeline)
	}
	return c
}

func (c *gitlabConfig) add(repository fs.FS, name string) {
	if slices.Contains(c.read, name) {
		return
	}
	c.read = append(c.read, name)
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		c.incomplete = true
		return
	}
	docs, err := source.ParseDocuments(name, text, source.Limits{})
	if err != nil || len(docs) == 0 {
		c.incomplete = c.incomplete || err != nil
		return
	}
	root := docs[len(docs)-1].Value // a header with inputs may come first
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
	// A later include overrides an earlier one.
	for _, include := range slices.Backward(includes) {
		c.include(repository, include)
	}
}

func (c *gitlabConfig) include(repository fs.FS, include model.Value) {
	if include.IsMap() {
		include = include.Get("local")
	}
	pattern := strings.TrimPrefix(path.Clean("/"+include.Text()), "/")
	if pattern == gitlabJob {
		return
	}
	names, _ := doublestar.Glob(repository, pattern, doublestar.WithFilesOnly()) // a bad pattern matches nothing
	if len(names) == 0 {
		c.incomplete = true // it is in another project, or a template
	}
	for _, name := range names {
		c.add(repository, name)
	}
}

// stage is GitLab's default if the pipeline has it, and else its first. A job in .pre
// alone would start no pipeline.
func (c *gitlabConfig) stage() string {
	stages := lists.Filter(c.stages, func(s string) bool { return s != "" && s != ".pre" && s != ".post" })
	if len(stages) == 0 || slices.Contains(stages, "test") {
		return "test"
	}
	return stages[0]
}

func (c *gitlabConfig) pipelines() pipelineKind {
	switch {
	case c.workflow.IsList() && matchMergeRequests(c.workflow):
		return mergeRequestPipelines
	case c.workflow.IsList():
		return branchPipelines
	case slices.ContainsFunc(c.jobs, runsInMergeRequests):
		return mergeRequestPipelines
	case c.incomplete:
		return unknownPipelines
	case len(c.jobs) == 0:
		return mergeRequestPipelines
	}
	return branchPipelines
}

func runsInMergeRequests(job model.Value) bool {
	only := slices.Concat(job.Get("only").Items(), job.Get("only", "refs").Items())
	if slices.Contains(lists.Map(only, model.Value.Text), "merge_requests") {
		return true
	}
	return matchMergeRequests(job.Get("rules"))
}

// matchMergeRequests finds the first rule that applies to a merge request pipeline.
func matchMergeRequests(rules model.Value) bool {
	for _, rule := range rules.Items() {
		condition, never := rule.Get("if").Text(), rule.Get("when").Text() == "never"
		names := strings.Contains(condition, "merge_request_event") || strings.Contains(condition, "CI_MERGE_REQUEST_")
		switch {
		case rule.IsList(): // a !reference, or a list from an anchor
			if matchMergeRequests(rule) {
				return true
			}
		case !rule.IsMap(), excludesMergeRequests.MatchString(condition):
		case never && names && !strings.Contains(condition, "&&") && !strings.Contains(condition, "CI_MERGE_REQUEST_"):
			return false
		case !never && (names || condition == ""):
			return true
		}
	}
	return false
}

var excludesMergeRequests = regexp.MustCompile(`!=\s*["']merge_request_event`)

func (s Setup) gitlabFiles(config *gitlabConfig) ([]File, error) {
	text, err := ci.Files.ReadFile("gitlab.yml")
	if err != nil {
		return nil, fmt.Errorf("job template: %w", err)
	}
	_, template, _ := strings.Cut(string(text), "\n.rollout-pin:\n")
	rules := map[pipelineKind]string{
		mergeRequestPipelines: inMergeRequests, branchPipelines: inBranches, unknownPipelines: inMergeRequests + inBranches,
	}[config.pipelines()]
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
    ROLLOUT_PIN_ARGS: ` + s.gateFlags() + ` --fetch

.rollout-pin:
` + template
	return []File{{Path: gitlabJob, text: job}, {Path: gitlabPipeline, text: gitlabInclude}}, nil
}

// note says where the job runs.
func (c *gitlabConfig) note() string {
	where := "The job runs in the stage " + c.stage() + " of "
	switch c.pipelines() {
	case branchPipelines:
		return where + "branch pipelines, like your other jobs, and compares with the default branch."
	case unknownPipelines:
		return where + "both merge request and branch pipelines, because a part of your configuration cannot be read. Check the stage, and keep only " +
			"the rule for the kind that your jobs use: a merge request pipeline hides the branch pipeline from \"Pipelines must succeed\"."
	}
	return where + "merge request pipelines."
}
