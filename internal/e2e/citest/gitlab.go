package citest

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

type gitlabJob struct {
	Variables    values
	Script       []string
	BeforeScript []string `json:"before_script"`
}

// GitLab runs the job rollout-pin of a file, or only its template, and returns the log.
// The variables are those of GitLab and of the project, which win over the job's.
func (r Runner) GitLab(t *testing.T, file string, variables map[string]string) (string, error) {
	t.Helper()
	jobs := readYAML[map[string]gitlabJob](t, file)
	all := values{"CI_PROJECT_DIR": r.Dir, "CI_DEFAULT_BRANCH": "main"}
	maps.Copy(all, jobs[".rollout-pin"].Variables)
	maps.Copy(all, jobs["rollout-pin"].Variables)
	maps.Copy(all, variables)
	var env []string
	for name, value := range all {
		env = append(env, name+"="+os.Expand(value, func(name string) string { return all[name] }))
	}
	return r.bash(strings.Join(slices.Concat(jobs["rollout-pin"].BeforeScript, jobs[".rollout-pin"].Script), "\n"), env)
}
