package fetch

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/repo/v1"
	"sigs.k8s.io/yaml"
)

// indexFolder lists the charts in a local copy (--source URL=PATH) as a Helm repository would. The URL
// of each entry is the path of its archive or folder.
func indexFolder(local string) (*repo.IndexFile, error) {
	const searchDepth = 2
	index := repo.NewIndexFile()
	err := indexCharts(index, local, searchDepth)
	index.SortEntries()
	return index, err
}

// indexCharts adds the archive or chart folder at name, or those up to depth levels below it.
func indexCharts(index *repo.IndexFile, name string, depth int) error {
	metadata, err := readMetadata(name)
	if err != nil {
		return fmt.Errorf("cannot read the chart %s: %w", name, err)
	}
	if metadata != nil {
		index.Entries[metadata.Name] = append(index.Entries[metadata.Name], &repo.ChartVersion{Metadata: metadata, URLs: []string{name}})
	}
	if metadata != nil || depth == 0 {
		return nil
	}
	children, err := os.ReadDir(name)
	for _, child := range children {
		full := filepath.Join(name, child.Name())
		if info, statErr := os.Stat(full); statErr == nil && child.Name()[0] != '.' && (info.IsDir() || filepath.Ext(full) == ".tgz") {
			err = errors.Join(err, indexCharts(index, full, depth-1))
		}
	}
	return err
}

// readMetadata returns nil for a folder that is not a chart.
func readMetadata(name string) (*chart.Metadata, error) {
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		metadata, err := chartutil.LoadChartfile(filepath.Join(name, "Chart.yaml"))
		if errors.Is(err, os.ErrNotExist) {
			return nil, nil
		}
		return metadata, err
	}
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	if metadata := leadingMetadata(data); metadata != nil {
		return metadata, nil
	}
	return archiveMetadata(data)
}

const maxMetadataBytes = 1 << 20

// leadingMetadata reads Chart.yaml without unpacking the rest, if it is the first file, as in the
// archives that Helm creates. Otherwise it returns nil.
func leadingMetadata(data []byte) *chart.Metadata {
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil
	}
	files := tar.NewReader(io.LimitReader(unzipped, maxMetadataBytes))
	first, err := files.Next()
	if err != nil {
		return nil
	}
	if _, name, _ := strings.Cut(first.Name, "/"); name != "Chart.yaml" {
		return nil
	}
	text, err := io.ReadAll(files)
	metadata := new(chart.Metadata)
	if err != nil || yaml.Unmarshal(text, metadata) != nil {
		return nil
	}
	return metadata
}

func archiveMetadata(data []byte) (*chart.Metadata, error) {
	files, err := archive.LoadArchiveFiles(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		if f.Name == "Chart.yaml" {
			metadata := &chart.Metadata{}
			return metadata, yaml.Unmarshal(f.Data, metadata)
		}
	}
	return nil, errors.New("it has no Chart.yaml")
}
