package argocd

import (
	"cmp"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/strvals"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// planHelm completes rel from the Helm options of an Application's source, records the values files as
// inputs, and adds the step that renders the chart. dir is the chart's folder in its git source.
func (r *sourceBuild) planHelm(source model.Value, rel *chart.Release, dir string) {
	def, options := r.Definition(), source.Find("helm")
	setReleaseOptions(rel, def, options)

	read := r.readValuesFiles(source, rel.Source, dir)
	addBuildVariablesToApproval(r.Recipe, options)
	hasUnreadableFiles := read.unreadableFingerprint != ""
	applicationHasUnknownFields := len(def.Opaque) > 0
	if read.hasCiphertext || hasUnreadableFiles || applicationHasUnknownFields {
		rel.HasUnknownValues = true // a failure to render proves nothing
	}

	r.noteChartAndValues(rel, options, read.files)
	r.setValueReaders(rel, options, read.files)
	chart.Plan(r.Recipe, rel)
	if hasUnreadableFiles {
		r.HiddenInput("it uses Helm values that are encrypted or not in the repository", read.unreadableFingerprint)
	}
}

// setReleaseOptions sets the flags with which Argo CD runs `helm template`.
func setReleaseOptions(rel *chart.Release, app *render.Object, options model.Value) {
	rel.TemplateOnly = true
	rel.Name = cmp.Or(options.Find("releaseName").Text(), app.Name)
	rel.Namespace = cmp.Or(options.Find("namespace").Text(), app.Find("spec", "destination", "namespace").Text())
	rel.KubeVersion = options.Find("kubeVersion").Text()
	rel.APIVersions = manifest.StringItems(options.Find("apiVersions"))
	rel.IncludeCRDs = !poolspec.IsTrue(options.Find("skipCrds"))
	rel.SkipSchema = poolspec.IsTrue(options.Find("skipSchemaValidation"))
	rel.SkipTests = poolspec.IsTrue(options.Find("skipTests"))
}

// noteChartAndValues keeps what is needed to tell, without rendering, which kinds the Application may output.
func (r *sourceBuild) noteChartAndValues(rel *chart.Release, options model.Value, files []helmFile) {
	r.lastChart, r.lastRelease = rel.Chart, rel
	r.charts = append(r.charts, rel.Chart)
	r.helmOptions += manifest.Canonical(options)
	for _, f := range files {
		r.valuesFiles = append(r.valuesFiles, string(f.Text))
	}

	r.Content |= chart.ContentNamedInValues(options) // a value may hold a whole manifest
	if r.valuesReadFiles() {
		contentOfAllFiles := rel.Chart.Examples
		r.Content |= contentOfAllFiles // a value may make the chart print any of its files
	}
	r.hasHiddenValues = r.hasHiddenValues || rel.HasUnknownValues || hasUnknownGeneratorParameter(options)
}

// hasUnknownGeneratorParameter reports whether an ApplicationSet fills in an option with unknown data.
func hasUnknownGeneratorParameter(options model.Value) bool {
	// An unknown part of a file name does no harm, since all files that may match are read.
	optionsExceptValueFiles := manifest.Canonical(options, "valueFiles")
	return appset.IsOpaque(optionsExceptValueFiles)
}

// setValueReaders tells rel how to merge its values once the chart is loaded. An unreadable file may set
// any value, so rel.ReadOverrides gives the values that are certain: those after the last such file.
func (r *sourceBuild) setValueReaders(rel *chart.Release, options model.Value, files []helmFile) {
	env := r.env // the next source replaces r.env
	readerOf := func(files []helmFile) func(*helm.Chart) (chart.Values, error) {
		return func(c *helm.Chart) (chart.Values, error) {
			all := readPackagedFiles(files, c)
			// Since 3.4, Argo CD applies a file once even if it is listed twice. r may imitate an older version.
			keepRepeats := r.repeatsValuesFiles
			return r.mergeValues(options, env, withoutRepeats(all, keepRepeats))
		}
	}

	rel.ReadValues = readerOf(files)
	for i, f := range files {
		if f.unreadable {
			r.NoteUnreadable(f.Name)
			rel.ReadOverrides = readerOf(files[i:]) // f itself has no text
			if slices.ContainsFunc(files[:i], func(earlier helmFile) bool { return !earlier.unreadable }) {
				rel.OrderRemedy = "list the files that cannot be read first in helm.valueFiles"
			}
		}
	}
	r.hasRepeatedValuesFiles = r.hasRepeatedValuesFiles || hasRepeats(files)
}

// mergeValues merges values files, inline values, parameters and file parameters, in that order.
func (r *sourceBuild) mergeValues(options model.Value, env buildEnv, files []helmFile) (chart.Values, error) {
	def := r.Definition()
	// The Application's file may end inside a value. Unless kustomize has built it, that value gets its newline.
	options = manifest.FieldIn(manifest.AsKubectlReads(def.Object), def.Object, options)
	var layers, parameters []render.File
	for _, f := range files {
		switch {
		case f.missing && f.isValuesFile() && poolspec.IsTrue(options.Find("ignoreMissingValueFiles")):
			continue
		case f.missing:
			return nil, manifest.Errorf(def.At(options), "the values file %s does not exist", strings.TrimPrefix(f.Name, render.External))
		case !f.isValuesFile():
			parameters = append(parameters, render.File{Name: f.parameter, Text: f.Text})
		default:
			layers = append(layers, f.File)
		}
	}

	// Helm 3 reads only the first YAML document of a values file, so the others may have to be trimmed.
	merged, err := chart.MergeFiles(chart.TrimForHelmVersion(r.Recipe, layers...))
	if err != nil {
		return nil, err
	}

	text := []byte(options.Find("values").Text())
	if object := options.Find("valuesObject"); object.Exists() {
		text, err = manifest.ToJSON(object)
	}
	inlineFile := chart.TrimForHelmVersion(r.Recipe, render.File{Text: text})[0]
	inline, invalid := helm.ParseValues(inlineFile.Text)
	if err != nil || invalid != nil {
		return nil, manifest.Errorf(def.At(options), "the inline values are not valid YAML, or not a map")
	}
	merged = helm.MergeValues(merged, inline)
	if setParameters(merged, options.Find("parameters").Items(), parameters, env) != nil {
		return nil, manifest.Errorf(def.At(options.Get("parameters")), "a Helm parameter does not fit the values, or its name is not valid")
	}
	return merged, nil
}

// setParameters applies --set, --set-string and --set-file, in Helm's order. It returns the first error.
func setParameters(values chart.Values, parameters []model.Value, fileParameters []render.File, env buildEnv) error {
	var set, setString []string
	for _, p := range parameters {
		assignment := p.Find("name").Text() + "=" + escapeCommas(env.expand(p.Find("value").Written()))
		if poolspec.IsTrue(p.Find("forceString")) {
			setString = append(setString, assignment)
		} else {
			set = append(set, assignment)
		}
	}

	var err error
	for _, assignment := range set {
		err = cmp.Or(err, strvals.ParseInto(assignment, values))
	}
	for _, assignment := range setString {
		err = cmp.Or(err, strvals.ParseIntoString(assignment, values))
	}
	for _, p := range fileParameters {
		err = cmp.Or(err, strvals.ParseIntoFile(p.Name+"=-", values, func([]rune) (any, error) { return string(p.Text), nil }))
	}
	return err
}

func escapeCommas(value string) string {
	if strings.HasPrefix(value, "{") && strings.HasSuffix(value, "}") {
		return value // a list
	}
	return strings.NewReplacer(`\,`, `\,`, ",", `\,`).Replace(value)
}
