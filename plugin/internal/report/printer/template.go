package printer

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8sjson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/printers"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

const (
	customColumns     = "custom-columns"
	customColumnsFile = "custom-columns-file"
)

// inlineFormats maps each kubectl format that names a template file to the one that takes the template
// itself.
var inlineFormats = map[string]string{"go-template-file": "go-template", "templatefile": "go-template", "jsonpath-file": "jsonpath"}

// TemplateFormats lists the kubectl formats that take a template, as in jsonpath=TEMPLATE.
func TemplateFormats() []string {
	return append(genericclioptions.NewKubeTemplatePrintFlags().AllowedFormats(), customColumns, customColumnsFile)
}

// Template prints the JSON form of a value with a user's template, as kubectl does.
type Template struct {
	print func(io.Writer, map[string]any) error
	// printRows, if set, is like print without the headers.
	printRows func(io.Writer, map[string]any) error
}

// NewTemplate parses a format such as jsonpath=TEMPLATE. It returns nil if the format is not one of
// TemplateFormats.
func NewTemplate(format string) (*Template, error) {
	name, text, _ := strings.Cut(format, "=")
	switch {
	case !slices.Contains(TemplateFormats(), name):
		return nil, nil
	case text == "":
		return nil, fmt.Errorf("-o %s needs a template: -o %s=TEMPLATE", name, name)
	case name == customColumnsFile:
		data, err := inputfile.Read(text, maxTemplateFile)
		if err != nil {
			return nil, fmt.Errorf("-o %s: %w", name, err)
		}
		return columnsFile(string(data))
	case name == customColumns:
		return newColumns(text)
	case inlineFormats[name] != "":
		data, err := inputfile.ReadFreeText(text, maxTemplateFile)
		if err != nil {
			return nil, fmt.Errorf("-o %s: %w", name, err)
		}
		format = inlineFormats[name] + "=" + string(data)
	}
	p, err := genericclioptions.NewKubeTemplatePrintFlags().ToPrinter(format)
	if err != nil {
		return nil, fmt.Errorf("-o %s: %w", name, err)
	}
	return &Template{print: func(w io.Writer, data map[string]any) error {
		return p.PrintObj(&unstructured.Unstructured{Object: data}, w)
	}}, nil
}

// YAML returns a Template that prints the whole value as YAML.
func YAML() *Template {
	return &Template{print: func(w io.Writer, data map[string]any) error {
		text, err := yaml.Marshal(data)
		if err != nil {
			return fmt.Errorf("encode report: %w", err)
		}
		if text, err = display.SanitizeYAML(text); err != nil {
			return err
		}
		_, err = w.Write(text)
		return err
	}}
}

// Print writes a value, whose JSON form must be an object. It adds no final newline.
func (t *Template) Print(w io.Writer, v any) error {
	data, err := toJSONMap(v)
	if err != nil {
		return err
	}
	addKindAndMetadata(data)
	var out bytes.Buffer
	if err := t.print(&out, data); err != nil {
		return err
	}
	_, err = io.WriteString(w, display.CleanTerminal(out.String(), false))
	return err
}

func toJSONMap(v any) (map[string]any, error) {
	var b bytes.Buffer
	if err := document.EncodeJSON(&b, v, ""); err != nil {
		return nil, err
	}
	out := map[string]any{}
	if err := k8sjson.Unmarshal(b.Bytes(), &out); err != nil {
		return nil, fmt.Errorf("encode report: %w", err)
	}
	return out, nil
}

// addKindAndMetadata gives pools the fields of a Kubernetes object, since users try templates such as
// {.metadata.name} first.
func addKindAndMetadata(data map[string]any) {
	if data["kind"] != "ExplainReport" {
		return
	}
	for _, row := range poolRows(data) {
		pool, ok := row.(map[string]any)
		if !ok {
			continue
		}
		if id, ok := pool["nodePool"]; ok {
			pool["kind"], pool["metadata"] = document.NodePoolKind, id
		} else {
			pool["metadata"] = map[string]any{"namespace": pool["namespace"], "name": pool["name"]}
		}
	}
}

// poolRows returns the NodePools (items) and the Cluster API pools of a report.
func poolRows(data map[string]any) []any {
	items, _ := data["items"].([]any)
	pools, _ := data["pools"].([]any)
	return slices.Concat(items, pools)
}

// Report prints a document.
func (t *Template) Report(w io.Writer, doc document.Document, _ document.Context) error {
	if d, ok := doc.(*explain.Explain); ok && d.NoHeaders && t.printRows != nil {
		return (&Template{print: t.printRows}).Print(w, doc)
	}
	return t.Print(w, doc)
}

// templateColumns are headers with paths.
type templateColumns struct {
	headers []string
	paths   []*jsonpath.JSONPath
}

// newColumns parses HEADER:PATH,HEADER:PATH.
func newColumns(text string) (*Template, error) {
	var c templateColumns
	for _, column := range strings.Split(text, ",") {
		header, path, ok := strings.Cut(column, ":")
		if !ok || header == "" || path == "" {
			return nil, fmt.Errorf("-o custom-columns: %q is not HEADER:PATH", column)
		}
		if err := c.add(header, path); err != nil {
			return nil, err
		}
	}
	return &Template{print: c.print, printRows: c.printRows}, nil
}

// columnsFile reads a line of headers and one of paths.
func columnsFile(text string) (*Template, error) {
	lines := strings.SplitN(strings.TrimSpace(text), "\n", 2)
	if len(lines) < 2 {
		return nil, errors.New("-o custom-columns-file: the file needs a line of headers and one of paths")
	}
	headers, paths := strings.Fields(lines[0]), strings.Fields(lines[1])
	if len(headers) != len(paths) {
		return nil, fmt.Errorf("-o custom-columns-file: %d headers and %d paths", len(headers), len(paths))
	}
	var c templateColumns
	for i := range headers {
		if err := c.add(headers[i], paths[i]); err != nil {
			return nil, err
		}
	}
	return &Template{print: c.print, printRows: c.printRows}, nil
}

func (c *templateColumns) add(header, path string) error {
	p, err := document.NewPath(path)
	if err != nil {
		return fmt.Errorf("-o custom-columns: %w", err)
	}
	c.headers = append(c.headers, header)
	c.paths = append(c.paths, p)
	return nil
}

// print writes a row for each pool, or a single row if the report has no list of items.
func (c templateColumns) print(out io.Writer, data map[string]any) error {
	w := printers.GetNewTabWriter(out)
	if len(c.headers) > 0 {
		fmt.Fprintln(w, strings.Join(c.headers, "\t"))
	}
	lines := poolRows(data)
	if _, list := data["items"]; !list {
		lines = []any{data}
	}
	for _, row := range lines {
		cells := make([]string, len(c.paths))
		for i, p := range c.paths {
			var err error
			if cells[i], err = columnText(p, row); err != nil {
				return err
			}
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	return w.Flush()
}

func (c templateColumns) printRows(out io.Writer, data map[string]any) error {
	return templateColumns{paths: c.paths}.print(out, data)
}

func columnText(p *jsonpath.JSONPath, row any) (string, error) {
	found, err := p.FindResults(row)
	if err != nil {
		return "", fmt.Errorf("-o custom-columns: %w", err)
	}
	var values []string
	for _, list := range found {
		for _, v := range list {
			values = append(values, display.Clean(fmt.Sprint(v.Interface())))
		}
	}
	if len(values) == 0 {
		return "<none>", nil
	}
	return strings.Join(values, ","), nil
}

// maxTemplateFile bounds the file that an output format names, in bytes.
const maxTemplateFile = 1 << 20
