package approve

import (
	"fmt"
	"os"
	"path/filepath"

	"sigs.k8s.io/kustomize/api/konfig"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// kustomizationEdits returns the edits that list new approval files in their kustomizations, and unlist
// removed ones. A kustomization delivers only the files that it lists.
func kustomizationEdits(edits []fileEdit) ([]fileEdit, error) {
	var out []fileEdit
	for _, group := range lists.GroupBy(edits, kustomizationFor) {
		name := kustomizationFor(group[0])
		if name == "" {
			continue
		}

		data, err := os.ReadFile(name)
		if err == nil {
			data, err = updateResources(string(data), filepath.Dir(name), group)
		}
		if err != nil {
			return nil, fmt.Errorf("update %s: %w", name, err)
		}
		if data != nil {
			out = append(out, fileEdit{name, data})
		}
	}
	return out, nil
}

// kustomizationFor returns the kustomization that must follow an edit of an approval file, or "".
func kustomizationFor(e fileEdit) string {
	dir := filepath.Dir(e.name)
	if e.removesFile() {
		return nearestKustomization(dir)
	}
	return kustomizationDelivering(dir)
}

// kustomizationDelivering returns the kustomization that should list a new file in dir, or "". That is
// the nearest one, unless a folder on the way has manifests and it lists no file of that folder:
//
//	kustomization.yaml   resources: [a/cluster.yaml]
//	a/cluster.yaml       A new file in a/ is added to the resources.
//	b/cluster.yaml       A new file in b/ is not, since something else must deliver b/.
func kustomizationDelivering(dir string) string {
	name := nearestKustomization(dir)
	if name == "" || filepath.Dir(name) == dir {
		return name
	}

	// The default folder is read by CI, and is not meant to be applied to a cluster.
	root, _ := workdir.RepositoryOf(dir)
	if dir == filepath.Join(root, checkrun.DefaultApprovalsDir) {
		return ""
	}

	for current := dir; current != filepath.Dir(name); current = parentOf(current) {
		if hasOtherManifests(current) && !listsFileIn(name, current) {
			return ""
		}
	}
	return name
}

// nearestKustomization searches from dir up to the repository's root, or else the working directory.
func nearestKustomization(dir string) string {
	top, _ := workdir.RepositoryOf(dir)
	for ; ; dir = parentOf(dir) {
		for _, base := range konfig.RecognizedKustomizationFileNames() {
			if name := filepath.Join(dir, base); workdir.IsRegularFile(name) {
				return name
			}
		}
		if dir == top || !isInside(top, dir) {
			return ""
		}
	}
}

func parentOf(dir string) string { return workdir.RelativePath(filepath.Join(dir, "..")) }

func isInside(dir, name string) bool {
	_, inside := workdir.PathWithin(dir, name)
	return inside
}

// hasOtherManifests reports whether dir directly contains manifests other than approvals.
func hasOtherManifests(dir string) bool {
	entries, _ := os.ReadDir(dir) // The folder may not exist yet.
	for _, e := range entries {
		if discover.IsManifest(e.Name()) && !approval.IsFileName(e.Name()) {
			return true
		}
	}
	return false
}

// listsFileIn reports whether a kustomization lists a file that is directly in dir.
func listsFileIn(kustomization, dir string) bool {
	root, err := kyaml.ReadFile(kustomization)
	if err != nil {
		return false
	}
	resources, _ := root.GetSlice("resources") // A missing list counts as empty.
	for _, resource := range resources {
		listed := filepath.Join(filepath.Dir(kustomization), fmt.Sprint(resource))
		if workdir.RelativePath(filepath.Dir(listed)) == dir {
			return true
		}
	}
	return false
}

// warnIfNotDelivered warns if nothing seems to deliver the folder of --dir to the cluster. CI finds
// approvals anywhere, so the author would otherwise notice only when a sync is blocked.
func (o *approveOptions) warnIfNotDelivered(dir string) {
	if _, inChart := enclosingChart(dir); inChart || o.dir == "" || hasOtherManifests(dir) || isApplicationDir(dir) {
		return
	}
	if kustomizationDelivering(filepath.Clean(dir)) != "" {
		return
	}
	o.warn("note: no kustomization lists " + dir + ". An Argo CD preflight sees these approvals only if the Application reads that folder, for example with directory.recurse.")
}
