package approve

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// A preflight Job checks an Argo CD Application before each sync. The Applications of an ApplicationSet
// get that Job from one shared Helm chart, which each of them lists in spec.sources:
//
//	CHART/
//	  templates/
//	  approvals/
//	    APPLICATION-1/approval-*.yaml
//	    APPLICATION-2/approval-*.yaml
//
// The chart gives each Application only the approvals in its own "application folder", so `approve`
// must write each approval into the right one.

// isApplicationDir reports whether dir is an application folder. It need not exist yet.
func isApplicationDir(dir string) bool {
	absolute, err := realpath.Canonical(dir)
	if err != nil {
		return false
	}
	approvals := filepath.Dir(absolute)
	chart := filepath.Dir(approvals)
	return filepath.Base(approvals) == hooks.SharedApprovalsDir && workdir.IsRegularFile(filepath.Join(chart, hooks.SharedApprovalsTemplate))
}

// areDirsOfDifferentApplications reports whether a and b are application folders, and not the same one.
func areDirsOfDifferentApplications(a, b string) bool {
	return a != b && isApplicationDir(a) && isApplicationDir(b)
}

// applicationDirs returns the application folders in the repository, by the "Kind/namespace/name" of
// their Applications. It leaves out the folders from which the setting approvalsDir accepts no approval.
func applicationDirs(run *gateRun, change *pipeline.Change) map[string]string {
	dirs := map[string]string{}
	if change.Units == nil {
		return dirs
	}

	repository := run.Policy.Repository()
	for _, app := range change.Units.Head {
		if app.Kind != manifest.Application.Kind || app.Definition == nil {
			continue
		}
		for _, source := range app.Definition.Get("spec", "sources").Items() {
			if source.Get("helm", "releaseName").Text() != hooks.SharedHookRelease {
				continue
			}
			inRepository := filepath.Join(source.Get("path").Text(), hooks.SharedApprovalsDir, app.Name)
			dir := workdir.RelativePath(filepath.Join(repository, inRepository))
			if filepath.IsLocal(inRepository) && isApplicationDir(dir) && acceptsApprovalsIn(run.Policy, dir) {
				dirs[app.Key()] = dir
			}
		}
	}
	return dirs
}

// deliveredDir returns the folder from which an approval file reaches an Application, which is given as
// "Kind/namespace/name". It returns "" if there is no application folder for it.
//
// If the Application alone already delivers that file from another of its sources, the file stays there:
// that folder may have reviewers, and a source fails if its folder is gone.
func deliveredDir(run *gateRun, desired *model.Snapshot, application, fileName string) string {
	applicationDir := run.applicationDirs[application]
	if applicationDir == "" {
		return ""
	}

	readersByDir := map[string][]string{}
	for _, object := range desired.Every(approval.Kind) {
		if approval.IsManifest(object) && filepath.Base(object.Origin.File) == fileName {
			dir := workdir.RelativePath(filepath.Dir(object.Origin.File))
			readersByDir[dir] = append(readersByDir[dir], object.Origin.Unit)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(readersByDir)) {
		isOwnDir := slices.Equal(lists.Distinct(readersByDir[dir]), []string{application})
		if isOwnDir && acceptsApprovalsIn(run.Policy, dir) && workdir.IsRegularFile(filepath.Join(dir, fileName)) {
			return dir
		}
	}
	return applicationDir
}

// whyNotInDir says why the approval is of no use in dir, if that is an application
// folder. It returns "" if the approval may go there.
func whyNotInDir(needed neededApproval, dir string) string {
	if dir == "" || !isApplicationDir(dir) {
		return ""
	}
	if !needed.isPool() {
		return "it could not be rendered, and the preflight Job accepts only approvals of individual pools. For the preflight, run the approve command from the Job's log; for the gate in CI, run approve without --dir"
	}

	absolute, _ := realpath.Canonical(dir) // isApplicationDir has resolved it.
	problem := ""
	for _, key := range needed.deliveredBy {
		if !strings.HasPrefix(key, manifest.Application.Kind+"/") {
			continue
		}
		application := filepath.Base(key)
		if application == filepath.Base(absolute) {
			return ""
		}
		problem = "it belongs to Application " + application + ", which does not read the folder that --dir names"
	}
	return problem
}
