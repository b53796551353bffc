package argocd

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// readValuesFiles reads the files that the Helm options of a source name, and records them as inputs:
//
//	valueFiles:
//	- values-east.yaml                 # in the chart
//	- $config/sizes/*.yaml             # in the source that has `ref: config`
//	- https://example.com/values.yaml  # not read
//	fileParameters:
//	- {name: script, path: setup.sh}   # the whole text becomes one value
//
// The chart is in the folder dir of chartSource, which is nil if the chart is not read from git.
func (r *sourceBuild) readValuesFiles(source model.Value, chartSource *render.Source, dir string) helmFiles {
	options := source.Find("helm")
	var read helmFiles
	for _, entry := range append(options.Find("valueFiles").Items(), options.Find("fileParameters").Items()...) {
		parameter := entry.Find("name").Text() // empty for an entry of valueFiles, which is only a path
		written, isURL := withoutSecretsScheme(cmp.Or(entry.Find("path").Text(), entry.Text()))
		if isURL {
			read.addUnreadable(written, parameter, written)
			continue
		}

		switch s, name, err := r.resolvePath(chartSource, dir, written); {
		case err != nil:
			r.AddGap(render.UnavailableGap(err))
			read.addUnreadable(name, parameter, name)
		case s == nil:
			read.add(helmFile{File: render.File{Name: name}, parameter: parameter, packaged: true})
		default:
			r.readFromGit(&read, s, name, parameter)
		}
	}
	return read
}

// helmFiles are the files of one source, in the order in which Argo CD passes them to Helm.
type helmFiles struct {
	files []helmFile
	// hasCiphertext is true if SOPS has encrypted one of them, or some of its values.
	hasCiphertext bool
	// unreadableFingerprint changes with the files that are remote or encrypted as a whole. It is "" if
	// there are none.
	unreadableFingerprint string
}

// helmFile is an entry of valueFiles or fileParameters.
type helmFile struct {
	render.File
	// parameter is the name of the value that an entry of fileParameters sets.
	parameter string
	fromGlob  bool

	// At most one of these is true, and says why there is no text.
	packaged   bool // it is in the archive of a published chart, which is loaded later
	missing    bool // it does not exist
	unreadable bool // it holds values of which not even the keys are known
}

func (f helmFile) isValuesFile() bool { return f.parameter == "" }

func (h *helmFiles) add(f helmFile) { h.files = append(h.files, f) }

// addUnreadable adds a file with unknown content. A file parameter sets only one value, which gets a placeholder.
func (h *helmFiles) addUnreadable(name, parameter, fingerprint string) {
	f := helmFile{File: render.File{Name: name}, parameter: parameter}
	if f.isValuesFile() {
		f.unreadable = true
	} else {
		f.Text = []byte(chart.HiddenValue(fingerprint))
	}
	h.add(f)
	h.unreadableFingerprint += fingerprint
}

// withoutSecretsScheme takes the path from an entry for the helm-secrets plugin, such as secrets://values.yaml
// or secrets+age-import://key.txt?values.yaml. isURL is true for any other scheme.
func withoutSecretsScheme(entry string) (name string, isURL bool) {
	scheme, rest, hasScheme := strings.Cut(entry, "://")
	if hasScheme && strings.HasPrefix(scheme, "secrets") {
		return rest[strings.LastIndex(rest, "?")+1:], false
	}
	return entry, hasScheme
}

// readFromGit adds the files that a path or pattern names in a source.
func (r *sourceBuild) readFromGit(into *helmFiles, s *render.Source, pattern, parameter string) {
	isValuesFile := parameter == ""
	hasPlaceholder := appset.IsOpaque(pattern) // for an unknown parameter of an ApplicationSet's generator
	isPattern := hasPlaceholder || isValuesFile && isGlob(pattern)

	names := []string{pattern}
	if isPattern {
		names = r.matchFiles(s, pattern)
	}
	if hasPlaceholder {
		r.clusterFiles = append(r.clusterFiles, names)
		if slices.Contains(names, r.clusterFile) || r.clusterFile == noClusterFile {
			names = lists.Filter(names, func(name string) bool { return name == r.clusterFile })
		}
	}
	// These calls only record the files as inputs. The loop below gets their text.
	if isValuesFile {
		chart.ReadValues(r.Recipe, s, names)
	} else {
		r.Read(s, names...)
	}
	if len(names) == 0 && !hasPlaceholder {
		into.add(helmFile{File: render.File{Name: s.Show(pattern)}, missing: true})
	}

	for _, name := range inGlobOrder(pattern, names) {
		text, err := r.readShared(s.Tree, name, hasPlaceholder)
		r.Content |= manifest.ContentMentionedIn(string(text))
		isEncrypted := render.IsHidden(string(text))
		into.hasCiphertext = into.hasCiphertext || isEncrypted

		hasReadableKeys := isValuesFile && chart.ReadableValues(string(text))
		if isEncrypted && !hasReadableKeys {
			into.addUnreadable(s.Show(name), parameter, s.Tree.ID(name))
		} else {
			into.add(helmFile{File: render.File{Name: s.Show(name), Text: text}, parameter: parameter, missing: err != nil, fromGlob: isPattern})
		}
	}
}

type sharedFileKey struct {
	tree *revision.Tree
	name string
}

// readShared returns the content of a file. The file of a cluster is read only once, since every ApplicationSet may
// name it.
func (r *sourceBuild) readShared(t *revision.Tree, name string, isOfCluster bool) ([]byte, error) {
	read := func() ([]byte, error) { return t.ReadFile(name) }
	if isOfCluster {
		read = render.OncePerGraph(r.Graph, sharedFileKey{t, name}, func() func() ([]byte, error) { return sync.OnceValues(read) })
	}
	return read()
}

// resolvePath returns the source that holds a file, and its path there. The entry may start at the chart,
// at the root of chartSource, or at another source ($ref). The returned source is nil for a file in a
// published chart.
func (r *sourceBuild) resolvePath(chartSource *render.Source, dir, name string) (*render.Source, string, error) {
	first, rest, _ := strings.Cut(name, "/")
	for _, other := range sourcesOf(r.Definition().Find("spec")) {
		if first == "$"+other.Find("ref").Text() {
			rest = r.env.expand(rest)
			// Open recognizes this repository by a path that exists. The file may be optional, so its top folder is used.
			top, _, _ := strings.Cut(cleanBelowRoot(rest), "/")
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
	case chartSource == nil:
		return nil, cleanBelowRoot(name), nil
	case path.IsAbs(name):
		return chartSource, chartSource.Path(name), nil
	}
	dirInSource := strings.TrimPrefix(dir+"/", chartSource.Root+"/")
	return chartSource, chartSource.Path(dirInSource, name), nil
}

// cleanBelowRoot cleans a path, and drops any leading "/" and "../".
func cleanBelowRoot(name string) string { return path.Join("/", name)[1:] }
