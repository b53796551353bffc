package helm

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/ignore"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// Limits on a chart together with its dependencies.
const (
	maxChartBytes    = 100 << 20 // as in Helm
	maxChartFiles    = 20_000
	maxFolderDepth   = 32
	maxSubcharts     = 1000
	maxTemplateBytes = 5 << 20
)

// SilenceLog discards the standard logger's output. Helm uses it for warnings that quote
// values, which may be secret, and has no option to stop that.
func SilenceLog() { log.SetOutput(io.Discard) }

// Load reads the chart at dir, a folder or an archive in fsys, and adds the
// dependencies that are not vendored. remote may be nil.
func Load(ctx context.Context, fsys fs.FS, dir string, remote Resolver) (*Chart, error) {
	return newLoader(fsys).load(ctx, dir, remote)
}

// LoadLocked is Load as Flux does it: Chart.lock names the dependencies even if Chart.yaml
// has changed since it was written.
func LoadLocked(ctx context.Context, fsys fs.FS, dir string, remote Resolver) (*Chart, error) {
	l := newLoader(fsys)
	l.followsStaleLock = true
	return l.load(ctx, dir, remote)
}

func (l *chartLoader) load(ctx context.Context, dir string, remote Resolver) (*Chart, error) {
	dir = path.Clean(dir)
	root, err := l.loadPath(ctx, dir)
	if err != nil {
		return nil, err
	}
	if err := l.addDependencies(ctx, root, dir, remote); err != nil {
		return nil, err
	}
	return l.finish(root)
}

// LoadArchive reads a packaged chart, which must contain its dependencies.
func LoadArchive(data []byte) (*Chart, error) {
	l := newLoader(nil)
	root, err := l.loadArchive(data, "")
	if err != nil {
		return nil, err
	}
	if missing := missingDependencies(root, false); len(missing) > 0 {
		return nil, NewFault(root.Name()+"/Chart.yaml", fmt.Sprintf("the archive lacks the dependency %s; package the chart again", missing[0].Name))
	}
	return l.finish(root)
}

type chartLoader struct {
	fsys    fs.FS
	files   map[*common.File]*sourceFile
	bytes   int64
	entries int
	// followsStaleLock is true if a stale Chart.lock counts.
	followsStaleLock bool
}

func newLoader(fsys fs.FS) *chartLoader {
	SilenceLog()
	return &chartLoader{fsys: fsys, files: map[*common.File]*sourceFile{}}
}

func (l *chartLoader) finish(root *chart.Chart) (*Chart, error) {
	if countInstances(root) > maxSubcharts {
		return nil, limitError(l.files[rawFile(root, "Chart.yaml")].path, "the chart has more than %d subcharts", maxSubcharts)
	}
	return &Chart{root: root, files: l.files}, nil
}

// addToSize adds a file or folder to the size of the chart.
func (l *chartLoader) addToSize(name string, size int64) error {
	l.bytes += size
	l.entries++
	if l.bytes > maxChartBytes || l.entries > maxChartFiles {
		return limitError(name, "the chart has more than %d MiB or %d files; list what it does not need in .helmignore", maxChartBytes>>20, maxChartFiles)
	}
	return nil
}

func (l *chartLoader) loadPath(ctx context.Context, name string) (*chart.Chart, error) {
	info, err := fs.Stat(l.fsys, name)
	if err != nil {
		return nil, fileError(name, err)
	}
	if !info.IsDir() {
		data, err := l.readFile(name, info)
		if err != nil {
			return nil, err
		}
		c, err := l.loadArchive(data, "")
		return c, inFile(name, err)
	}
	if _, err := fs.Stat(l.fsys, path.Join(name, "Chart.yaml")); err != nil {
		return nil, fileError(path.Join(name, "Chart.yaml"), err)
	}
	rules, err := l.ignoreRules(path.Join(name, ignore.HelmIgnore))
	if err != nil {
		return nil, err
	}
	files, err := l.readFolder(ctx, name, "", rules)
	if err != nil {
		return nil, err
	}
	return l.assemble(files, func(string) string { return name })
}

func (l *chartLoader) ignoreRules(name string) (*ignore.Rules, error) {
	var data []byte
	info, err := fs.Stat(l.fsys, name)
	if err == nil {
		data, err = l.readFile(name, info)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fileError(name, err)
	}
	rules, err := ignore.Parse(bytes.NewReader(data))
	if err != nil {
		return nil, fileError(name, err)
	}
	rules.AddDefaults()
	return rules, nil
}

func (l *chartLoader) readFile(name string, info fs.FileInfo) ([]byte, error) {
	if !info.Mode().IsRegular() {
		return nil, NewFault(name, "not a regular file")
	}
	if err := l.addToSize(name, info.Size()); err != nil {
		return nil, err
	}
	data, err := fs.ReadFile(l.fsys, name)
	if err != nil {
		return nil, fileError(name, err)
	}
	return bytes.TrimPrefix(data, []byte("\xef\xbb\xbf")), nil
}

