package advisory

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var apiVersionRemovedRule = model.Rule[Assessment]{Meta: model.Meta{
	ID: "rollout/api-version-removed", Severity: model.Warning,
	Title: "Manifests use an API version that Cluster API stops serving",
	Why: "Cluster API has announced that v1.16 stops serving v1beta1. Existing clusters keep running, but a v1beta1 manifest can no longer be applied, " +
		"so every sync that contains such a manifest fails. For an object in the cluster, the rule reads the manifest's API version from the last-applied annotation and from managedFields.",
	Fix:    "Migrate the manifests to v1beta2 before you upgrade Cluster API, and use `check` to confirm that the migration replaces no machines.",
	Source: "Cluster API book, Version Support; issue 11920",
	Fails:  example("v1.15.0", "v1.16.0"),
	Passes: example("v1.14.2", "v1.15.0"),
}, Check: func(a Assessment, out *model.Sink) {
	for _, u := range a.upgrades {
		for _, s := range u.unserved {
			names := lists.Map(s.objects, func(o *model.Object) string { return o.Kind + " " + o.Name })
			message := fmt.Sprintf("%s; Cluster API has announced that this release stops serving %s, which is the API version of %s (%s)",
				u, s.APIVersion, plural.Count(len(names), "manifest"), lists.JoinAtMost(names, maxNamedPools))
			f := u.finding(message, "migrate these manifests to "+s.Use+" before you upgrade")
			f.Subject = s.APIVersion
			out.Report(f)
		}
	}
}}

// unservedGroup is the objects whose manifests use an API version that an upgrade stops serving.
type unservedGroup struct {
	*provider.Removal
	objects []*model.Object
}

// unservedAfter finds the objects that a controller upgrade breaks by removing their API version.
func unservedAfter(c Change, in Input) []unservedGroup {
	var out []unservedGroup
	for _, removal := range c.Controller.Removals {
		if !c.crosses(version.ParseOrZero(removal.In)) {
			continue
		}
		objects := lists.Filter(afterChange(in), func(o *model.Object) bool {
			return removal.Covers(o.Kind) && appliedAs(o, removal.APIVersion)
		})
		if len(objects) > 0 {
			out = append(out, unservedGroup{removal, objects})
		}
	}
	return out
}

// crosses reports whether the upgrade may go from before a release to that release or a later one.
func (c Change) crosses(release version.Version) bool {
	if c.newBuild == "" || c.To.IsZero() || version.Older(c.To, release, version.CoreOnly) {
		return false
	}
	return c.From.IsZero() || version.Older(c.From, release, version.CoreOnly)
}

func afterChange(in Input) []*model.Object {
	if in.Desired == nil {
		return in.Existing.All()
	}
	return in.Existing.With(in.Desired.All()...).All()
}

// appliedAs reports whether the manifest of an object has the given API version. The API server returns
// a stored object in any version, so its last-applied annotation and managed fields are checked.
func appliedAs(o *model.Object, apiVersion string) bool {
	if o.Rendered() { // It is a manifest, and not from a cluster.
		return o.APIVersion == apiVersion
	}
	var applied struct {
		APIVersion string `json:"apiVersion"`
	}
	text, _ := o.Annotation(model.LastApplied)
	if json.Unmarshal([]byte(text), &applied) == nil && applied.APIVersion == apiVersion {
		return true
	}
	return slices.ContainsFunc(o.Get("metadata", "managedFields").Items(), func(m model.Value) bool {
		if strings.HasPrefix(m.Get("manager").Text(), "capi-") { // the controllers migrate themselves
			return false
		}
		return m.Get("operation").Text() == "Apply" && m.Get("apiVersion").Text() == apiVersion
	})
}

// Unserved reports the manifests whose API version the controller stopped serving before this change.
// Assess reports those that the change's own upgrade breaks. The base may be nil.
func Unserved(base, desired *model.Snapshot) model.Result {
	var before []*model.Object
	if base != nil {
		before = base.All()
	}
	var out model.Result
	for _, c := range provider.Controllers() {
		if len(c.Removals) == 0 {
			continue
		}
		old := Running(c, before)
		running := cmp.Or(Running(c, desired.All()), old)
		if running == nil {
			continue
		}
		for _, removal := range c.Removals {
			servedBeforeChange := old != nil && !hasRemoved(old, removal)
			if hasRemoved(running, removal) && !servedBeforeChange {
				out.Findings = append(out.Findings, unservedManifests(desired, running, removal)...)
			}
		}
	}
	return out
}

func hasRemoved(in *install.Installation, r *provider.Removal) bool {
	return !in.Version.IsZero() && !version.Older(in.Version, version.ParseOrZero(r.In), version.CoreOnly)
}

func unservedManifests(desired *model.Snapshot, running *install.Installation, r *provider.Removal) []model.Finding {
	var out []model.Finding
	for _, o := range desired.All() {
		if o.APIVersion != r.APIVersion || !r.Covers(o.Kind) {
			continue
		}
		f := apiVersionRemovedRule.Finding(fmt.Sprintf("%s %s cannot be applied: %s runs %s (according to %s %s), and Cluster API has announced that this release no longer serves %s",
			o.Kind, o.Name, running.Controller.Name, running.Version, running.Object.Kind, running.Object.Name, r.APIVersion))
		f.Object, f.Field, f.Position = o.Ref(), "apiVersion", o.At(o.Get("apiVersion"))
		f.Fix = &model.Fix{Description: "migrate the manifest to " + r.Use}
		out = append(out, *f)
	}
	return out
}
