package install

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// readManagement reads k0rdent's Management. Its release chooses the versions of Cluster API and of all
// providers, except for a component that names its own template.
//
// Source: api/v1beta1/management_types.go in k0rdent/kcm 8373a241.
func (in *Installation) readManagement(spec model.Value) {
	release := spec.Get("release")
	if number, isUpstream := strings.CutPrefix(release.Text(), "kcm-"); isUpstream { // such as kcm-1-2-0
		in.Version = version.ParseOrZero("v" + strings.Replace(number, "-", ".", 2))
	}

	var templates []string
	for _, component := range spec.Get("providers").Items() {
		if template := component.Get("template").Text(); template != "" {
			templates = append(templates, template)
		}
	}
	slices.Sort(templates)
	text := strings.Join(templates, " ")

	in.Build = []Setting{
		settingAt(release),
		settingAt(spec.Get("core", "capi", "template")),
		{Text: text, Value: text, At: spec.Get("providers")},
	}
}

// BundledVersion returns the version of a provider that a Management installs with its release. It is
// zero if that is unknown, or if the Management does not use the release's template of the provider.
func (in *Installation) BundledVersion(bundled *provider.BundledController) version.Version {
	if in.Version.IsZero() {
		return version.Version{}
	}

	hasOwnTemplate := func(component model.Value) bool { return component.Get("template").Text() != "" }
	if bundled.Component == "" { // Cluster API itself is always installed.
		if hasOwnTemplate(in.Object.Get("spec", "core", "capi")) {
			return version.Version{}
		}
		return bundled.VersionIn(in.Version)
	}

	for _, component := range in.Object.Get("spec", "providers").Items() {
		if component.Get("name").Text() == bundled.Component && !hasOwnTemplate(component) {
			return bundled.VersionIn(in.Version)
		}
	}
	return version.Version{}
}

// HasTemplatesOf reports whether two Managements name the same templates, so that only their releases may differ.
func (in *Installation) HasTemplatesOf(old *Installation) bool {
	if in.Form != Distribution || old.Form != Distribution {
		return false
	}
	return slices.EqualFunc(in.Build[1:], old.Build[1:], func(a, b Setting) bool { return a.Text == b.Text })
}
