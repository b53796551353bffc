package approve

import (
	"context"
	"os"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// write applies the edits that store the records.
//
// The digest of an ApplicationSet with `path: "{{name}}"` covers every folder that the path can match. So if its
// approval creates the folder rollout-approvals, the digest changes, and has to be taken again.
func (o *approveOptions) write(ctx context.Context, store *approvalStore, edits []fileEdit, records []approvalRecord) error {
	setsInNewFolder := lists.Filter(records, func(r approvalRecord) bool {
		if !strings.HasPrefix(r.Subject, manifest.ApplicationSet.Kind+"/") {
			return false
		}
		files, _ := os.ReadDir(store.dirFor(r)) // For git, an empty folder is a missing one.
		return len(files) == 0
	})
	if err := applyFileEdits(edits); err != nil || len(setsInNewFolder) == 0 || o.flags.Base.Ref == "" {
		return err
	}

	run, err := o.runGate(ctx)
	if err != nil {
		return err
	}
	allNeeded := run.releases.addNeededInCI(lists.FlatMap(run.managementClusters, neededApprovals))
	for _, r := range setsInNewFolder {
		ofSet := lists.Filter(allNeeded, func(n neededApproval) bool { return isEntryOf(n.Subject, r.Entry) })
		digests := lists.Map(ofSet, func(n neededApproval) string { return n.Entry().Digest })
		if len(digests) == 0 || slices.Contains(digests, r.Digest) {
			continue
		}
		r.Digest = digests[0]
		if err := store.put(r); err != nil {
			return err
		}
	}
	if edits, err = store.edits(); err != nil {
		return err
	}
	return applyFileEdits(edits)
}
