package argocd

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// usedNames are the names that the pools of a possible source may refer to. They may have placeholders. If one set
// installs a HostedCluster with the trust bundle {{name}}-ca, the ConfigMap east-ca in another's folder is in use.
type usedNames []string

// namesUsedByPools renders a possible source that does not build exactly, with placeholders for what is unknown.
func (p possibleSource) namesUsedByPools() usedNames {
	rendered := p.job.Render()
	machines := lists.Filter(rendered.Objects, func(o *render.Object) bool { return p.build.Graph.Kinds.ShapesMachines(o.Object) })

	var used []string
	for _, o := range machines {
		manifest.VisitScalars(o.Find("spec"), func(v model.Value) { used = append(used, v.Text()) })
	}
	// With the values file values/{{name}}.yaml, for example, one render does not show every cluster's names.
	mayMissNames := p.hasUnknownOption || len(rendered.Gaps) > 0
	hasPools := len(machines) > 0 || p.job.Content.Has(manifest.Clusters|manifest.Machines)
	if hasPools && mayMissNames {
		used = slices.Concat(used, render.NamesInText(p.build.helmOptions), lists.FlatMap(p.build.valuesFiles, render.NamesInText))
	}
	// A value such as clusterName: {{name}} would match every object.
	return lists.Filter(lists.Distinct(used), appset.HasFixedText)
}

func (used usedNames) mayInclude(o *render.Object) bool {
	name := o.Link().Name
	return slices.ContainsFunc(used, func(value string) bool {
		return value == name || appset.IsOpaque(value) && appset.MayName(value, name, nil)
	})
}
