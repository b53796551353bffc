package argocd

import (
	"cmp"
	"path"
	"strings"

	"helm.sh/helm/v4/pkg/strvals"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
	rel.Name = cmp.Or(options.Find("releaseName").Text(), def.Name)
	rel.Namespace = cmp.Or(options.Find("namespace").Text(), def.Find("spec", "destination", "namespace").Text())
	rel.KubeVersion, rel.APIVersions = options.Find("kubeVersion").Text(), manifest.StringItems(options.Find("apiVersions"))
	rel.IncludeCRDs, rel.SkipSchema = !manifest.IsTrue(options.Find("skipCrds")), manifest.IsTrue(options.Find("skipSchemaValidation"))
	rel.TemplateOnly = true
	rel.SkipTests = manifest.IsTrue(options.Find("skipTests"))
	r.Content |= chart.ContentNamedInValues(options) // kinds that inline values name may end up in the output

	files, unreadableFingerprint := r.readValuesFiles(source, rel, dir)
	addBuildVariablesToApproval(r.Recipe, options)
	// Keep the text of all values, which isUnrelated searches for machine kinds.
	r.helmOptions += manifest.Canonical(options)
	for _, f := range files {
		r.valuesFiles = append(r.valuesFiles, string(f.Text))
	}
	if r.valuesReadFiles() {
		r.Content |= rel.Chart.Examples // a value may make the chart print any of its files
	}
	const keepRepeats = true // Argo CD before 3.5 applies a values file as often as it is listed
	repeatsMatter := len(withoutRepeats(files, !keepRepeats)) != len(withoutRepeats(files, keepRepeats))
	r.hasRepeatedValuesFiles = r.hasRepeatedValuesFiles || repeatsMatter

	env := r.env
	rel.Incomplete = rel.Incomplete || unreadableFingerprint != "" || len(def.Opaque) > 0
	r.hasHiddenValues = r.hasHiddenValues || rel.Incomplete || appset.IsOpaque(manifest.Canonical(options, "valueFiles"))
	rel.ReadValues = func(c *helm.Chart) (chart.Values, error) {
		return r.mergeValues(options, env, withoutRepeats(readPackagedFiles(files, c), r.repeatValues))
	}
	// An unreadable file may set any value. Only the values that are merged after it are certain.
	for i, f := range files {
		if f.unreadable {
			r.NoteUnreadable(f.Name)
			rel.ReadOverrides = func(c *helm.Chart) (chart.Values, error) {
				return r.mergeValues(options, env, withoutRepeats(readPackagedFiles(files[i:], c), r.repeatValues))
			}
		}
	}

	r.lastChart = rel.Chart
	r.charts = append(r.charts, rel.Chart)
	chart.Plan(r.Recipe, rel)
	if unreadableFingerprint != "" {
		r.HiddenInput("it uses Helm values that are encrypted or not in the repository", unreadableFingerprint)
	}
}

// helmFile is an entry of valueFiles, or an entry of fileParameters that sets the value named parameter.
type helmFile struct {
	render.File
	parameter string
	// packaged is true for a file in a published chart, which is read when that is loaded.
	packaged, missing bool
	fromGlob          bool
	// unreadable is true for values of which not even the keys are known.
	unreadable bool
}

// unreadableFile takes the place of a file that cannot be read.
func unreadableFile(name, parameter, fingerprint string) helmFile {
	if parameter == "" {
		return helmFile{File: render.File{Name: name}, unreadable: true}
	}
	return helmFile{File: render.File{Name: name, Text: []byte(chart.HiddenValue(fingerprint))}, parameter: parameter}
}

