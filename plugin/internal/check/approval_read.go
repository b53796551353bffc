package check

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readApprovals fills the ledger from the approvals folder of both revisions. Approvals
// among the manifests come later, but are checked for damage here.
func (o *Options) readApprovals(ctx context.Context) error {
	a := &o.Approvals
	a.Ledger = approval.NewLedger()
	a.Ledger.History = o.ApprovalHistory(ctx, a.Dir())
	inputs := append(slices.Clone(o.Filenames), o.Kustomize)
	if o.Kind() == cli.BaseRef {
		inputs = nil // git lists their files anyway: see checkApprovalFiles
	}
	for _, name := range o.ApprovalFiles(inputs...) {
		text, err := cli.ReadNow(name)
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
	opts := source.Options{Filenames: []string{a.Dir()}, Recursive: true, Kinds: func(gk checks.GroupKind) bool { return gk == approval.Kind }}
	if _, err := os.Stat(a.Dir()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	current, err := source.Load(ctx, opts)
	if err != nil {
		return err
	}
	if _, inRepository := cli.RepositoryRoot(); o.Ref != "" && inRepository {
		opts.Revision, opts.Tolerant = o.Ref, true
		before, err := source.Load(ctx, opts)
		if err != nil {
			return err
		}
		a.Ledger.AddBase(before.Every(approval.Kind))
	}
	return a.Ledger.Add(current.Every(approval.Kind))
}

// checkApprovalFiles is for the files of a work tree that approve wrote.
func (o *Options) checkApprovalFiles(head *pipeline.Side) error {
	if !o.Limits.Active() || o.Approvals.OnlyDir != "" {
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
func (o *Options) ApprovalFiles(inputs ...string) []string {
	files := FilesBelow(o.Approvals.Dir(), func(name string) bool { return slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)) })
	if o.Approvals.OnlyDir != "" {
		return files
	}
	_, input := source.Options{Ignore: o.Ignore}.Pipeline()
	for _, dir := range inputs {
		files = append(files, FilesBelow(dir, func(name string) bool {
			return approval.IsFileName(name) && !input.Ignored(filepath.ToSlash(name))
		})...)
	}
	return lists.Distinct(files)
}

// FilesBelow leaves out what cannot be listed: the reader of the input reports that.
func FilesBelow(dir string, wanted func(name string) bool) []string {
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

// ApprovalHistory is for Ledger.History. It reads the base's history of dir, and of the
// folders that hold approvals now. A shallow clone has less of it, which is no error.
func (o *Options) ApprovalHistory(ctx context.Context, dir string) func() []*checks.Object {
	if o.Ref == "" {
		return nil
	}
	return func() []*checks.Object {
		// With the whole file as context, each patch holds the file as it was.
		args := []string{
			"-c", "log.follow=false", "-c", "diff.suppressBlankEmpty=false", "log", "--format=", "--patch", "--unified=1000000", "--diff-filter=DM", "-Gsubject: ",
			"--no-renames", "--no-color", "--no-ext-diff", "--no-textconv", "--no-show-signature", "--no-relative", "--end-of-options", o.Ref, "--",
		}
		dirs := append(lists.Map(o.Approvals.Ledger.Files(), filepath.Dir), dir, o.Approvals.Dir())
		for _, folder := range lists.Set(lists.Map(dirs, cli.RelativePath)) {
			args = append(args, filepath.ToSlash(filepath.Join(folder, "approval-*.yaml")))
		}
		patches, _ := git.Run(ctx, ".", args...)
		var manifests []*checks.Object
		for _, text := range oldSides(patches) {
			manifests = append(manifests, approvalParser()("approval.yaml", text, 0).Objects...)
		}
		return manifests
	}
}

// oldSides returns the text that each hunk of a unified diff replaces.
func oldSides(patches string) [][]byte {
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
