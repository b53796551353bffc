package kustomize

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Chart is an entry of helmCharts. Its paths start at the root of the revision.
type Chart struct {
	Spec model.Value
	// Dir is the chart's folder, "" if it has to be downloaded.
	Dir       string
	Namespace string
	// ValuesFile is "" for the chart's own values.
	ValuesFile       string
	AdditionalValues []string
}

// RemoteBase is a folder of another git repository.
type RemoteBase struct{ URL, Dir, Ref string }

// addChart records an entry of helmCharts as omitted from the build, since kustomize may not run Helm
// here. l is the kustomization that lists it. Omission.Chart is set if this program can render the entry.
func (p *Plan) addChart(l *layer, item model.Value) {
	name := item.Get("name").Text() + item.Get("chartName").Text()
	home := cmp.Or(l.field("helmGlobals").Get("chartHome").Text(), "charts")
	if version := item.Get("version").Text(); version != "" && item.Get("repo").Exists() {
		home = path.Join(home, name+"-"+version)
	}
	c := &Chart{Spec: item, Dir: p.locate(l, path.Join(home, name)), Namespace: item.Get("namespace").Text()}
	for up := l; up != nil; up = up.parent {
		c.Namespace = cmp.Or(c.Namespace, up.field("namespace").Text())
	}
	if file := item.Get("valuesFile").Text(); file != "" {
		c.ValuesFile = p.locate(l, file)
	}
	c.AdditionalValues = lists.Map(manifest.StringItems(item.Get("additionalValuesFiles")), func(file string) string { return p.locate(l, file) })
	files := pathValues("", item)
	o := Omission{
		Reason: unsupportedChart(name), Name: name,
		Digest: manifest.Canonical(item) + p.addOmittedInputs(l, append(files, model.NewValue(manifest.StringNode(path.Join(home, name))))),
	}
	if item.Get("name").Exists() && !item.Get("nameTemplate").Exists() && !slices.ContainsFunc(files, func(file model.Value) bool { return p.locate(l, file.Text()) == "" }) {
		o.Chart = c
	}
	p.omit(l, item, o)
}

// gitURL splits the forms that kustomize accepts into host, path and query.
var gitURL = regexp.MustCompile(`^(?:git::)?((?:https?|ssh)://[^/]+/|\w[\w-]*@[^:/]+[:/]|github\.com[:/])([^?]+)(?:\?(.*))?$`)

// parseRemoteBase returns nil for a URL that names a single file.
func parseRemoteBase(text string) *RemoteBase {
	m := gitURL.FindStringSubmatch(text)
	if m == nil || slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(m[2])) {
		return nil
	}
	host := m[1]
	if strings.HasPrefix(host, "github.com") {
		host = "https://github.com/"
	}
	repository, dir, found := strings.Cut(m[2], "//")
	if !found {
		parts := strings.Split(m[2], "/")
		end := 2 // owner and name
		if i := slices.Index(parts, "_git"); i >= 0 {
			end = i + 2
		} else if i = slices.IndexFunc(parts, func(part string) bool { return strings.HasSuffix(part, ".git") }); i >= 0 {
			end = i + 1
		}
		end = min(end, len(parts))
		repository, dir = path.Join(parts[:end]...), path.Join(parts[end:]...)
	}
	query, _ := url.ParseQuery(m[3]) // kustomize ignores a bad query too
	return &RemoteBase{URL: host + repository, Dir: dir, Ref: cmp.Or(query.Get("ref"), query.Get("version"))}
}

// suppliedPrefix begins the name under which kustomize reads a supplied part.
const suppliedPrefix = ".rollout-pin-supplied-"

// Supply gives the manifests of an omitted part (one that kustomize may not read itself) to the build.
func (p *Plan) Supply(o Omission, text []byte) {
	o.layer.supplied = append(o.layer.supplied, p.addFile(o.layer, text))
	o.layer.suppliedItems = append(o.layer.suppliedItems, o.item)
}

// Mount gives the build the plan of a downloaded remote component, to apply in place of its URL.
func (p *Plan) Mount(o Omission, component *Plan) {
	folder := suppliedPrefix + manifest.Hash(o.Name)
	if p.mounts == nil {
		p.mounts = map[string]*Plan{}
	}
	p.mounts[path.Join(path.Dir(o.layer.file), folder)] = component
	p.encrypted = append(p.encrypted, component.encrypted...)
	o.layer.replace(o.item, path.Join(folder, path.Dir(component.root.file)))
	o.layer.suppliedItems = append(o.layer.suppliedItems, o.item)
}

// GeneratorFile is an entry of files or envs in a configMapGenerator.
type GeneratorFile struct {
	model.Position
	URL string

	layer          *layer
	generator, ref model.Value
	// key is empty for an env file.
	key         string
	placeholder string
}

// SupplyGeneratorFile gives the content of a file, which replaces its placeholder.
func (p *Plan) SupplyGeneratorFile(f GeneratorFile, text []byte) {
	ref := p.addFile(f.layer, text)
	if f.key != "" {
		ref = f.key + "=" + ref
	}
	f.layer.replace(f.ref, ref)
	f.layer.literals[f.generator] = slices.DeleteFunc(f.layer.literals[f.generator], func(literal string) bool { return literal == f.placeholder })
}

// replace makes kustomize read a local name instead of a URL.
func (l *layer) replace(ref model.Value, name string) {
	if l.downloaded == nil {
		l.downloaded = map[model.Value]string{}
	}
	l.downloaded[ref] = name
	l.dropped = slices.DeleteFunc(l.dropped, func(dropped model.Value) bool { return dropped == ref })
}

// addFile puts a file beside a kustomization, and returns its name.
func (p *Plan) addFile(l *layer, text []byte) string {
	name := suppliedPrefix + manifest.Hash(string(text)) + ".yaml"
	if p.supplied == nil {
		p.supplied = map[string][]byte{}
	}
	p.supplied[path.Join(path.Dir(l.file), name)] = text
	p.transforms = true
	return name
}

// isFileURL matches what kustomize tries to get as a single file.
var isFileURL = regexp.MustCompile(`^https?://`).MatchString

// RemotePatch is a file that a kustomization names by its URL, and cannot be built without.
type RemotePatch struct {
	model.Position
	URL string

	layer *layer
	ref   model.Value
}

// hasOwnPath reports whether a path is in the kustomization itself, and not in a plugin's configuration.
func (l *layer) hasOwnPath(ref model.Value) bool {
	return slices.Contains(pathValues("", l.value), ref)
}

// SupplyPatches gets all RemotePatches, so that the plan can be built. If one is not available,
// the text of get's error becomes that of Err.
func (p *Plan) SupplyPatches(get func(url string) ([]byte, error)) {
	if !p.awaitsPatches {
		return
	}
	p.Err = nil
	p.entries = nil // they were read without these patches
	for _, patch := range p.RemotePatches {
		text, err := get(patch.URL)
		if err != nil {
			p.fail(patch.Position, err.Error())
			continue
		}
		patch.layer.replace(patch.ref, p.addFile(patch.layer, text))
	}
	p.Remote, p.awaitsPatches = p.Err != nil, false
}
