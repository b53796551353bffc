package approval

import (
	"bytes"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

var (
	fileName       = regexp.MustCompile(`^approval-.*[0-9a-f]{8}\.yaml$`)
	conflictMarker = regexp.MustCompile(`(?m)^[ \t]*(<{7}|>{7}) `)
	bareCR         = regexp.MustCompile(`\r([^\n\x00]|$)`) // in UTF-16 a zero byte follows
)

// IsFileName reports whether a file is named as approve names its files.
func IsFileName(name string) bool { return fileName.MatchString(filepath.Base(name)) }

// restoreAdvice says how to replace a damaged file. Deleting it would also revoke the approvals that others
// have merged for the same Cluster, which a later promotion or sync still needs.
func restoreAdvice(file string) string {
	return "take the file from the branch that you merge into with `" + shell.Command("git checkout BRANCH -- %s", file) + "`, which keeps the approvals of others, and run approve again"
}

// CheckFile reports why the approvals in a file cannot be read. Manifest parsers silently skip a
// damaged file, and the gate would then ask for an approval that the user can see is there.
func CheckFile(name string, text []byte, parse manifest.Parser) error {
	if checkText(name, []byte(withoutRepeats(string(text))), parse) == nil {
		return nil
	}
	return checkText(name, text, parse) // Only the whole text gives the right line.
}

func checkText(name string, text []byte, parse manifest.Parser) error {
	fail := func(offset int, problem, remedy string) error {
		line := 1 + bytes.Count(text[:offset], []byte("\n"))
		return fmt.Errorf("%s:%d: the approval file %s: %s", name, line, problem, remedy)
	}
	if at := conflictMarker.FindIndex(text); at != nil {
		return fail(at[0], "has merge conflict markers", restoreAdvice(name))
	}
	if at := bareCR.FindIndex(text); at != nil {
		return fail(at[0], "has CR line ends", "convert the line ends to LF")
	}
	if bytes.Contains(text, []byte("{{")) { // a chart's template, which Helm has to read
		return nil
	}
	switch file := parse(name, text, 1); {
	case file.Err != nil:
		return file.Err
	case IsFileName(name) && !slices.ContainsFunc(file.Objects, IsManifest):
		return fail(0, "contains no ConfigMap with the label "+manifest.ApprovalLabel, restoreAdvice(name))
	}
	return nil
}

// ReadableEntries returns the entries in the text of a file. It skips damaged manifests, which approve nothing.
func ReadableEntries(text []byte, parse manifest.Parser) []Entry {
	file := parse("approval.yaml", []byte(withoutRepeats(string(text))), 0)
	return lists.FlatMap(lists.Filter(file.Objects, IsManifest), func(o *model.Object) []Entry {
		entries, _ := Decode(o)
		return entries
	})
}
