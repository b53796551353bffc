package helm

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"log"
	"path"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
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

// chartLoader loads a chart with its subcharts. Unlike Helm's loader, it reads only from fsys.
type chartLoader struct {
	fsys fs.FS
	// files has the path for messages, and the prepared template or schema, of each of Helm's files.
	files map[*common.File]*sourceFile
	// bytes and entries count what has been read so far, against maxChartBytes and maxChartFiles.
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
	return newChart(root, l.files), nil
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
