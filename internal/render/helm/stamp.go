package helm

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"sigs.k8s.io/yaml"
)

// Stamp replaces the placeholder version in Chart.yaml, as `helm package --version` does.
type Stamp struct {
	Version string
	// AppVersion is true if appVersion gets that version too.
	AppVersion bool
}

// stampedFiles returns the files of the chart with the new version. Local (file://) subcharts with the
// same placeholder version are released together with it, so they get it too.
func (c *Chart) stampedFiles(stamp Stamp) ([]*common.File, error) {
	if stamp.Version == "" {
		return c.root.Raw, nil
	}

	placeholder := c.Version()
	root := cloneChart(c.root)
	stamped := map[string]*chart.Metadata{"Chart.yaml": root.Metadata}
	for _, d := range root.Metadata.Dependencies {
		sub := dependencyNamed(root, d.Name)
		if !strings.HasPrefix(d.Repository, "file://") || sub == nil || sub.Metadata.Version != placeholder {
			continue
		}
		d.Version = stamp.Version
		stamped[path.Join("charts", d.Name+"-"+placeholder, "Chart.yaml")] = sub.Metadata
	}

	files := slices.Clone(c.root.Raw)
	for i, f := range files {
		metadata := stamped[f.Name]
		if metadata == nil {
			continue
		}
		metadata.Version = stamp.Version
		if stamp.AppVersion {
			metadata.AppVersion = stamp.Version
		}
		text, err := yaml.Marshal(metadata)
		if err != nil {
			return nil, fmt.Errorf("set the version in %s: %w", f.Name, err)
		}
		files[i] = &common.File{Name: f.Name, Data: text}
	}
	return files, nil
}
