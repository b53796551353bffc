package verdict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Decide marks the Clusters whose change the findings refuse. It returns the rollouts joined with
// the Clusters' upgrade plans, so that a pool has one verdict.
func Decide(clusters []upgrade.Judged, rollouts []rollout.Rollout, findings []model.Finding) []rollout.Rollout {
	errorsOf := map[model.ObjectRef][]model.Finding{}
	for _, f := range findings {
		if f.Object != nil && f.Severity == model.Error {
			errorsOf[*f.Object] = append(errorsOf[*f.Object], f)
		}
	}

	files := map[model.ObjectRef][]string{}
	for _, c := range clusters {
		if ref := *c.New.Ref(); len(errorsOf[ref]) > 0 {
			files[ref] = append(files[ref], c.New.Origin.File)
		}
	}

	for i := range clusters {
		c := &clusters[i]
		ref := *c.New.Ref()
		c.Judge(lists.Filter(errorsOf[ref], func(f model.Finding) bool { return !isAboutOtherCluster(f, c, files[ref]) }))
	}
	return upgrade.Join(clusters, rollouts)
}

// isAboutOtherCluster reports whether an error is about another Cluster of the same name, in another
// folder or management cluster. The files are those of all Clusters of that name.
func isAboutOtherCluster(f model.Finding, c *upgrade.Judged, files []string) bool {
	if f.Folder != "" {
		return f.Folder != c.Folder
	}
	return f.File != c.New.Origin.File && slices.Contains(files, f.File)
}
