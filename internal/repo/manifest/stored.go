package manifest

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// EditsStoredSpec reports whether a manifest sets a field that the object in the cluster lacks, or has with another
// value. A field that only the stored object has is no edit, because it may be a default.
func EditsStoredSpec(stored, written *model.Object) bool {
	old := ScalarsByPath(stored.Find("spec"))
	for path, text := range ScalarsByPath(written.Find("spec")) {
		isOmittedWhenStored := text == "false" || text == "0"
		if oldText, found := old[path]; oldText != text && (found || !isOmittedWhenStored) {
			return true
		}
	}
	return false
}

// ScalarsByPath returns the scalars below a value that are not empty, by paths such as .kubeletExtraArgs[v#0].value.
// An item of a list is known by its name if it has one, since a conversion can reorder such a list.
func ScalarsByPath(v model.Value) map[string]string {
	scalars := map[string]string{}
	addScalars(scalars, "", v)
	return scalars
}

func addScalars(scalars map[string]string, path string, v model.Value) {
	if v.Exists() && v.IsScalar() && v.Text() != "" {
		scalars[path] = v.Text()
	}
	for key, field := range v.Fields() {
		addScalars(scalars, path+"."+key, field)
	}
	seen := map[string]int{}
	for _, item := range v.Items() {
		name := item.Find("name").Text()
		addScalars(scalars, path+"["+name+"#"+strconv.Itoa(seen[name])+"]", item)
		seen[name]++
	}
}
