package helm

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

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
		sub, name, _ := strings.Cut(rest, "/")                            // name is empty for an archive
		if !strings.HasPrefix(sub, "_") && !strings.HasPrefix(sub, ".") { // Helm ignores subcharts whose names begin with _ or a dot.
			subcharts[sub] = append(subcharts[sub], &archive.BufferedFile{Name: name, Data: f.Data})
		}
	}
	c, err := loader.LoadFiles(ownFiles)
	dir := folderOf(c.Name())
	if err != nil {
		return nil, loadError(dir, ownFiles, err)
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
