package discover

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// helmfileKeys are the top-level keys that helmfile accepts.
var helmfileKeys = []string{
	"apiVersions", "bases", "charts", "commonLabels", "context", "defaultInherit", "environments", "filepath", "helmBinary", "helmDefaults",
	"helmfiles", "hooks", "kubeContext", "kubeVersion", "kustomizeBinary", "lockFilePath", "missingFileHandler", "missingFileHandlerConfig",
	"namespace", "releases", "repositories", "templates", "values",
}

// helmfileText matches a template that lists helmfiles, bases, or releases of charts.
var helmfileText = regexp.MustCompile(`(?m)^helmfiles:|^bases:[^:]*\.(ya?ml|gotmpl)|^releases:(?s:.*)\b(chart|inherit):`)

// IsHelmfile reports whether a file is a helmfile by its name or its content. `helmfile -f` takes any name.
func IsHelmfile(t *revision.Tree, store *manifest.Store, name string) bool {
	extension := path.Ext(name)
	switch {
	case markerKind(name) != "": // a well-known name, such as helmfile.yaml or kustomization.yaml
		return markerKind(name) == Helmfile
	case extension != ".yaml" && extension != ".yml" && extension != ".gotmpl":
		return false
	case t.IsFile(path.Join(path.Dir(name), ChartFile)) && strings.Contains(path.Base(name), "values"):
		return false // the values of a chart may have any keys
	}

	if extension != ".gotmpl" {
		parsed := store.File(t, name)
		if hasKubernetesObjects(parsed) {
			return false
		}
		if parsed.Err == nil {
			plainDocuments := parsed.Other
			return slices.ContainsFunc(plainDocuments, listsReleases)
		}
	}
	// A template does not parse as YAML, so its text is searched.
	text, _ := t.ReadFile(name) // helmfile could not read it either
	return helmfileText.Match(text)
}

// listsReleases reports whether a document has only keys of helmfile, and names a chart or further helmfiles.
func listsReleases(document model.Value) bool {
	for key := range document.Fields() {
		if !slices.Contains(helmfileKeys, key) {
			return false
		}
	}

	for _, release := range document.Find("releases").Items() {
		if release.Find("chart").Text() != "" || release.Find("inherit").Exists() {
			return true
		}
	}
	return len(document.Find("helmfiles").Items()) > 0 || slices.ContainsFunc(document.Find("bases").Items(), model.Value.IsScalar)
}

// InHelmfileFolder reports whether a file is one of the helmfiles in helmfile.d, which run together.
func InHelmfileFolder(name string) bool {
	return markerKind(name) == Helmfile && path.Base(path.Dir(name)) == helmfileFolder
}
