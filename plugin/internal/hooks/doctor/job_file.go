package doctor

import (
	"bufio"
	"bytes"
	"cmp"
	"path"
	"strconv"

	batchv1 "k8s.io/api/batch/v1"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// LeadingJobs returns the Jobs in a YAML text, up to the first document that does not decode as a Job.
func LeadingJobs(text []byte) []batchv1.Job {
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(text)))
	var jobs []batchv1.Job
	for {
		var job batchv1.Job
		document, err := documents.Read()
		if err != nil || yaml.Unmarshal(document, &job) != nil {
			return jobs
		}
		jobs = append(jobs, job)
	}
}

// BlockingJob is a preflight Job that fails if the gate does.
type BlockingJob struct {
	// Target is the Kustomization or Application that the Job checks. A shared Job has a placeholder for its name.
	Target   model.Reference
	IsShared bool
	// Runner names the Flux Kustomization that applies the Job. It is empty for Argo CD.
	Runner string
}

// BlockingJobsIn returns the preflight Jobs in a file, except those that only report.
func BlockingJobsIn(text []byte) []BlockingJob {
	var found []BlockingJob
	for _, job := range LeadingJobs(text) {
		p, isPreflight := asPreflight(job)
		if onlyReports, _ := strconv.ParseBool(p.pod.Flag("--report-only")); !isPreflight || onlyReports {
			continue
		}
		blocking := BlockingJob{Target: p.Target, IsShared: install.IsShared(job)}
		if p.pod.Flag("--kustomization") != "" {
			blocking.Runner = cmp.Or(p.pod.Flag("--preflight"), hooks.RunnerName(p.Target.Name))
		}
		found = append(found, blocking)
	}
	return found
}

// SingleApplicationOf returns the name of the Application that the preflight Job in a file checks. It returns ""
// for any other file, including the Job of a shared hook.
func SingleApplicationOf(text []byte) string {
	for _, job := range LeadingJobs(text) {
		application := inspect.PodOf(job.Namespace, job.Spec.Template).Flag("--application")
		if application != "" && IsPreflight(job) && !install.IsShared(job) {
			return path.Base(application)
		}
	}
	return ""
}
