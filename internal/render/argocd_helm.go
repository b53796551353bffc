package render

import (
	"cmp"
	"path"
	"strings"

	"helm.sh/helm/v4/pkg/strvals"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// argoHelm plans a Helm source of an Application. Dir is the chart's folder in its git source.
func (r *argoBuild) argoHelm(from checks.Value, rel *release, dir string) {
	def, options := r.node.def, from.Find("helm")
	rel.Name = cmp.Or(options.Find("releaseName").Text(), def.Name)
	rel.Namespace = cmp.Or(options.Find("namespace").Text(), def.Find("spec", "destination", "namespace").Text())
	rel.KubeVersion, rel.APIVersions = options.Find("kubeVersion").Text(), manifest.Texts(options.Find("apiVersions"))
	rel.IncludeCRDs, rel.SkipSchema = !manifest.True(options.Find("skipCrds")), manifest.True(options.Find("skipSchemaValidation"))
	rel.templateOnly, rel.skipTests = true, manifest.True(options.Find("skipTests"))
	r.content |= mentioned(options)
	files, hidden := r.argoValuesFiles(from, rel, dir)
	if options.Mentions("ARGOCD_APP_") {
		// Approvals hold the variables of the first source.
		r.depend(newArgoEnv(def, argoSources(def.Find("spec"))[0], "").expand(manifest.Canonical(options)))
	}
	r.values = append(r.values, manifest.Canonical(options))
	for _, f := range files {
		r.values = append(r.values, string(f.Text))
	}
	r.hasRepeats = r.hasRepeats || len(withoutRepeats(files, false)) != len(withoutRepeats(files, true))
	env := r.env
	rel.incomplete = rel.incomplete || hidden != "" || len(def.Opaque) > 0
	r.hidesValues = r.hidesValues || rel.incomplete || appset.IsOpaque(manifest.Canonical(options, "valueFiles"))
	rel.values = func(c *helm.Chart) (values, error) {
		return r.argoValues(options, env, withoutRepeats(unpack(files, c), r.repeatValues))
	}
	for i, f := range files {
		if f.unreadable {
			rel.overrides = func(c *helm.Chart) (values, error) {
				return r.argoValues(options, env, withoutRepeats(unpack(files[i:], c), r.repeatValues))
			}
		}
	}
	if r.release(rel); hidden != "" {
		r.hiddenInput("it takes values that are encrypted or not in the repository", hidden)
	}
}

// argoFile is an entry of valueFiles, or of fileParameters if it has a parameter.
type argoFile struct {
	File
	parameter string
	// packaged is true for a file in a published chart, which is read when that is loaded.
	packaged, missing bool
	// matched is true if a glob selects the file.
	matched bool
	// unreadable is true for values of which not even the keys are known.
	unreadable bool
}

// hiddenFile takes the place of a file that cannot be read.
func hiddenFile(name, parameter, token string) argoFile {
	if parameter == "" {
		return argoFile{File: File{Name: name}, unreadable: true}
	}
	return argoFile{File: File{name, []byte(hiddenValue(token))}, parameter: parameter}
}

// argoValuesFiles reads the files that a Helm source names. It returns a token for those
// that are remote, or encrypted as a whole.
func (r *argoBuild) argoValuesFiles(from checks.Value, rel *release, dir string) (files []argoFile, hidden string) {
	options := from.Find("helm")
	for _, entry := range append(options.Find("valueFiles").Items(), options.Find("fileParameters").Items()...) {
		name, parameter := cmp.Or(entry.Find("path").Text(), entry.Text()), entry.Find("name").Text()
		if scheme, rest, ok := strings.Cut(name, "://"); ok && strings.HasPrefix(scheme, "secrets") {
			name = rest[strings.LastIndex(rest, "?")+1:] // the helm-secrets plugin
		} else if ok {
			files, hidden = append(files, hiddenFile(name, parameter, name)), hidden+name
			continue
		}
		s, name, err := r.argoPath(rel.origin, dir, name)
		switch {
		case err != nil:
			r.gap(unavailable(err))
			files, hidden = append(files, hiddenFile(name, parameter, name)), hidden+name
			continue
		case s == nil:
			files = append(files, argoFile{File: File{Name: name}, parameter: parameter, packaged: true})
			continue
		}
		names := []string{name}
		matched := isGlob(name) && parameter == "" || appset.IsOpaque(name)
		if matched {
			names = r.matchFiles(s, name)
		}
		if parameter == "" {
			r.readAs(r.graph.valuesID, s, names)
		} else {
			r.read(s, names...)
		}
		if len(names) == 0 && !appset.IsOpaque(name) {
			files = append(files, argoFile{File: File{Name: s.show(name)}, missing: true})
		}
		for _, name := range inGlobOrder(name, names) {
			text, err := s.tree.ReadFile(name)
			r.content |= manifest.Mentioned(string(text))
			encrypted := whyHidden(string(text)) != ""
			rel.incomplete = rel.incomplete || encrypted
			if encrypted && (parameter != "" || !readableValues(string(text))) {
				files, hidden = append(files, hiddenFile(s.show(name), parameter, s.tree.ID(name))), hidden+s.tree.ID(name)
			} else {
				files = append(files, argoFile{File: File{s.show(name), text}, parameter: parameter, missing: err != nil, matched: matched})
			}
		}
	}
	return files, hidden
}

// argoPath resolves a path from the chart, from the root, or from the source that $name refers to.
func (r *argoBuild) argoPath(s *origin, dir, name string) (*origin, string, error) {
	first, rest, _ := strings.Cut(name, "/")
	for _, other := range argoSources(r.node.def.Find("spec")) {
		if first == "$"+other.Find("ref").Text() {
			rest = r.env.expand(rest)
			top, _, _ := strings.Cut(path.Join("/", rest)[1:], "/") // the file itself may be optional
			if appset.IsOpaque(top) {
				top = "."
			}
			s, err := r.open(argoGit(other), top)
			if err != nil {
				return nil, name, err
			}
			return s, s.path(rest), nil
		}
	}
	switch name = r.env.expand(name); {
	case s == nil:
		return nil, path.Join("/", name)[1:], nil
	case path.IsAbs(name):
		return s, s.path(name), nil
	}
	return s, s.path(strings.TrimPrefix(dir+"/", s.root+"/"), name), nil
}

// argoValues merges values files, inline values, parameters and file parameters, in that order.
func (r *argoBuild) argoValues(options checks.Value, env argoEnv, files []argoFile) (values, error) {
	def := r.node.def
	var layers, parameters []File
	for _, f := range files {
		switch {
		case f.missing && f.parameter == "" && manifest.True(options.Find("ignoreMissingValueFiles")):
		case f.missing:
			return nil, manifest.Errorf(def.At(options), "the values file %s does not exist", strings.TrimPrefix(f.Name, external))
		case f.parameter != "":
			parameters = append(parameters, File{f.parameter, f.Text})
		default:
			layers = append(layers, f.File)
		}
	}
	merged, err := valuesFiles(layers)
	if err != nil {
		return nil, err
	}
	text := []byte(options.Find("values").Text())
	if object := options.Find("valuesObject"); object.Exists() {
		text, err = manifest.JSON(object)
	}
	inline, invalid := helm.ParseValues(text)
	if err != nil || invalid != nil {
		return nil, manifest.Errorf(def.At(options), "the inline values are not valid YAML, or not a map")
	}
	merged = helm.MergeValues(merged, inline)
	for forceString, set := range []func(string, values) error{strvals.ParseInto, strvals.ParseIntoString} {
		for _, p := range options.Find("parameters").Items() {
			if manifest.True(p.Find("forceString")) == (forceString == 1) {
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
