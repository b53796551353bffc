package fn

import (
	"strconv"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/fn/framework"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// sourceFiles maps each object of the build to the file that it comes from, or to nil if that is unknown.
type sourceFiles map[itemID]*framework.File

// itemID identifies an object as the build prints it.
type itemID struct{ apiVersion, kind, namespace, name string }

// indexSourceFiles reads the files from the annotations of the items. If a kpt package repeats an
// object, the first one counts.
func indexSourceFiles(items []builtItem) sourceFiles {
	files := make(sourceFiles, len(items))
	for _, item := range items {
		o := model.ObjectOf(item.Value, model.Origin{})
		id := itemID{o.APIVersion, o.Kind, o.Namespace, o.Name}
		if _, seen := files[id]; !seen {
			files[id] = itemFile(model.ObjectOf(item.original, model.Origin{}))
		}
	}
	return files
}

// of returns the file of the object that a finding is about.
func (files sourceFiles) of(ref *model.ObjectRef) *framework.File {
	if file, found := files[itemID{ref.APIVersion, ref.Kind, ref.Namespace, ref.Name}]; found {
		return file
	}
	// A finding gives the default namespace to an item that has none.
	return files[itemID{ref.APIVersion, ref.Kind, "", ref.Name}]
}

// itemFile returns an item's file, or nil. kpt records it always, and kustomize with originAnnotations.
func itemFile(o *model.Object) *framework.File {
	for _, prefix := range []string{"internal.config.kubernetes.io/", "config.kubernetes.io/"} {
		if path, _ := o.Annotation(prefix + "path"); path != "" {
			index, _ := o.Annotation(prefix + "index")
			n, _ := strconv.Atoi(index)
			return &framework.File{Path: path, Index: n}
		}
	}
	origin, _ := o.Annotation("config.kubernetes.io/origin")
	for _, line := range strings.Split(origin, "\n") {
		if path, ok := strings.CutPrefix(line, "path: "); ok {
			return &framework.File{Path: strings.Trim(path, `"'`)}
		}
	}
	return nil
}
