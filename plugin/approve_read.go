package plugin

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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readApprovals fills the ledger from the approvals folder of both revisions. Approvals
// among the manifests come later, but are checked for damage here.
func (o *checkOptions) readApprovals(ctx context.Context) error {
	a := &o.approvals
	a.ledger = approval.NewLedger()
	a.ledger.History = o.approvalHistory(ctx, a.dir())
	for _, name := range o.approvalFiles(append(slices.Clone(o.filenames), o.kustomize)...) {
		text, err := readNow(name)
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
	opts := source.Options{Filenames: []string{a.dir()}, Recursive: true, Kinds: func(gk checks.GroupKind) bool { return gk == approval.Kind }}
	if _, err := os.Stat(a.dir()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	current, err := source.Load(ctx, opts)
	if err != nil {
		return err
	}
	if _, inRepository := repositoryRoot(); o.ref != "" && inRepository {
		opts.Revision, opts.Tolerant = o.ref, true
		before, err := source.Load(ctx, opts)
		if err != nil {
			return err
		}
		a.ledger.AddBase(before.Every(approval.Kind))
	}
	return a.ledger.Add(current.Every(approval.Kind))
}

func approvalParser() manifest.Parser {
	options, _ := source.Options{}.Pipeline()
	return options.Parse
}

// approvalFiles lists the manifests in the approvals folder, and the files below the inputs
// that approve wrote.
func (o *checkOptions) approvalFiles(inputs ...string) []string {
	files := filesBelow(o.approvals.dir(), func(name string) bool { return slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)) })
	if o.approvals.onlyDir != "" {
		return files
	}
	_, input := source.Options{Ignore: o.ignore}.Pipeline()
	for _, dir := range inputs {
		files = append(files, filesBelow(dir, func(name string) bool {
			return approval.IsFileName(name) && !input.Ignored(filepath.ToSlash(name))
		})...)
	}
	return lists.Distinct(files)
}

// filesBelow leaves out what cannot be listed: the reader of the input reports that.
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

// approvalHistory is for Ledger.History. It reads the base's history of dir, and of the
// folders that hold approvals now. A shallow clone has less of it, which is no error.
func (o *checkOptions) approvalHistory(ctx context.Context, dir string) func() []*checks.Object {
	if o.ref == "" {
		return nil
	}
	return func() []*checks.Object {
		// With the whole file as context, each patch holds the file as it was.
		args := []string{
			"-c", "log.follow=false", "-c", "diff.suppressBlankEmpty=false", "log", "--format=", "--patch", "--unified=1000000", "--diff-filter=DM", "-Gsubject: ",
			"--no-renames", "--no-color", "--no-ext-diff", "--no-textconv", "--no-show-signature", "--no-relative", "--end-of-options", o.ref, "--",
		}
		dirs := append(lists.Map(o.approvals.ledger.Files(), filepath.Dir), dir, o.approvals.dir())
		for _, folder := range lists.Set(lists.Map(dirs, relativePath)) {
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