func (l *chartLoader) readFolder(ctx context.Context, root, sub string, rules *ignore.Rules) ([]*archive.BufferedFile, error) {
	dir := path.Join(root, sub)
	if strings.Count(sub, "/") >= maxFolderDepth {
		return nil, limitError(dir, "folders nest more than %d deep; look for a symbolic link to a parent folder", maxFolderDepth)
	}
	if err := errors.Join(ctx.Err(), l.addToSize(dir, 0)); err != nil {
		return nil, err
	}
	entries, err := fs.ReadDir(l.fsys, dir)
	if err != nil {
		return nil, fileError(dir, err)
	}
	var files []*archive.BufferedFile
	for _, entry := range entries {
		name, full := path.Join(sub, entry.Name()), path.Join(dir, entry.Name())
		// Decide before Stat where possible, so that an ignored file is no input of the chart.
		if entry.Name() == ".git" || rules.Ignore(name, entryType{dir: entry.IsDir()}) {
			continue
		}
		info, err := fs.Stat(l.fsys, full)
		switch {
		case err != nil:
			return nil, fileError(full, err)
		case rules.Ignore(name, info):
			continue
		case info.IsDir():
			nested, err := l.readFolder(ctx, root, name, rules)
			if err != nil {
				return nil, err
			}
			files = append(files, nested...)
		default:
			data, err := l.readFile(full, info)
			if err != nil {
				return nil, err
			}
			files = append(files, &archive.BufferedFile{Name: name, Data: data})
		}
	}
	return files, nil
}

// entryType answers the one question that ignore rules ask of a file.
type entryType struct {
	fs.FileInfo
	dir bool
}

func (e entryType) IsDir() bool { return e.dir }

// loadArchive reports the files of an archive as if it were unpacked in parent.
func (l *chartLoader) loadArchive(data []byte, parent string) (*chart.Chart, error) {
	files, err := archive.LoadArchiveFiles(bytes.NewReader(data))
	if err != nil {
		return nil, NewFault("", "cannot read the chart archive: "+err.Error())
	}
	for _, f := range files {
		if err := l.addToSize("", int64(len(f.Data))); err != nil {
			return nil, err
		}
	}
	return l.assemble(files, func(name string) string { return path.Join(parent, name) })
}

// assemble builds a chart from its files. Subcharts are loaded here rather than by Helm
// so that they have a fixed order, known paths and one size limit between them.
// folderOf gives the chart's folder for messages. That of an archive is named after the chart, and so is
// known only once Chart.yaml is parsed.
func (l *chartLoader) assemble(files []*archive.BufferedFile, folderOf func(chartName string) string) (*chart.Chart, error) {
	var ownFiles []*archive.BufferedFile
	var vendored []*common.File
	subcharts := map[string][]*archive.BufferedFile{}
	for _, f := range files {
		if err := checkFile(f); err != nil {
			return nil, limitError(path.Join(folderOf(""), f.Name), "%v", err)
		}
		rest, ok := strings.CutPrefix(f.Name, "charts/")
		if !ok || path.Ext(rest) == ".prov" {
			ownFiles = append(ownFiles, f)
			continue
		}
		vendored = append(vendored, &common.File{Name: f.Name, Data: f.Data})
		sub, name, _ := strings.Cut(rest, "/") // name is empty for an archive
		if isIgnoredByHelm := strings.HasPrefix(sub, "_") || strings.HasPrefix(sub, "."); !isIgnoredByHelm {
			subcharts[sub] = append(subcharts[sub], &archive.BufferedFile{Name: name, Data: f.Data})
		}
	}
	c, err := loader.LoadFiles(ownFiles)
	dir := folderOf(c.Name())
	if err != nil {
		return nil, loadError(dir, err)
	}
	if rawFile(c, "Chart.yaml") == nil {
		return nil, fileError(path.Join(dir, "Chart.yaml"), fs.ErrNotExist)
	}
	if err := l.prepareFiles(c, dir); err != nil {
		return nil, err
	}
	c.Raw = append(c.Raw, vendored...)
	for _, name := range slices.Sorted(maps.Keys(subcharts)) {
		sub, err := l.loadSubchart(subcharts[name], path.Join(dir, "charts", name))
		if err != nil {
			return nil, err
		}
		c.AddDependency(sub)
	}
	return c, nil
}

// checkFile refuses a file that would take too much memory to parse.
func checkFile(f *archive.BufferedFile) error {
	if len(f.Data) > maxTemplateBytes && strings.HasPrefix(f.Name, "templates/") {
		return fmt.Errorf("the template is larger than %d MiB", maxTemplateBytes>>20)
	}
	if slices.Contains([]string{"Chart.yaml", "Chart.lock", "requirements.yaml", "requirements.lock", "values.yaml", schemaFile}, f.Name) {
		return sandbox.CheckYAML(string(f.Data))
	}
	return nil
}

func (l *chartLoader) loadSubchart(files []*archive.BufferedFile, name string) (*chart.Chart, error) {
	if strings.Count(name, "charts/") > maxFolderDepth {
		return nil, limitError(name, "subcharts nest more than %d deep", maxFolderDepth)
	}
	if path.Ext(name) != ".tgz" {
		return l.assemble(files, func(string) string { return name })
	}
	c, err := l.loadArchive(files[0].Data, path.Dir(name))
	return c, inFile(name, err)
}

// prepareFiles does the work that all releases of a chart share.
func (l *chartLoader) prepareFiles(c *chart.Chart, dir string) error {
	for _, f := range slices.Concat(c.Raw, c.Files, c.Templates) {
		l.files[f] = &sourceFile{path: path.Join(dir, f.Name)}
	}
	if f := rawFile(c, schemaFile); f != nil {
		l.files[f].schema = newValuesSchema(f.Data)
	}
	for _, f := range c.Templates {
		file := l.files[f]
		file.templateFile = newTemplateFile(file.path, string(f.Data))
		if err := sandbox.CheckTemplate(file.path, file.text); err != nil {
			return sandboxError(err)
		}
		f.Data = nil // Chart.instrument gives the engine the text, with its resource checks
	}
	return nil
}
