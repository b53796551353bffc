package checkrun

import (
	"bytes"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ApprovalFiles lists the files that may hold rollout approvals: every manifest in the approvals folder, and
// the files below the input paths that are named as the approve command names them. The latter are left out
// if the setting approvalsDir allows only that folder.
func (p Policy) ApprovalFiles(inputs ...string) []string {
	files := filesBelow(p.ApprovalsDir(), func(name string) bool { return slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)) })
	if p.OnlyApprovalsDir() != "" {
		return files
	}
	_, input := source.Options{Ignore: p.options.Ignore}.Pipeline()
	for _, dir := range inputs {
		files = append(files, filesBelow(dir, func(name string) bool {
			return approval.IsFileName(name) && !input.Ignored(filepath.ToSlash(name))
		})...)
	}
	return lists.Distinct(files)
}

// filesBelow lists the wanted files below dir. It skips errors, which the reader of the input reports.
func filesBelow(dir string, wanted func(name string) bool) []string {
	var files []string
	_ = filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil, d.IsDir() && d.Name() == ".git":
			return fs.SkipDir
		case d.Type().IsRegular() && wanted(name):
			files = append(files, name)
		}
		return nil
	})
	return files
}

// checkApprovalsOnDisk validates those of the files that have the name or the label of an approval.
func checkApprovalsOnDisk(names []string) error {
	for _, name := range names {
		text, err := workdir.ReadWorkTree(name)
		if err != nil {
			return err
		}
		if !approval.IsFileName(name) && !bytes.Contains(text, []byte(manifest.ApprovalLabel)) {
			continue
		}
		if err := approval.CheckFile(name, text, approvalParser()); err != nil {
			return err
		}
	}
	return nil
}

// checkApprovalFiles validates the approval files among the manifests, so that a damaged one is an error
// instead of a missing approval. It skips the files that are outside of -f, or match --ignore.
func (p Policy) checkApprovalFiles(head *pipeline.Side) error {
	if !p.IsGated() || p.OnlyApprovalsDir() != "" {
		return nil
	}
	for _, repository := range head.Graphs {
		for _, name := range repository.Tree.Files(".") {
			if !approval.IsFileName(name) || !repository.Selected(name) || repository.Ignored(name) {
				continue
			}
			text, err := repository.Tree.ReadFile(name)
			if err != nil {
				continue // the reader of the input reports that
			}
			if err := approval.CheckFile(repository.Display(name), text, approvalParser()); err != nil {
				return err
			}
		}
	}
	return nil
}

func approvalParser() manifest.Parser {
	options, _ := source.Options{}.Pipeline()
	return options.Parse
}
