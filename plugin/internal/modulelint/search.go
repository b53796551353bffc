package modulelint

import (
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// These limits are the same as in source.ModuleTree.
const (
	maxFileBytes = 4 << 20
	maxTreeBytes = 256 << 20
)

// contractNames matches variables and outputs of which every Terraform module for a MachinePool uses at
// least one. Other Terraform code in the repository is not linted, so its errors cannot fail a check.
var contractNames = regexp.MustCompile(`machinepool_name|provider_id_list|bootstrap_data|captf_`)

// Search lints the pool modules of a repository as `lint --recursive` does, except in the folders for
// which skip is true. name is the prefix of the file names in findings.
func (l Linter) Search(files *revision.Tree, name string, skip func(dir string) bool) ([]*Module, error) {
	visible := lists.Filter(files.Files("."), func(file string) bool { return !strings.Contains("/"+file, "/.") })

	var folders, candidates []string
	for _, file := range visible {
		if !module.IsModuleFile(path.Base(file)) {
			continue
		}
		dir := path.Dir(file)
		folders = append(folders, dir)
		text, _ := files.ReadFile(file) // readTree records unreadable files.
		if contractNames.Match(text) && !isFixture(dir) && !skip(dir) {
			candidates = append(candidates, dir)
		}
	}
	if len(candidates) == 0 {
		return nil, nil
	}

	// Read the folders of all modules, because a pool module may call any of them.
	folders = lists.SortedUnique(folders)
	tree, err := readTree(files, name, lists.Filter(visible, func(file string) bool { return revision.WithinAny(file, folders) }))
	if err != nil {
		return nil, err
	}
	l.Recursive = true
	l.onlyDirs = lists.SortedUnique(candidates)
	return l.Modules([]*module.Tree{tree})
}

func readTree(files *revision.Tree, name string, wanted []string) (*module.Tree, error) {
	tree := &module.Tree{Name: name, Files: map[string][]byte{}, Refused: map[string]string{}}
	size := 0
	for _, file := range wanted {
		text, err := files.ReadFile(file)
		switch {
		case err != nil:
			tree.Refused[file] = "it cannot be read as a file of the repository"
		case len(text) <= maxFileBytes:
			tree.Files[file] = text
			size += len(text)
		case module.IsModuleFile(path.Base(file)):
			return nil, fmt.Errorf("%s: the file is larger than %d bytes, which is the most that lint reads", tree.DisplayPath(file), maxFileBytes)
		}
		if size > maxTreeBytes {
			return nil, fmt.Errorf("the folders with Terraform modules contain more than %d bytes, which is too much to search; list the folders of your "+
				"MachinePool modules under modules in the settings file", maxTreeBytes)
		}
	}
	return tree, nil
}
