package doctor

import (
	"bufio"
	"bytes"
	"path"

	batchv1 "k8s.io/api/batch/v1"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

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
