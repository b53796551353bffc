package checkrun

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ReadApprovals reads the approvals folders of the work tree. It reads none unless rollouts are limited
// or need approval.
func ReadApprovals(ctx context.Context, req *Request) (Approvals, error) {
	p := req.Policy
	a := Approvals{Ledger: approval.NewLedger(), OnlyLedger: p.OnlyApprovalsDir() != ""}
	if !p.IsGated() || req.VerdictsOnly {
		return a, nil
	}

	files := req.Input.Files
	err := p.fillLedger(ctx, a.Ledger, append(slices.Clone(files.Filenames), files.Kustomize))
	if err != nil && p.changesApprovalsDir() && !p.isApproveCommand {
		// The change may repair a setting that names the wrong folder. No approval counts meanwhile.
		p.revisions.WarnOfSkipped("the approvals folder", err)
		return Approvals{Ledger: approval.NewLedger(), OnlyLedger: true}, nil
	}
	if err != nil {
		return a, err
	}

	if a.OnlyLedger || p.isApproveCommand {
		return a, nil
	}

	return a, p.addFoldersOfOtherRepository(ctx, a.Ledger)
}

// addFoldersOfOtherRepository handles an input outside the repository of the working directory, as in
// `check -f ../fleet`.
func (p Policy) addFoldersOfOtherRepository(ctx context.Context, ledger *approval.Ledger) error {
	// The input's repository may have its own approvals folder.
	if p.inputApprovalsDir != "" {
		if err := p.addFolder(ctx, ledger, p.inputApprovalsDir); err != nil {
			return err
		}
	}

	// Earlier versions of this program wrote approvals to the repository of the working directory,
	// wherever the input was, so read those too.
	workingRepository, _ := workdir.RepositoryRoot()
	if workingRepository == p.Repository() {
		return nil
	}
	return p.addFolder(ctx, ledger, filepath.Join(workingRepository, DefaultApprovalsDir))
}

// fillLedger adds the approvals folder to the ledger. Approval files among the inputs are added later,
// and are only validated here.
func (p Policy) fillLedger(ctx context.Context, ledger *approval.Ledger, inputs []string) error {
	dir := p.ApprovalsDir()
	ledger.History = p.ApprovalHistory(ctx, ledger, dir)
	if p.baseRef != "" {
		inputs = nil // checkApprovalFiles validates them, from git's file list
	}
	for _, name := range p.ApprovalFiles(inputs...) {
		text, err := workdir.ReadWorkTree(name)
		if err != nil {
			return err
		}
		if !approval.IsFileName(name) && !bytes.Contains(text, []byte(approval.Label)) {
			continue
		}
		if err := approval.CheckFile(name, text, approvalParser()); err != nil {
			return err
		}
	}
	return p.addFolder(ctx, ledger, dir)
}

// addFolder adds the approvals that a folder has in the work tree and in the base revision.
func (p Policy) addFolder(ctx context.Context, ledger *approval.Ledger, dir string) error {
	opts := source.Options{Filenames: []string{dir}, Recursive: true, Kinds: func(gk model.GroupKind) bool { return gk == approval.Kind }}
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	current, err := source.Load(ctx, opts)
	if err != nil {
		return err
	}
	if _, inRepository := workdir.RepositoryOf(dir); p.baseRef != "" && inRepository {
		opts.Revision, opts.Tolerant = p.baseRef, true
		before, err := source.Load(ctx, opts)
		if err != nil {
			return err
		}
		ledger.AddBase(lists.Map(before.Every(approval.Kind), model.AsManifest))
	}
	return ledger.Add(current.Every(approval.Kind))
}

// checkApprovalFiles validates the files in the work tree that the approve command wrote.
func (p Policy) checkApprovalFiles(head *pipeline.Side) error {
	if !p.IsGated() || p.OnlyApprovalsDir() != "" {
		return nil
	}
	for _, g := range head.Graphs {
		for _, name := range g.Tree.Files(".") {
			if !approval.IsFileName(name) || !g.Selected(name) || g.Ignored(name) {
				continue
			}
			text, err := g.Tree.ReadFile(name)
			if err != nil {
				continue // the reader of the input reports that
			}
			if err := approval.CheckFile(g.Display(name), text, approvalParser()); err != nil {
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

// ApprovalFiles lists the manifests in the approvals folder, and the files below the inputs
// that approve wrote.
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

// ApprovalHistory returns a function for Ledger.History, which finds the approvals that were removed before
// the base revision. Otherwise `git revert` could bring one back, and use it a second time. It searches dirs
// and the folders that hold approvals now. A shallow clone has fewer commits, which is not an error.
func (p Policy) ApprovalHistory(ctx context.Context, ledger *approval.Ledger, dirs ...string) func() []*model.Object {
	if p.baseRef == "" {
		return nil
	}
	return func() []*model.Object {
		// List the commits that modify or delete an approval file. With the whole file as context, each
		// patch contains its previous version. The other options override the user's git configuration.
		args := []string{
			"-c", "log.follow=false", "-c", "diff.suppressBlankEmpty=false", "log", "--format=", "--patch", "--unified=1000000", "--diff-filter=DM", "-Gsubject: ",
			"--no-renames", "--no-color", "--no-ext-diff", "--no-textconv", "--no-show-signature", "--no-relative", "--end-of-options", p.baseRef, "--",
		}
		searched := slices.Concat(lists.Map(ledger.Files(), filepath.Dir), dirs, []string{p.ApprovalsDir()})
		root, _ := workdir.RepositoryOf(p.ApprovalsDir())
		for _, folder := range lists.SortedUnique(lists.Map(searched, workdir.RelativePath)) {
			if inside, ok := workdir.PathWithin(root, folder); ok {
				args = append(args, path.Join(inside, "approval-*.yaml"))
			}
		}
		patches, _ := git.Run(ctx, root, args...)
		var manifests []*model.Object
		for _, text := range oldHunkTexts(patches) {
			manifests = append(manifests, approvalParser()("approval.yaml", text, 0).Objects...)
		}
		return manifests
	}
}

// oldHunkTexts returns the text that each hunk of a unified diff replaces.
func oldHunkTexts(patches string) [][]byte {
	var texts [][]byte
	inHunk := false
	for line := range strings.Lines(patches) {
		switch {
		case strings.HasPrefix(line, "@@"):
			texts, inHunk = append(texts, nil), true
		case strings.HasPrefix(line, "diff "):
			inHunk = false
		case inHunk && strings.ContainsAny(line[:1], " -"):
			texts[len(texts)-1] = append(texts[len(texts)-1], line[1:]...)
		}
	}
	return texts
}
