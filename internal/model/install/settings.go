package install

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// readProvider reads the provider spec of the Cluster API Operator, which Rancher Turtles embeds. The fields
// that select the code to run go into in.Build, and flags and feature gates into in.Settings. An image with
// a release as its tag overrides spec.version, since that is what runs.
func (in *Installation) readProvider(spec model.Value) {
	in.Version = version.ParseOrZero(spec.Get("version").Text())
	in.Build = []Setting{settingAt(spec.Get("version"))}
	in.readContainer(managerContainer(spec.Get("deployment", "containers")), "imageUrl")
	in.Build = append(in.Build, settingAt(spec.Get("fetchConfig", "url")), settingAt(spec.Get("fetchConfig", "oci")))
	in.addSettings("", spec.Get("manager", "additionalArgs"))
	in.addSettings("feature gate ", spec.Get("manager", "featureGates"))
	in.addSettings("feature ", spec.Get("features"))
}

func (in *Installation) readContainer(container model.Value, imageField string) {
	in.addImage(settingAt(container.Get(imageField)))

	// args is a map in the Cluster API Operator's objects, and a list in a Deployment.
	in.addSettings("", container.Get("args"))
	variables := in.configMaps.variablesOf(container)
	in.addArguments(argumentsOf(container), variables)

	for name, value := range variables {
		if in.mayAffectNodes(name) {
			in.Settings[name] = variableSetting(container, name, in.comparableValue(name, value))
		}
	}
}

// mayAffectNodes reports whether a change of the flag or variable is a known risk to nodes, as one of
// HyperShift's --registry-overrides is.
func (in *Installation) mayAffectNodes(name string) bool { return in.Controller.HasAdvisoryFor(name) }

// variableSetting locates an environment variable in the last entry of env with its name. Without such an
// entry it comes from envFrom, and has no text in this object.
func variableSetting(container model.Value, name, value string) Setting {
	for _, entry := range slices.Backward(container.Get("env").Items()) {
		if entry.Get("name").Text() == name {
			return Setting{Text: entry.Canonical(nil), Value: value, At: entry}
		}
	}
	return Setting{Value: value, At: container.Get("envFrom")}
}

func (in *Installation) addImage(image Setting) {
	in.Build = append(in.Build, image)

	// A tag cannot have a plus sign, so vendors write v2.11.2+vendor.1 as v2.11.2_vendor.1.
	_, tag := splitImage(image.Text)
	release, _, isVendorTag := strings.Cut(tag, "_")
	tagged := version.ParseOrZero(strings.Replace(tag, "_", "+", 1))
	if strings.Count(release, ".") < 2 || tagged.IsZero() { // 4.19 or 20260101 is no release of a controller.
		return
	}
	if isVendorTag {
		in.versionBesideVendorTag = new(in.Version)
	}
	in.Version = tagged
}

// RecordedVersion returns the version that the approval of an upgrade stores. It disregards a vendor's tag.
func (in *Installation) RecordedVersion() version.Version {
	return *cmp.Or(in.versionBesideVendorTag, &in.Version)
}

func (in *Installation) addSettings(prefix string, settings model.Value) {
	for name, v := range settings.Fields() {
		in.Settings[prefix+name] = settingAt(v)
	}
}

// addArguments records "--flag=value" and "--flag value" alike: each word is appended to the text of the
// latest flag. Words before the first flag go under the empty name.
func (in *Installation) addArguments(arguments []model.Value, variables shellVariables) {
	flag := ""
	for _, argument := range arguments {
		value := argument.Text()
		if strings.HasPrefix(value, "-") {
			flag, value, _ = strings.Cut(value, "=")
		}

		setting := Setting{Text: strings.TrimSpace(in.Settings[flag].Text + " " + value), At: argument}
		setting.Value = setting.Text
		if in.mayAffectNodes(flag) {
			setting.Value = in.comparableValue(flag, variables.expand(setting.Text))
		}
		in.Settings[flag] = setting
	}
}

// comparableValue turns "b=2, a=1" into "a=1,b=2", so that reformatting a setting raises no alarm. Every
// setting that may affect nodes is a single word, or a list of pairs whose order does not matter.
func (in *Installation) comparableValue(name, text string) string {
	if !in.mayAffectNodes(name) {
		return text
	}
	items := strings.FieldsFunc(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	slices.Sort(items)
	return strings.Join(items, ",")
}
