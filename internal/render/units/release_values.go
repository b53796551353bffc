package units

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planValuesFiles records the values files of a Helm release that the user declares in this program's
// setting `releases`, and tells rel how to merge them. Some may be unreadable, such as credentials that
// are kept out of git. It returns a fingerprint of the unreadable files, or "" if there are none.
func planValuesFiles(r *render.Recipe, rel *chart.Release, entry render.Release) (unreadableFingerprint string) {
	s := r.Graph.WorkTree()
	chart.ReadValues(r, s, entry.Values)

	var files []render.File
	var unreadable []string
	firstAfterUnreadable := 0
	for _, name := range entry.Values {
		text, err := s.Tree.ReadFile(name)
		if err != nil || !chart.ReadableValues(string(text)) {
			unreadableFingerprint += name + s.Tree.ID(name)
			unreadable = append(unreadable, name)
			r.NoteUnreadable(name)
			firstAfterUnreadable = len(files)
			continue
		}
		r.Content |= manifest.ContentMentionedIn(string(text))
		rel.HasUnknownValues = rel.HasUnknownValues || render.IsHidden(string(text)) // single values are encrypted
		files = append(files, render.File{Name: name, Text: text})
	}
	rel.ReadValues = func(*helm.Chart) (chart.Values, error) {
		return chart.MergeFiles(chart.TrimForHelmVersion(r, files...))
	}
	if len(unreadable) == 0 {
		rel.ValuesRemedy = "if helm also gets a file that is not in git, add that file to values in the setting releases, and list the file's keys under hiddenValues"
		return ""
	}

	rel.HasUnknownValues = true
	// An unreadable file may set any value, so only the files that are merged after it are certain.
	rel.ReadOverrides = func(*helm.Chart) (chart.Values, error) {
		return chart.MergeFiles(lists.Map(files[firstAfterUnreadable:], onlyFirstDocument))
	}
	limitHiddenKeys(r, rel, entry, unreadable)
	return unreadableFingerprint
}

// onlyFirstDocument returns the part of a values file that every version of Helm reads.
func onlyFirstDocument(file render.File) render.File {
	file.Text, _ = helm.FirstDocument(file.Text)
	return file
}

// limitHiddenKeys tells rel that the unreadable files can set only the keys that the setting
// hiddenValues lists for them. If a file has no such list, it only sets the advice to add one.
func limitHiddenKeys(r *render.Recipe, rel *chart.Release, entry render.Release, unreadable []string) {
	unlimited := lists.Filter(unreadable, func(name string) bool { return entry.HiddenKeys[name] == nil })
	if len(unlimited) > 0 {
		examples := lists.Map(unlimited, func(name string) string { return fmt.Sprintf("%q: [KEY]", pathFromSettings(entry, name)) })
		rel.ValuesRemedy = fmt.Sprintf("%s cannot be read from git, and may set any value; in an earlier change, list the keys that it sets in the setting releases, as in `hiddenValues: {%s}`",
			strings.Join(unlimited, " and "), strings.Join(examples, ", "))
	} else {
		keys := lists.SortedUnique(lists.FlatMap(unreadable, func(name string) []string { return entry.HiddenKeys[name] }))
		rel.HiddenKeys = lists.Map(keys, splitKey)
		rel.ValuesRemedy = fmt.Sprintf("%s cannot be read from git, and may set %s; if it sets only some nested keys, list those keys under hiddenValues in the setting releases, in an earlier change",
			strings.Join(unreadable, " and "), strings.Join(keys, ", "))
		r.RecordInput(slices.Concat([]string{"hidden keys"}, keys)...)
	}
	r.RecordInCacheKey(rel.ValuesRemedy)
}

// pathFromSettings is the path of a file from the folder of the settings.
func pathFromSettings(entry render.Release, name string) string {
	relative, err := filepath.Rel(path.Dir(entry.File), name)
	if err != nil {
		return name // the settings are outside the repository
	}
	return filepath.ToSlash(relative)
}

// splitKey splits a key at the dots that no backslash escapes.
func splitKey(key string) []string {
	const escaped = "\x00"
	parts := strings.Split(strings.ReplaceAll(key, `\.`, escaped), ".")
	return lists.Map(parts, func(part string) string { return strings.ReplaceAll(part, escaped, ".") })
}
