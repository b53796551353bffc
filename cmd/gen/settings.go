package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

const settingsSource = "plugin/config/settings.go"

// settingsTable builds a table with a row for each field of config.Settings: its key, its default and
// its comment.
func settingsTable() (generatedTable, error) {
	comments, err := fieldComments(settingsSource, "Settings")
	if err != nil {
		return generatedTable{}, err
	}
	defaults, err := settingDefaults()
	if err != nil {
		return generatedTable{}, err
	}

	table := generatedTable{file: "docs/settings.md", columns: []string{"Key", "Default", "Meaning"}}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[config.Settings]()) {
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if defaults[key] == "" {
			return generatedTable{}, fmt.Errorf("the setting %s needs a row in Loaded.Effective", key)
		}
		meaning, beginsWithName := strings.CutPrefix(comments[field.Name], field.Name+" ")
		if !beginsWithName {
			return generatedTable{}, fmt.Errorf("%s: %s needs a comment that begins with its name", settingsSource, field.Name)
		}
		table.rows = append(table.rows, []string{codeSpan(key), defaults[key], strings.ToUpper(meaning[:1]) + meaning[1:]})
	}
	return table, nil
}

func settingDefaults() (map[string]string, error) {
	defaults := map[string]string{}
	for _, row := range new(config.Loaded).Effective() {
		if row.Value == nil {
			defaults[row.Name] = "not set"
			continue
		}

		value, err := json.Marshal(row.Value)
		if err != nil {
			return nil, fmt.Errorf("encode the default of %s: %w", row.Name, err)
		}
		defaults[row.Name] = codeSpan(strings.NewReplacer(`"`, "", ",", ", ").Replace(string(value)))
	}
	return defaults, nil
}

func fieldComments(file, typeName string) (map[string]string, error) {
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
	if err != nil {
		return nil, fmt.Errorf("read the comments of %s: %w", typeName, err)
	}

	comments := map[string]string{}
	for node := range ast.Preorder(parsed) {
		spec, isType := node.(*ast.TypeSpec)
		if !isType || spec.Name.Name != typeName {
			continue
		}
		structure, isStruct := spec.Type.(*ast.StructType)
		if !isStruct {
			continue
		}

		for _, field := range structure.Fields.List {
			for _, name := range field.Names {
				comments[name.Name] = strings.Join(strings.Fields(field.Doc.Text()), " ")
			}
		}
	}
	return comments, nil
}
