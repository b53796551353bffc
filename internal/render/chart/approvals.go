package chart

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// This file has the direct writes to approval digests. Users have committed those digests, so
// neither the texts nor the order in which the planners call these functions may change. A new input
// that must invalidate an approval becomes a supplement; see render.Digests.

// addPublishedChartToApproval identifies a chart by name and version and not by its content, so that an
// approval is valid whether or not the chart can be downloaded.
func addPublishedChartToApproval(r *render.Recipe, name, version string) {
	r.Approval().Add(name, version)
}

// addValuesTextToApproval adds a file from --values or from the chart's folder ci. Line endings do not
// count, so that an approval that was made on Windows matches in CI.
func addValuesTextToApproval(r *render.Recipe, f render.File) {
	r.Approval().Add(strings.ReplaceAll(string(f.Text), "\r\n", "\n"))
}

// addVariantValuesToApproval adds the parsed content of a values file that no unit names.
func addVariantValuesToApproval(r *render.Recipe, name string) {
	r.Approval().Add(valuesID(r.Graph, r.Graph.Tree, name))
}
