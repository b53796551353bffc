package renderversion

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// pinText turns the flags of `render-version init` into the text of a new renderpin.yaml. It says what
// to render and where the version is. The digests of the output are added after rendering.
func (o *renderInitOptions) pinText() ([]byte, error) {
	spec := render.PinSpec{IgnorePaths: o.paths.ignorePaths, SecretPaths: o.paths.secretPaths, OpenEmbedded: o.paths.openEmbedded}
	var casesErr, versionErr error
	spec.Cases, casesErr = o.pinCases()
	spec.VersionFrom, versionErr = o.versionSource()
	folder, err := realpath.Canonical(cmp.Or(o.chart.Path, filepath.Dir(o.pinFile)))
	if err := cmp.Or(casesErr, versionErr, err); err != nil {
		return nil, err
	}
	if chart := o.chart; chart.Path != "" {
		chart.Path = o.relativeToPin(chart.Path)
		// Store the default, so that a new release of this program renders the same output.
		chart.KubeVersion = cmp.Or(chart.KubeVersion, helm.DefaultKubeVersion())
		spec.Chart = &chart
		spec.IgnorePaths = append(spec.IgnorePaths, chartLabelGlob)
	}
	text := bytes.NewBufferString("# Check with `kubectl rollout-pin render-version check`. When the output changes,\n" +
		"# raise the version and run `kubectl rollout-pin render-version pin`.\n")
	if spec.Chart == nil {
		text.WriteString("# Generate the rendered files again before each `check` or `pin`, which only read them.\n")
	}
	encoder := yaml.NewEncoder(text)
	encoder.SetIndent(2)
	err = encoder.Encode(render.Pin{APIVersion: render.PinAPIVersion, Kind: render.PinKind, Metadata: render.PinMeta{Name: filepath.Base(folder)}, Spec: spec})
	return text.Bytes(), err
}

// chartLabelGlob matches the label helm.sh/chart. It repeats the chart's version, so it is ignored.
const chartLabelGlob = "/**/helm.sh~1chart"

// pinCases returns the sets of inputs whose output the pin file records:
//
//	--case worker=a.yaml,b.yaml   the case "worker"
//	--values ci/gpu-values.yaml   the case "gpu"
//	a.yaml b.yaml                 the case "default", which a chart without values files gets too
func (o *renderInitOptions) pinCases() ([]render.PinCase, error) {
	var cases []render.PinCase
	for _, text := range o.cases {
		name, files, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return nil, fmt.Errorf("--case %s: use NAME=FILE,FILE", text)
		}
		cases = o.appendCase(cases, name, strings.FieldsFunc(files, func(r rune) bool { return r == ',' }))
	}
	for _, files := range o.valuesFiles() {
		last := filepath.Base(files[len(files)-1])
		cases = o.appendCase(cases, strings.TrimSuffix(strings.TrimSuffix(last, filepath.Ext(last)), "-values"), files)
	}
	if len(cases) == 0 || len(o.renders) > 0 {
		cases = o.appendCase(cases, "default", o.renders)
	}
	return cases, nil
}

// appendCase adds a case, and numbers its name if that is taken. The files are the values of the chart
// or, without a chart, output that the user has rendered.
func (o *renderInitOptions) appendCase(cases []render.PinCase, name string, files []string) []render.PinCase {
	c := render.PinCase{Name: name}
	for n := 2; slices.ContainsFunc(cases, func(other render.PinCase) bool { return other.Name == c.Name }); n++ {
		c.Name = fmt.Sprintf("%s-%d", name, n)
	}
	if o.chart.Path != "" {
		c.Values = lists.Map(files, o.relativeToPin)
	} else {
		c.Renders = lists.Map(files, o.relativeToPin)
	}
	return append(cases, c)
}

// valuesFiles lists the files of each unnamed case of a chart.
func (o *renderInitOptions) valuesFiles() [][]string {
	if o.chart.Path == "" || len(o.values)+len(o.cases) > 0 {
		return lists.Map(o.values, func(files string) []string { return strings.Split(files, ",") })
	}
	found, _ := fs.Glob(os.DirFS(o.chart.Path), "ci/*-values.yaml") // The pattern is valid.
	return lists.Map(found, func(name string) []string { return []string{filepath.Join(o.chart.Path, name)} })
}

func (o *renderInitOptions) versionSource() (render.VersionFrom, error) {
	from := o.versionFrom
	if from == "" && o.chart.Path == "" {
		return render.VersionFrom{Value: yaml.Node{Kind: yaml.ScalarNode, Value: "1"}}, nil
	}
	from = cmp.Or(from, filepath.Join(o.chart.Path, "Chart.yaml")+":version")
	file, name, _ := strings.CutLast(from, ":")
	if file == "" || name == "" {
		return render.VersionFrom{}, fmt.Errorf("--version-from %s: use FILE.go:CONSTANT or FILE.yaml:FIELD", from)
	}
	file = o.relativeToPin(file)
	if filepath.Ext(file) == ".go" {
		return render.VersionFrom{GoConst: &render.GoConstSource{File: file, Name: name}}, nil
	}
	return render.VersionFrom{Field: &render.FieldSource{File: file, Path: name}}, nil
}

// relativeToPin returns a path relative to the pin file or, if that is impossible, unchanged.
func (o *renderInitOptions) relativeToPin(name string) string {
	dir, dirErr := realpath.Canonical(filepath.Dir(o.pinFile))
	absolute, nameErr := realpath.Canonical(name)
	if relative, err := filepath.Rel(dir, absolute); cmp.Or(dirErr, nameErr, err) == nil {
		return filepath.ToSlash(relative)
	}
	return name
}
