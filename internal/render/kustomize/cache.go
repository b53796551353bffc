package kustomize

import (
	"maps"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Cache shares the work of kustomize between builds. The same folder is often built several times: by itself, as a
// source of an ApplicationSet, for each kind that a chart looks up, and for each commit that `init` replays. And after
// an edit of one file, a build has all its other objects in common with the previous one.
//
// The zero value is ready for concurrent use, and a nil Cache keeps nothing.
type Cache struct {
	runs      manifest.Memo[string, cachedRun]
	outputs   manifest.Memo[outputKey, *manifest.File]
	documents manifest.Memo[nodeDigest, *document]
}

type cachedRun struct {
	output printed
	err    error
	// followedLink is true if the result depends on the target of a symbolic link, which the key does not cover.
	followedLink bool
}

// outputKey includes the store, because each store keeps other kinds of the same text.
type outputKey struct {
	run   string
	store *manifest.Store
}

// run returns the parsed output of kustomize. Callers share it, and must not edit its objects.
func (c *Cache) run(p *Plan, mode inputMode) (*manifest.File, error) {
	if c == nil || !shortcut.Allowed() {
		return p.runAndParse(mode)
	}

	key := manifest.Hash(append(p.visibleInputs(), strconv.Itoa(int(mode)))...)
	isOwnRun := false
	result := c.runs.Get(key, func() cachedRun {
		isOwnRun = true
		files := newSandbox(p, mode)
		output, err := p.runKustomize(files)
		return cachedRun{output: output, err: err, followedLink: files.hasFollowedLink()}
	})
	switch {
	case result.followedLink && !isOwnRun:
		return p.runAndParse(mode)
	case result.err != nil:
		return nil, result.err
	}
	return c.outputs.Get(outputKey{key, p.store}, func() *manifest.File { return p.parseOutput(result.output) }), nil
}

// visibleInputs identifies all that the sandbox shows to kustomize. It is equal only for plans with the same output.
func (p *Plan) visibleInputs() []string {
	parts := []string{p.root.file, strconv.FormatBool(p.KeepVariables)}
	for _, l := range p.layers {
		text, _ := l.text() // After an error, the text is empty and the file's id below tells plans apart.
		parts = append(parts, "kustomization", l.file, string(text), strconv.Itoa(len(l.removedEntries)), strconv.Itoa(len(l.substitutes)))
	}
	for _, name := range p.Inputs {
		parts = append(parts, "input", name, p.tree.ID(name))
	}
	for _, name := range p.resources {
		parts = append(parts, "resource", name)
	}
	for _, name := range slices.Sorted(maps.Keys(p.suppliedFiles)) {
		parts = append(parts, "supplied", name, string(p.suppliedFiles[name]))
	}
	for _, folder := range slices.Sorted(maps.Keys(p.mounts)) {
		parts = append(parts, "mount", folder, manifest.Hash(p.mounts[folder].visibleInputs()...))
	}
	return parts
}