// readValuesFiles reads the files that a Helm source names, and records them as inputs. Some cannot be
// read, because they are remote or encrypted as a whole: unreadableFingerprint changes when those do.
func (r *sourceBuild) readValuesFiles(source model.Value, rel *chart.Release, dir string) (files []helmFile, unreadableFingerprint string) {
	options := source.Find("helm")
	for _, entry := range append(options.Find("valueFiles").Items(), options.Find("fileParameters").Items()...) {
		name, parameter := cmp.Or(entry.Find("path").Text(), entry.Text()), entry.Find("name").Text()
		if scheme, rest, ok := strings.Cut(name, "://"); ok && strings.HasPrefix(scheme, "secrets") {
			name = rest[strings.LastIndex(rest, "?")+1:] // the helm-secrets plugin
		} else if ok {
			files = append(files, unreadableFile(name, parameter, name))
			unreadableFingerprint += name
			continue
		}
		s, name, err := r.resolvePath(rel.Source, dir, name)
		switch {
		case err != nil:
			r.AddGap(render.UnavailableGap(err))
			files = append(files, unreadableFile(name, parameter, name))
			unreadableFingerprint += name
			continue
		case s == nil: // the chart is published, so the file is inside its archive
			files = append(files, helmFile{File: render.File{Name: name}, parameter: parameter, packaged: true})
			continue
		}

		names := []string{name}
		isPattern := isGlob(name) && parameter == "" || appset.IsOpaque(name) // opaque: has an unknown generator parameter
		if isPattern {
			names = r.matchFiles(s, name)
		}
		if parameter == "" {
			chart.ReadValues(r.Recipe, s, names)
		} else {
			r.Read(s, names...)
		}
		if len(names) == 0 && !appset.IsOpaque(name) {
			files = append(files, helmFile{File: render.File{Name: s.Show(name)}, missing: true})
		}

		for _, name := range inGlobOrder(name, names) {
			text, err := s.Tree.ReadFile(name)
			r.Content |= manifest.ContentMentionedIn(string(text))
			encrypted := render.IsHidden(string(text))
			rel.Incomplete = rel.Incomplete || encrypted
			needsWholeText := parameter != "" || !chart.ReadableValues(string(text))
			if encrypted && needsWholeText {
				files = append(files, unreadableFile(s.Show(name), parameter, s.Tree.ID(name)))
				unreadableFingerprint += s.Tree.ID(name)
			} else {
				files = append(files, helmFile{File: render.File{Name: s.Show(name), Text: text}, parameter: parameter, missing: err != nil, fromGlob: isPattern})
			}
		}
	}
	return files, unreadableFingerprint
}

// resolvePath resolves a path from the chart, from the root, or from the source that $name refers to.
func (r *sourceBuild) resolvePath(s *render.Source, dir, name string) (*render.Source, string, error) {
	first, rest, _ := strings.Cut(name, "/")
	for _, other := range sourcesOf(r.Definition().Find("spec")) {
		if first == "$"+other.Find("ref").Text() {
			rest = r.env.expand(rest)
			top, _, _ := strings.Cut(path.Join("/", rest)[1:], "/") // the file itself may be optional
			if appset.IsOpaque(top) {
				top = "."
			}
			s, err := r.Open(gitSourceOf(other), top)
			if err != nil {
				return nil, name, err
			}
			return s, s.Path(rest), nil
		}
	}
	name = r.env.expand(name)
	switch {
	case s == nil:
		return nil, path.Join("/", name)[1:], nil
	case path.IsAbs(name):
		return s, s.Path(name), nil
	}
	return s, s.Path(strings.TrimPrefix(dir+"/", s.Root+"/"), name), nil
}

// mergeValues merges values files, inline values, parameters and file parameters, in that order.
func (r *sourceBuild) mergeValues(options model.Value, env buildEnv, files []helmFile) (chart.Values, error) {
	def := r.Definition()
	var layers, parameters []render.File
	for _, f := range files {
		switch {
		case f.missing && f.parameter == "" && manifest.IsTrue(options.Find("ignoreMissingValueFiles")):
			continue
		case f.missing:
			return nil, manifest.Errorf(def.At(options), "the values file %s does not exist", strings.TrimPrefix(f.Name, render.External))
		case f.parameter != "":
			parameters = append(parameters, render.File{Name: f.parameter, Text: f.Text})
		default:
			layers = append(layers, f.File)
		}
	}

	merged, err := chart.MergeFiles(chart.TrimForHelmVersion(r.Recipe, layers...))
	if err != nil {
		return nil, err
	}

	text := []byte(options.Find("values").Text())
	if object := options.Find("valuesObject"); object.Exists() {
		text, err = manifest.ToJSON(object)
	}
	inline, invalid := helm.ParseValues(chart.TrimForHelmVersion(r.Recipe, render.File{Text: text})[0].Text)
	if err != nil || invalid != nil {
		return nil, manifest.Errorf(def.At(options), "the inline values are not valid YAML, or not a map")
	}
	merged = helm.MergeValues(merged, inline)
	// The first pass (forceString is 0) applies --set, and the second applies --set-string.
	for forceString, set := range []func(string, chart.Values) error{strvals.ParseInto, strvals.ParseIntoString} {
		for _, p := range options.Find("parameters").Items() {
			if manifest.IsTrue(p.Find("forceString")) == (forceString == 1) {
				err = cmp.Or(err, set(p.Find("name").Text()+"="+escapeCommas(env.expand(p.Find("value").Written())), merged))
			}
		}
	}
	for _, p := range parameters {
		err = cmp.Or(err, strvals.ParseIntoFile(p.Name+"=-", merged, func([]rune) (any, error) { return string(p.Text), nil }))
	}
	if err != nil {
		return nil, manifest.Errorf(def.At(options.Get("parameters")), "a Helm parameter does not fit the values, or its name is not valid")
	}
	return merged, nil
}

func escapeCommas(value string) string {
	if strings.HasPrefix(value, "{") && strings.HasSuffix(value, "}") {
		return value // a list
	}
	return strings.NewReplacer(`\,`, `\,`, ",", `\,`).Replace(value)
}
