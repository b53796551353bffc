package main

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// writeDocs writes all generated pages of the manual, and the generated tables of the other pages.
func writeDocs() error {
	if err := writeRulePages(); err != nil {
		return err
	}
	if err := writePages(provider.Pages(), "providers"); err != nil {
		return err
	}
	if err := writeIfChanged("docs/controller-upgrades.md", provider.ControllersMarkdown()); err != nil {
		return err
	}
	if err := writeTables(); err != nil {
		return err
	}

	outputs, err := jsonOutputs()
	if err != nil {
		return err
	}
	pages, err := referencePages(outputs)
	if err != nil {
		return err
	}
	return writePages(pages, "reference")
}

func writeRulePages() error {
	byRule, err := rulePages()
	if err != nil {
		return err
	}
	pages := map[string][]byte{}
	for name, text := range byRule {
		pages["rules/"+name] = text
	}
	return writePages(pages, "rules")
}

// writePages writes pages, whose keys are paths below docs. It deletes every other page in the given
// folder of docs, such as that of a removed rule.
func writePages(pages map[string][]byte, folder string) error {
	for name, text := range pages {
		if err := writeIfChanged(filepath.Join("docs", filepath.FromSlash(name)), text); err != nil {
			return err
		}
	}
	return fs.WalkDir(os.DirFS("docs"), folder, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.HasSuffix(name, ".md") {
			return err
		}
		if _, ok := pages[name]; ok {
			return nil
		}
		return os.Remove(filepath.Join("docs", filepath.FromSlash(name)))
	})
}

func writeIfChanged(name string, text []byte) error {
	if old, err := os.ReadFile(name); err == nil && bytes.Equal(old, text) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	return os.WriteFile(name, text, 0o644)
}
