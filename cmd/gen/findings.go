package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// pageColumns is the width of the terminal whose output the manual shows.
const pageColumns = 100

// rule is an item of `rules list -o json`.
type rule struct {
	ID    string `json:"id"`
	Fails struct {
		Args  string            `json:"args"`
		Files map[string]string `json:"files"`
	} `json:"fails"`
}

// rulePages returns the pages of docs/rules. It runs each rule's failing example, and adds the
// resulting finding to the page.
func rulePages() (map[string][]byte, error) {
	listed, err := runPlugin("rules", "list", "-o", "json")
	if err != nil {
		return nil, err
	}
	var rules struct {
		Items []rule `json:"items"`
	}
	if err := json.Unmarshal([]byte(listed), &rules); err != nil {
		return nil, fmt.Errorf("rules list: %w", err)
	}

	const nextHeading = "\n## Why\n"
	pages := plugin.RuleDocs()
	for _, r := range rules.Items {
		section, err := r.findingSection()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", r.ID, err)
		}
		name := r.ID + ".md"
		pages[name] = []byte(strings.Replace(string(pages[name]), nextHeading, section+nextHeading, 1))
	}
	return pages, nil
}

// findingSection runs the failing example in a temporary folder, and returns the page's "Finding"
// section.
func (r rule) findingSection() (section string, err error) {
	leave, err := enterFolderWith(r.Fails.Files)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, leave()) }()

	args := strings.Fields(r.Fails.Args)
	sentenceStart := "The"
	if args[0] == "explain" { // By default, explain prints only the names of findings.
		args = append(args, "-o", "wide")
		sentenceStart = "With `-o wide`, the"
	}
	output, err := runPlugin(args...)
	if err != nil {
		return "", err
	}

	// A finding is its heading and the indented lines below it.
	finding := regexp.MustCompile(`(?m)^(error|warning|info) +` + regexp.QuoteMeta(r.ID) + `( .*)?\n( .*\n)*`).FindString(output)
	const layout = "\n## Finding\n\n%s [failing example](#an-example-that-fails) prints:\n\n```%s\n%s```\n"
	if finding != "" {
		return fmt.Sprintf(layout, sentenceStart, "text", wrapLongLines(finding)), nil
	}

	finding, err = r.findingInJSON()
	return fmt.Sprintf(layout, "The text report does not list this finding separately, but includes the same information in its other lines. With `-o json`, the", "json", finding), err
}

// findingInJSON returns the finding as JSON. It is for rules that the text report words as part of its
// summary instead of listing a finding.
func (r rule) findingInJSON() (string, error) {
	output, err := runPlugin(strings.Fields(r.Fails.Args + " -o json")...)
	if err != nil {
		return "", err
	}
	type withFindings struct {
		Findings []json.RawMessage `json:"findings"`
	}
	var doc struct {
		withFindings
		Items []withFindings `json:"items"`
		Pools []withFindings `json:"pools"`
	}
	if err := json.Unmarshal([]byte(output), &doc); err != nil {
		return "", err
	}

	for _, part := range slices.Concat([]withFindings{doc.withFindings}, doc.Items, doc.Pools) {
		for _, finding := range part.Findings {
			var indented bytes.Buffer
			if err := json.Indent(&indented, finding, "", "  "); err != nil {
				return "", err
			}
			if strings.Contains(indented.String(), `"rule": "`+r.ID+`"`) {
				return indented.String() + "\n", nil
			}
		}
	}
	return "", errors.New("the failing example has no finding of the rule")
}

// enterFolderWith creates a temporary folder with these files, and makes it the working directory until
// leave is called.
func enterFolderWith(files map[string]string) (leave func() error, err error) {
	previous, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		return nil, err
	}

	leave = func() error { return errors.Join(os.Chdir(previous), os.RemoveAll(dir)) }
	for name, text := range files {
		err = errors.Join(err, writeIfChanged(filepath.Join(dir, filepath.FromSlash(name)), []byte(text)))
	}
	if err = errors.Join(err, os.Chdir(dir)); err != nil {
		return nil, errors.Join(err, leave())
	}
	return leave, nil
}

// runPlugin returns the standard output of a command. An exit code for findings is not an error.
func runPlugin(args ...string) (string, error) {
	const exitFailed = 2
	var stdout, stderr strings.Builder
	argv := append([]string{"kubectl-rollout_pin"}, args...)
	if plugin.Main(context.Background(), argv, strings.NewReader(""), &stdout, &stderr) == exitFailed {
		return "", fmt.Errorf("%s: %s", strings.Join(args, " "), stderr.String())
	}
	return stdout.String(), nil
}

func wrapLongLines(text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		if len(line) > pageColumns {
			indent := line[:len(line)-len(strings.TrimLeft(line, " "))]
			line = display.Style{Width: pageColumns}.Wrap(line, indent, indent+"  ") + "\n"
		}
		out.WriteString(line)
	}
	return out.String()
}
