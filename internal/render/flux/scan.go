package flux

import (
	"path"

	"sigs.k8s.io/kustomize/api/provider"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// folderScan finds the resources of a folder that has no kustomization, as Flux does.
type folderScan struct {
	r      *render.Recipe
	source *render.Source
	dir    string
}

// scanFolder returns the resources of the kustomization.yaml that Flux would generate for dir. r is the plan
// for rendering the Flux Kustomization.
func scanFolder(r *render.Recipe, s *render.Source, dir string) []string {
	scan := folderScan{r: r, source: s, dir: dir}
	if s.Own { // It is this repository.
		r.SetFileScan(scan.wouldPickUp)
	}
	return scan.resources(".")
}

func isYAML(name string) bool { return path.Ext(name) == ".yaml" || path.Ext(name) == ".yml" }

// resources lists the manifests and kustomization folders below a subfolder. A YAML file that is no
// manifest, such as Helm values, makes Flux fail and apply nothing. PlanStop records that for the report.
func (s folderScan) resources(below string) []string {
	t := s.source.Tree
	entries, _ := t.ReadDir(path.Join(s.dir, below)) // discovery reports a folder that cannot be read

	var out []string
	for _, e := range entries {
		relative := below + "/" + e.Name()
		switch name := path.Join(s.dir, relative); {
		case e.IsDir() && kustomize.File(t, name) != "":
			out = append(out, relative)
		case e.IsDir():
			out = append(out, s.resources(relative)...)
		case !isYAML(name):
			continue
		case s.mayHoldObjects(name):
			out = append(out, relative)
		case !s.isEmpty(name):
			s.r.PlanStop(s.source, s.notAnObjectStop(name))
		}
	}
	return out
}

func (s folderScan) mayHoldObjects(name string) bool {
	f := s.r.Graph.Store().File(s.source.Tree, name)
	return f.Stats.Documents > 0 || f.Err != nil
}

// isEmpty reports whether the decoder that Flux uses finds no document in a file.
func (s folderScan) isEmpty(name string) (empty bool) {
	if shortcut.Allowed() && isPlainValues(s.r.Graph.Store().File(s.source.Tree, name).Document()) {
		return false // The decoder, which is slow, would refuse it for its missing kind.
	}
	defer func() { _ = recover() }() // Flux, too, takes a panic for invalid input

	text, _ := s.source.Tree.ReadFile(name) // it has been parsed
	objects, err := provider.NewDefaultDepProvider().GetResourceFactory().SliceFromBytes(text)
	return err == nil && len(objects) == 0
}

// isPlainValues reports whether a document has keys, and none to which kustomize's decoder gives a meaning.
func isPlainValues(document model.Value) bool {
	hasKeys := false
	for key := range document.Fields() {
		if key == "kind" || key == "metadata" || key == "items" || key == "<<" {
			return false
		}
		hasKeys = true
	}
	return hasKeys
}

func (s folderScan) notAnObjectStop(name string) render.Stop {
	stop := render.Stop{
		Position: model.Position{File: name, Line: 1}, Kind: render.NotAnObject, Subject: path.Base(name),
		Reason: fileIsNoManifest,
		How:    "move the file, or list it in .sourceignore",
	}
	if !s.knowsIgnoreRules() {
		stop.Unless = "the Flux source excludes the file"
	}
	return stop
}

// knowsIgnoreRules reports whether the GitRepository was found, which says which files are omitted.
func (s folderScan) knowsIgnoreRules() bool {
	for ref, found := range s.r.Lookups() { // the objects that the Kustomization refers to
		isUnambiguous := len(found) == 1
		if ref.Kind == "GitRepository" && isUnambiguous {
			return true
		}
	}
	return false
}

// wouldPickUp reports whether Flux would apply a new file of this name. The source's ignore rules may hide it.
func (s folderScan) wouldPickUp(name string) bool {
	return isYAML(name) && revision.Within(name, s.dir) && !revision.WouldHide(s.source.Tree, name)
}
