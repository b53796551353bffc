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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// kustomizationEdits keeps the resources of kustomizations in step with the edited files: a
// kustomization delivers only what it lists.
func kustomizationEdits(edits []fileEdit) ([]fileEdit, error) {
	var out []fileEdit
	for _, group := range lists.Groups(edits, kustomizationFor) {
		name := kustomizationFor(group[0])
		if name == "" {
			continue
		}

		data, err := os.ReadFile(name)
		if err == nil {
			data, err = listResources(string(data), filepath.Dir(name), group)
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

// kustomizationFor finds the kustomization that must list a file, "" if there is none. That is the
// nearest one, unless something else delivers a folder on the way to it.
func kustomizationFor(e fileEdit) string {
	dir := filepath.Dir(e.name)
	name := nearestKustomization(dir)
	if name == "" || filepath.Dir(name) == dir || e.data == nil {
		return name
	}

	// The default folder is for CI, and nobody has asked to apply it to a cluster.
	root, _ := workdir.RepositoryOf(dir)
	if dir == filepath.Join(root, checkrun.DefaultApprovalsDir) {
		return ""
	}

	for at := dir; at != filepath.Dir(name); at = parentOf(at) {
		if holdsManifests(at) && !listsFileIn(name, at) {
			return ""
		}
	}
	return name
}

// nearestKustomization searches a folder and those above it. Outside of a repository, the
// working directory is the last one.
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
	_, inside := workdir.Below(dir, name)
	return inside
}

// holdsManifests reports whether a folder itself has any but approvals.
func holdsManifests(dir string) bool {
	entries, _ := os.ReadDir(dir) // a new folder has none
	for _, e := range entries {
		if discover.IsManifest(e.Name()) && !approval.IsFileName(e.Name()) {
			return true
		}
	}
	return false
}

// listsFileIn reports whether a kustomization lists a file that lies in a folder itself.
func listsFileIn(kustomization, dir string) bool {
	root, err := kyaml.ReadFile(kustomization)
	if err != nil {
		return false
	}
	resources, _ := root.GetSlice("resources") // without the list, it has none
	for _, resource := range resources {
		listed := filepath.Join(filepath.Dir(kustomization), fmt.Sprint(resource))
		if workdir.RelativePath(filepath.Dir(listed)) == dir {
			return true
		}
	}
	return false
}

// noteUnlisted says so if nothing shows that the folder of --dir is delivered. A gate in CI
// finds the approval anywhere, so the author would learn of it only from a blocked sync.
func (o *approveOptions) noteUnlisted(dir string) {
	if _, inChart := chartAround(dir); inChart || o.dir == "" || holdsManifests(dir) {
		return
	}
	if kustomizationFor(fileEdit{name: filepath.Join(dir, "approval.yaml"), data: []byte{}}) != "" {
		return
	}
	fmt.Fprintln(o.ErrOut, report.Clean("note: no kustomization lists "+dir+". An Argo CD preflight sees it only if the Application reads that folder, as with directory.recurse."))
}
