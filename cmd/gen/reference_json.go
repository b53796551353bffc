package main

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// jsonOutput is a section of the reference: one form of JSON, and the commands that print it.
type jsonOutput struct {
	title, note string
	commands    []string
	shape       *shape
}

// jsonOutputs lists every command that has -o json; a test checks that.
func jsonOutputs() ([]jsonOutput, error) {
	s, err := loadProgram()
	if err != nil {
		return nil, err
	}
	own := func(command, file string) jsonOutput {
		return jsonOutput{title: command, commands: []string{command}, shape: s.ofFile("plugin/internal/cmd/" + file)}
	}
	outputs := []jsonOutput{
		{"check", "`preflight flux` and `preflight argocd` print the same.", []string{"check", "preflight flux", "preflight argocd"}, s.ofReport("Check")},
		{"explain", "`shard`, `contexts` and `rows` are only in the report of a shard, for `report merge`.", []string{"explain"}, s.ofReport("Explain")},
		{"wait", "One object per line. `explain --watch` prints the same.", []string{"wait"}, s.ofFile("plugin/internal/cmd/feed/feed.go")},
		{"lint", "", []string{"lint"}, s.ofReport("Lint")},
		{"render-version", "", []string{"render-version check", "render-version diff", "render-version init", "render-version pin"}, s.ofReport("Render")},
		{"report merge", "Merging the shards of `explain` gives the report of `explain` instead.", []string{"report merge"}, s.ofReport("Merged")},
		own("init", "onboard/command.go"),
		own("admission test", "admission/try.go"),
		own("config print", "config/config.go"),
		own("preflight doctor", "preflight/doctor.go"),
		own("rules explain", "rules/explain.go"),
		own("rules list", "rules/list.go"),
		own("snapshot", "snapshot/snapshot.go"),
		own("version", "version/version.go"),
	}
	return outputs, s.err
}

// jsonTables writes the fields of each object once, and refers to that place afterwards.
type jsonTables struct {
	*bytes.Buffer
	title string
	homes map[*shape]place
}

type place struct{ title, path string }

func writeJSONTables(b *bytes.Buffer, outputs []jsonOutput) {
	b.WriteString("\n## JSON\n\nWhat `-o json` and `-o yaml` contain. `[]` stands for the elements of a list, `*` for any key.\nEmpty fields may be omitted or null.\n")
	tables := jsonTables{Buffer: b, homes: map[*shape]place{}}
	for _, output := range outputs {
		tables.title = output.title
		fmt.Fprintf(b, "\n### JSON of %s\n\n", output.title)
		if output.note != "" {
			b.WriteString(output.note + "\n\n")
		}
		b.WriteString("| Field | Type |\n|---|---|\n")
		tables.placeObjects(output.shape)
		tables.rows("", output.shape)
	}
}

func (t jsonTables) rows(path string, s *shape) {
	path, s = elements(path, s)
	if s.kind != jsonObject {
		fmt.Fprintf(t, "| `%s` | %s |\n", path, s.kind)
		return
	}
	if home := t.homes[s]; home != (place{t.title, path}) {
		fmt.Fprintf(t, "| `%s` | like %s |\n", path, home.from(t.title))
		return
	}
	for _, name := range slices.Sorted(maps.Keys(s.fields)) {
		t.rows(fieldPath(path, name), s.fields[name])
	}
}

func fieldPath(path, name string) string { return strings.TrimPrefix(path+"."+name, ".") }

// placeObjects gives each new object of a section its least nested place as its home:
// findings[], not items[].findings[].
func (t jsonTables) placeObjects(root *shape) {
	type entry struct {
		path  string
		shape *shape
	}
	for queue := []entry{{"", root}}; len(queue) > 0; queue = queue[1:] {
		path, s := elements(queue[0].path, queue[0].shape)
		if _, placed := t.homes[s]; placed || s.kind != jsonObject {
			continue
		}
		t.homes[s] = place{t.title, path}
		for _, name := range slices.Sorted(maps.Keys(s.fields)) {
			queue = append(queue, entry{fieldPath(path, name), s.fields[name]})
		}
	}
}

// elements descends through lists and maps.
func elements(path string, s *shape) (string, *shape) {
	switch s.kind {
	case jsonList:
		return elements(path+"[]", s.element)
	case jsonMap:
		return elements(path+".*", s.element)
	}
	return path, s
}

// from names the place for a reader of the section with the given title.
func (p place) from(title string) string {
	link := "[" + p.title + "](#json-of-" + strings.ReplaceAll(p.title, " ", "-") + ")"
	switch {
	case p.path == "":
		return "the output of " + link
	case p.title == title:
		return "`" + p.path + "`"
	}
	return "`" + p.path + "` of " + link
}
