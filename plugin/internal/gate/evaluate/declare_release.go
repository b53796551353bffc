package evaluate

import (
	"path"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// DeclareRelease returns the advice on how to add a values file to the setting `releases`. It only
// mentions the unread files beside it: they may be more of its values, or those of other clusters,
// which would override it.
func DeclareRelease(file string, unread ...string) model.Advice {
	values := strconv.Quote(file)
	candidates := ""
	beside := lists.Filter(unread, func(name string) bool { return name != file && path.Dir(name) == path.Dir(file) })
	if len(beside) > 0 {
		values += ", OTHER_FILES"
		candidates = " (the same folder also has " + lists.JoinAtMost(lists.Map(beside, path.Base), maxNamedValuesFiles) + ")"
	}
	return model.AdviseOrReview("if you pass this file to helm, add `releases: [{name: NAME, namespace: NAMESPACE, repository: URL, chart: CHART, version: VERSION, values: [" + values +
		"]}]` to .rollout-pin.yaml, and list all values files in the order of helm's -f flags" + candidates + "; otherwise leave the file out with --ignore if it affects no machines")
}

const maxNamedValuesFiles = 5
