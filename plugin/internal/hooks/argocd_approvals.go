package hooks

import (
	"encoding/json"
	"path"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A shared hook is a preflight hook that several Applications use. It is a Helm chart, which also
// delivers the approvals of each Application from a folder with that Application's name.
const (
	// SharedHookRelease is the Helm release name in the Application source that adds a shared hook.
	SharedHookRelease = "rollout-pin"
	// SharedApprovalsDir is the folder in the chart that has a subfolder for each Application.
	SharedApprovalsDir = "approvals"
	// SharedApprovalsTemplate is the template that delivers them. An installed chart may lack it.
	SharedApprovalsTemplate = "templates/approvals.yaml"
	// ApprovalsDirAnnotation is on the Job of a chart with that template. Its value is the folder that
	// the chart delivers, relative to the chart.
	ApprovalsDirAnnotation = "rollout-pin.dev/approvals-dir"
)

// approvalsDir returns the folder in git where the user should commit an approval, or "" if there is none.
//
// An approval is a manifest that permits a rollout. The preflight Job sees only what Argo CD renders, so
// the folder must be one that the Application renders. With a shared hook in rollout-pin/fleet/hook,
// that is rollout-pin/fleet/hook/approvals/prod for the Application prod.
func (a *application) approvalsDir(manifests []string) string {
	inChart := path.Join(SharedApprovalsDir, a.Metadata.Name)
	for _, source := range a.Spec.Sources {
		if source.isSharedHook() && hasJobThatDelivers(manifests, inChart) {
			return path.Join(source.path(), inChart)
		}
	}
	return a.manifestsDir()
}

// hasJobThatDelivers reports whether a rendered Job says that its chart delivers the approvals in dir.
func hasJobThatDelivers(manifests []string, dir string) bool {
	for _, text := range manifests {
		var object metav1.PartialObjectMetadata
		if err := json.Unmarshal([]byte(text), &object); err != nil {
			continue
		}
		if object.Kind == "Job" && object.Annotations[ApprovalsDirAnnotation] == dir {
			return true
		}
	}
	return false
}

// manifestsDir returns a folder that the Application takes manifests from. It prefers a plain folder to
// a chart's templates, because several Applications may share a chart.
func (a *application) manifestsDir() string {
	sourceTypes := a.Status.SourceTypes
	if len(a.Spec.Sources) == 0 {
		sourceTypes = []string{a.Status.SourceType}
	}

	chartTemplates := ""
	for i, source := range a.Spec.withoutRevisions() {
		switch {
		case source.path() == "", source.isSharedHook(): // This source has no folder for approvals.
		case i < len(sourceTypes) && sourceTypes[i] == "Helm":
			chartTemplates = source.path() + "/templates"
		default:
			return source.path()
		}
	}
	return chartTemplates
}

// hasSeveralRepositories reports whether a clone of one repository lacks some of the Application's
// sources, such as a chart from a Helm repository.
func (a *application) hasSeveralRepositories() bool {
	for _, source := range a.Spec.Sources {
		if source.repository() != a.Spec.Sources[0].repository() {
			return true
		}
	}
	return false
}
