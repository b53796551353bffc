package units

import (
	"errors"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// k0rdent turns a ClusterDeployment into a HelmRelease of the same name, with the chart of its
// ClusterTemplate and with spec.config as values.

const (
	// kcmNamespace has the templates that k0rdent copies into other namespaces.
	kcmNamespace = "kcm-system"
	// kcmCharts has the charts of the templates that k0rdent ships.
	kcmCharts = "oci://ghcr.io/k0rdent/kcm/charts"
)

// shippedTemplate matches the name of such a template, as in aws-standalone-cp-1-0-12.
var shippedTemplate = regexp.MustCompile(`^([a-z][a-z0-9-]*)-(\d+)-(\d+)-(\d+)$`)

// addedValues are the keys that the controller sets if a field of the spec names an object.
var addedValues = []struct{ field, key string }{{"clusterAuth", "auth"}, {"auditPolicy", "audit"}, {"dataSource", "dataSource"}}

// planClusterDeployment adds the steps that render that chart. If the chart is not known or cannot be
// downloaded, the whole ClusterDeployment becomes a gap, which needs an approval if it changes.
func planClusterDeployment(r *render.Recipe) {
	// This gap stands for the whole object, as for any unsupported kind. It is used if there is no chart.
	unrenderedGap := recordUnsupported(r)

	rel := new(chart.Release)
	var origin chartOrigin
	if isWorthRendering(r) {
		// The gap counts as changed if its digest does. That must cover only the object, so it is taken before
		// the search for the chart records more inputs.
		digestOfUnknownValues := r.Definition().Tokens()
		unrenderedGap.Digests.Inputs = manifest.Hash(append(r.RecordedInputs(), digestOfUnknownValues)...)
		// Earlier releases did not look for the chart, so it stays out of the digest that approvals store.
		origin = findTemplateChartOutsideApproval(r, rel)
		unrenderedGap.Advice.Remedy = unrenderedGap.Advice.Remedy.FollowedBy(origin.remedy)
	}
	if rel.Chart == nil {
		r.Immediate = true // without a chart, the steps are cheap enough to always run
		r.AddGap(unrenderedGap)
		return
	}

	setReleaseValues(r, rel)
	r.AddGap(otherFieldsGap(r, unrenderedGap))
	chart.Plan(r, rel)
	if origin.assumption != "" {
		r.AddGap(assumedChartGap(origin.assumption))
	}

	// The download happens only when the steps run. If it fails, the same gap replaces all of the above.
	r.AddStep(func(out *render.Output) {
		_, err := rel.Chart.Load()
		if remote, missing := errors.AsType[*render.RemoteError](err); missing {
			unrenderedGap.Err = remote.Err
			out.Gaps = []render.Gap{unrenderedGap}
		}
	})
}

// assumedChartGap makes the report state how the chart was chosen. It stands for no missing objects.
func assumedChartGap(assumption string) render.Gap {
	gap := render.NewGap(
		"its ClusterTemplate is not in the repository",
		"add the ClusterTemplate to the repository, in the namespace of the ClusterDeployment",
	)
	gap.Kind = render.ChartAssumed
	gap.Cause = render.MattersIfChanged
	gap.Bounds = render.Bounds{Extent: render.OnlyListed, Assumption: assumption}
	return gap
}

// isWorthRendering reports whether rendering the chart would show what the controller applies.
func isWorthRendering(r *render.Recipe) bool {
	spec := r.Definition().Find("spec")
	switch {
	case r.Graph.Live != nil:
		return false // a preflight reads neither templates nor their charts
	case poolspec.IsTrue(spec.Find("dryRun")), !spec.Find("config").IsMap():
		return false // nothing is applied, until a later change applies everything
	}
	return spec.Find("ipamClaim").Blank() // its provider may set any value
}

// chartOrigin has the advice if the chart is missing, and what was assumed to choose the chart.
type chartOrigin struct{ remedy, assumption string }

// findTemplateChart sets the chart of rel if it is known. It tries the ClusterTemplate in the object's own
// namespace, then the one in kcm-system, and then the chart and version that the template's name spells.
func findTemplateChart(r *render.Recipe, rel *chart.Release) (origin chartOrigin) {
	def := r.Definition()
	name := def.Find("spec", "template").Text()
	templates := r.Find(model.Reference{GroupKind: manifest.ClusterTemplate, Namespace: def.Namespace, Name: name})
	if len(templates) == 0 {
		templates = r.Find(model.Reference{GroupKind: manifest.ClusterTemplate, Namespace: kcmNamespace, Name: name})
		origin.assumption = "ClusterTemplate " + name + " is a copy of the ClusterTemplate of that name in " + kcmNamespace
	}

	shipped := shippedTemplate.FindStringSubmatch(name)
	switch {
	case len(templates) == 1:
		*rel = flux.ReleaseOfTemplate(r, templates[0], templates[0].Find("spec", "helm"))
		origin.remedy = ", or supply the source of its ClusterTemplate and the chart, with --fetch or --source"
	case len(templates) == 0 && shipped != nil:
		rel.Chart = chart.PublishedUntrusted(r, kcmCharts, shipped[1], strings.Join(shipped[2:], "."))
		origin.assumption = "ClusterTemplate " + name + " is the one that k0rdent ships"
		origin.remedy = ", or supply its chart with --source " + kcmCharts + "=PATH or --fetch --fetch-allow " + fetch.Host(kcmCharts)
	default:
		origin.remedy = ", or add its ClusterTemplate to the repository"
	}
	return origin
}

func setReleaseValues(r *render.Recipe, rel *chart.Release) {
	def := r.Definition()
	r.RecordInput(manifest.Canonical(def.Find("metadata", "labels")))

	rel.Name = def.Name
	rel.Namespace = def.Namespace
	rel.Upgrade = true
	rel.IncludeCRDs = true
	rel.CanLookUp = true

	// The controller adds values that git does not show. HiddenKeys limits which those can be.
	rel.HasUnknownValues = true
	for _, key := range []string{"registry", "k0sURL", "registryCertSecret", "k0sURLCertSecret", "registryCredentialSecret"} {
		rel.HiddenKeys = append(rel.HiddenKeys, []string{"global", key})
	}
	for _, added := range addedValues {
		if def.Find("spec", added.field).Text() != "" {
			rel.HiddenKeys = append(rel.HiddenKeys, []string{added.key})
		}
	}
	r.NoteUnreadable("the values that k0rdent adds")
	// Nothing is merged after the controller's values, so nothing overrides them.
	rel.ReadOverrides = func(*helm.Chart) (chart.Values, error) { return chart.Values{}, nil }
	rel.ReadValues = func(*helm.Chart) (chart.Values, error) { return configOf(def) }
}

// configOf returns spec.config with the values that the controller adds. The identity comes from a
// Credential that is not read, so it gets placeholders.
func configOf(def *render.Object) (chart.Values, error) {
	config := def.Find("spec", "config")
	values := chart.Values{}
	if manifest.Decode(config, &values) != nil {
		return nil, manifest.Errorf(def.At(config), "spec.config must be a map of values")
	}

	identity := chart.Values{}
	for _, key := range []string{"apiVersion", "kind", "name", "namespace"} {
		identity[key] = chart.HiddenValue(key + " of Credential " + def.Find("spec", "credential").Text())
	}
	values["clusterIdentity"] = identity

	if _, set := values["clusterLabels"]; !set {
		labels := chart.Values{}
		for key, label := range def.Find("metadata", "labels").Fields() {
			labels[key] = label.Text()
		}
		values["clusterLabels"] = labels
	}
	return values, nil
}

// otherFieldsGap asks for a review if a field changes whose effect the chart does not show. It leaves out
// the fields that are rendered or harmless, and the services, which are add-ons of the workload cluster.
func otherFieldsGap(r *render.Recipe, unrendered render.Gap) render.Gap {
	spec := r.Definition().Find("spec")
	except := []string{"template", "config", "dryRun", "serviceSpec", "propagateCredentials", "cleanupOnDeletion"}
	parts := []string{manifest.Canonical(spec, except...)}
	for key, field := range spec.Find("serviceSpec").Fields() {
		if key != "services" && key != "priority" {
			parts = append(parts, key+manifest.Canonical(field))
		}
	}

	gap := render.Gap{Reason: "the effect of its fields other than template, config and services is unknown"}
	gap.Advice.Remedy = model.AdviseReview()
	gap.Cause = render.MattersIfChanged
	gap.Extent = render.OnlyFields // they may alter the rendered objects, but add none
	gap.Digests.Inputs = manifest.Hash(lists.SortedUnique(parts)...)
	gap.MayRead.Objects = unrendered.MayRead.Objects
	return gap
}
