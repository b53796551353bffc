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

// jsonOutputs lists every command that has -o json. A test checks that none is missing.
func jsonOutputs() ([]jsonOutput, error) {
	source, err := loadProgram()
	if err != nil {
		return nil, err
	}
	encodedInFile := func(command, file string) jsonOutput {
		return jsonOutput{title: command, commands: []string{command}, shape: source.shapeEncodedInFile("plugin/internal/cmd/" + file)}
	}
	outputs := []jsonOutput{
		{"check", "`preflight flux` and `preflight argocd` print the same fields as `check`. The list `units` has the Kustomizations, HelmReleases, Applications, charts and folders that `check` found.", []string{"check", "preflight flux", "preflight argocd"}, source.shapeOfReport("check", "Check")},
		{"explain", "The fields `shard`, `contexts` and `rows` appear only if you pass `--shard`. `report merge` uses them to combine the reports of the shards.", []string{"explain"}, source.shapeOfReport("explain", "Explain")},
		{"wait", "`wait` prints one JSON object on each line. `explain --watch` prints objects with the same fields.", []string{"wait"}, source.shapeEncodedInFile("plugin/internal/cmd/feed/feed.go")},
		{"lint", "", []string{"lint"}, source.shapeOfReport("lint", "Lint")},
		{"render-version", "", []string{"render-version check", "render-version diff", "render-version init", "render-version pin"}, source.shapeOfReport("renderversion", "Render")},
		{"report merge", "If you merge reports from `explain --shard`, the result has [the fields of `explain`](explain.md#json-of-explain) instead of the fields below.", []string{"report merge"}, source.shapeOfReport("merge", "Merged")},
		encodedInFile("init", "onboard/command.go"),
		encodedInFile("admission test", "admission/try.go"),
		encodedInFile("config print", "config/config.go"),
		encodedInFile("preflight doctor", "preflight/doctor.go"),
		encodedInFile("rules explain", "rules/explain.go"),
		encodedInFile("rules list", "rules/list.go"),
		encodedInFile("snapshot", "snapshot/snapshot.go"),
		encodedInFile("version", "version/version.go"),
	}
	return outputs, source.err
}

// jsonTables writes a table of fields for each JSON output. It lists the fields of each object type
// once, and refers to that location elsewhere.
type jsonTables struct {
	*bytes.Buffer
	title       string
	describedAt map[*shape]tableLocation
}

// tableLocation is a section of the reference and a field path within it.
type tableLocation struct{ title, path string }

// jsonSections returns the sections on JSON for the page of each command, by the command's name.
func jsonSections(outputs []jsonOutput) map[string]string {
	sections := map[string]string{}
	describedAt := map[*shape]tableLocation{}
	for _, output := range outputs {
		tables := jsonTables{Buffer: new(bytes.Buffer), title: output.title, describedAt: describedAt}
		fmt.Fprintf(tables, "\n## JSON of %s\n\n", output.title)
		if output.note != "" {
			tables.WriteString(output.note + "\n\n")
		}
		tables.WriteString("| [Field](../reference.md#json) | Type |\n|---|---|\n")
		tables.assignLocations(output.shape)
		tables.writeRows("", output.shape)
		sections[topCommand(output.title)] += tables.String()
	}
	return sections
}

// topCommand names the page that describes a command: "rules" for "rules list".
func topCommand(command string) string {
	top, _, _ := strings.Cut(command, " ")
	return top
}

func (t jsonTables) writeRows(path string, s *shape) {
	path, s = innermostElement(path, s)
	if s.kind != jsonObject {
		fmt.Fprintf(t, "| `%s` | %s |\n", path, s.kind)
		return
	}
	if location := t.describedAt[s]; location != (tableLocation{t.title, path}) {
		fmt.Fprintf(t, "| `%s` | like %s |\n", path, location.referenceFrom(t.title))
		return
	}
	for _, name := range slices.Sorted(maps.Keys(s.fields)) {
		t.writeRows(fieldPath(path, name), s.fields[name])
	}
}

func fieldPath(path, name string) string { return strings.TrimPrefix(path+"."+name, ".") }

// assignLocations chooses where each object type that is new in this section is described. It searches
// breadth first, so that findings[] wins over items[].findings[].
func (t jsonTables) assignLocations(root *shape) {
	type entry struct {
		path  string
		shape *shape
	}
	for queue := []entry{{"", root}}; len(queue) > 0; queue = queue[1:] {
		path, s := innermostElement(queue[0].path, queue[0].shape)
		if _, placed := t.describedAt[s]; placed || s.kind != jsonObject {
			continue
		}
		t.describedAt[s] = tableLocation{t.title, path}
		for _, name := range slices.Sorted(maps.Keys(s.fields)) {
			queue = append(queue, entry{fieldPath(path, name), s.fields[name]})
		}
	}
}

// innermostElement descends through lists and maps, and extends path accordingly.
func innermostElement(path string, s *shape) (string, *shape) {
	switch s.kind {
	case jsonList:
		return innermostElement(path+"[]", s.element)
	case jsonMap:
		return innermostElement(path+".*", s.element)
	}
	return path, s
}

// referenceFrom describes the location for a reader of the section with the given title.
func (p tableLocation) referenceFrom(title string) string {
	link := "[" + p.title + "](" + topCommand(p.title) + ".md#json-of-" + strings.ReplaceAll(p.title, " ", "-") + ")"
	switch {
	case p.path == "":
		return "the output of " + link
	case p.title == title:
		return "`" + p.path + "`"
	}
	return "`" + p.path + "` of " + link
}
