package helm

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// Chart is a loaded chart with its dependencies. It is safe for concurrent use.
type Chart struct {
	root *chart.Chart
	// files is keyed by pointer because Helm copies and renames aliased charts,
	// but shares their files.
	files map[*common.File]*sourceFile
	// identity changes with the content or the path of any file.
	identity func() string
}

func newChart(root *chart.Chart, files map[*common.File]*sourceFile) *Chart {
	c := &Chart{root: root, files: files}
	c.identity = sync.OnceValue(func() string { return c.Digest() + c.digestOfFolders(root) })
	return c
}

// sourceFile is what Helm does not record about a file of a chart.
type sourceFile struct {
	path   string
	schema *valuesSchema // of values.schema.json
	// templateFile is nil for any other file.
	*templateFile
}

// templateFile parses a template lazily: program for Helm's engine, and parsed for package partial.
type templateFile struct {
	text string
	// program is nil if the template does not parse.
	program func() *sandbox.Program
	parsed  func() (*partial.File, error)
}

func newTemplateFile(path, text string) *templateFile {
	instrument := func() *sandbox.Program {
		p, _ := sandbox.Instrument(path, text) // loading has checked it, and Helm reports a syntax error
		return p
	}
	parse := func() (*partial.File, error) { return partial.Parse(path, text) }
	return &templateFile{text: text, program: sync.OnceValue(instrument), parsed: sync.OnceValues(parse)}
}

// Name returns the name in Chart.yaml.
func (c *Chart) Name() string { return c.root.Name() }

// Version returns the version in Chart.yaml.
func (c *Chart) Version() string { return c.root.Metadata.Version }

// Digest changes with any file of the chart.
func (c *Chart) Digest() string {
	sum := sha256.New()
	for _, f := range c.root.Raw {
		fmt.Fprintf(sum, "%s %d %s", unicode17.Quote(f.Name), len(f.Data), f.Data)
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// Library reports whether the chart only defines templates for other charts.
func (c *Chart) Library() bool { return c.root.Metadata.Type == "library" }

// File returns a file by its path within the chart, unless .helmignore excludes it.
func (c *Chart) File(name string) ([]byte, bool) {
	if f := rawFile(c.root, name); f != nil {
		return f.Data, true
	}
	return nil, false
}

// FileNames lists the paths that File finds.
func (c *Chart) FileNames() []string {
	names := make([]string, len(c.root.Raw))
	for i, f := range c.root.Raw {
		names[i] = f.Name
	}
	return names
}

// Archive packages the chart with its dependencies. The same files give the same bytes.
func (c *Chart) Archive() ([]byte, error) { return c.StampedArchive(Stamp{}) }

// StampedArchive is Archive with another version, unless the stamp is zero.
func (c *Chart) StampedArchive(stamp Stamp) ([]byte, error) {
	files, err := c.stampedFiles(stamp)
	if err != nil {
		return nil, err
	}

	var out bytes.Buffer
	// It stays in memory, and is unpacked at once.
	zipped, _ := gzip.NewWriterLevel(&out, gzip.NoCompression) // that is a valid level
	archive := tar.NewWriter(zipped)
	for _, f := range files {
		if err := archive.WriteHeader(&tar.Header{Name: c.Name() + "/" + f.Name, Mode: 0o644, Size: int64(len(f.Data))}); err != nil {
			return nil, err
		}
		if _, err := archive.Write(f.Data); err != nil {
			return nil, err
		}
	}
	err = errors.Join(archive.Close(), zipped.Close())
	return out.Bytes(), err
}

// ParseValues reads a values file as `helm --values` does.
func ParseValues(data []byte) (map[string]any, error) {
	if err := sandbox.CheckYAML(string(data)); err != nil {
		return nil, sandboxError(err)
	}
	values, err := loader.LoadValues(bytes.NewReader(data))
	if err != nil {
		return nil, errors.New(yamlProblem(err.Error()))
	}
	return values, nil
}

// MergeValues returns base with override on top, as repeating --values does.
func MergeValues(base, override map[string]any) map[string]any {
	return loader.MergeMaps(base, override)
}

func rawFile(c *chart.Chart, name string) *common.File {
	file, _ := lists.Find(c.Raw, func(f *common.File) bool { return f.Name == name })
	return file
}

// cloneChart copies the parts of a chart that Helm's dependency processing modifies.
func cloneChart(c *chart.Chart) *chart.Chart {
	clone, metadata := *c, *c.Metadata
	metadata.Dependencies = slices.Clone(metadata.Dependencies)
	for i, d := range metadata.Dependencies {
		metadata.Dependencies[i] = new(*d)
	}
	clone.Metadata = &metadata
	clone.SetDependencies()
	for _, sub := range c.Dependencies() {
		clone.AddDependency(cloneChart(sub))
	}
	return &clone
}

// Data returns the files of the chart and its dependencies that templates can take manifests
// from. That leaves out Markdown, and the comments of values.yaml, which often show examples.
func (c *Chart) Data() (texts [][]byte) {
	for queue := []*chart.Chart{c.root}; len(queue) > 0; queue = append(queue[1:], queue[0].Dependencies()...) {
		for _, f := range queue[0].Files {
			if !markdownFile.MatchString(f.Name) {
				texts = append(texts, f.Data)
			}
		}
		if f := rawFile(queue[0], "values.yaml"); f != nil {
			texts = append(texts, WithoutComments(f.Data))
		}
	}
	return texts
}

// Mentions reports whether the path or the content of a file has a text. That includes the dependencies, and
// leaves out Markdown.
func (c *Chart) Mentions(text string) bool {
	for f, source := range c.files {
		if (strings.Contains(source.path, text) || bytes.Contains(f.Data, []byte(text))) && !markdownFile.MatchString(f.Name) {
			return true
		}
	}
	return false
}

var markdownFile = regexp.MustCompile(`\.md(?:\.gotmpl)?$`)

// WithoutComments empties the lines that hold only a comment. It keeps one that may have an action,
// since that may be in a text for `tpl`.
func WithoutComments(values []byte) []byte {
	out := make([]byte, 0, len(values))
	for line := range bytes.Lines(values) {
		content := bytes.TrimSuffix(line, []byte("\n"))
		isComment := bytes.HasPrefix(bytes.TrimLeft(content, " \t"), []byte("#"))
		if isComment && !bytes.Contains(content, []byte("{{")) && !bytes.HasSuffix(content, []byte("{")) {
			line = line[len(content):]
		}
		out = append(out, line...)
	}
	return out
}

// Templates returns the templates of the chart and its dependencies, by Manifest.Template.
func (c *Chart) Templates() map[string]string {
	out := map[string]string{}
	for _, source := range c.files {
		if source.templateFile != nil {
			out[source.path] = source.text
		}
	}
	return out
}
