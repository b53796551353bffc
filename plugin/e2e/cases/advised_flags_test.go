package cases

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// startOfAdvice precedes the first remedy of a finding, in text and in JSON.
const startOfAdvice = `(?mi)(?:fix: |"description": "|^  (?:For [^:\n]+: )?)`

// flagRemedies are the remedies that consist of flags which need no network or cluster. The first group of each
// pattern is the advice, and the second is its value, if any.
var flagRemedies = []struct {
	pattern *regexp.Regexp
	flags   func(caseDir, value string) []string
}{
	{
		regexp.MustCompile(startOfAdvice + `(raise the limit to (\d+) \([^)]*\), because)`),
		func(_, limit string) []string { return []string{"--max-machines", limit} },
	},
	{
		regexp.MustCompile(startOfAdvice + `(if [^,"\n]+, leave (?:it out|out [^,"\n]+) with --ignore ([^\s,;"]*[^\s,;".]))`),
		func(_, file string) []string { return []string{"--ignore", strings.Trim(file, "'")} },
	},
	{
		regexp.MustCompile(startOfAdvice + `(run with -f (\S+) if that folder is the root)`),
		func(_, folder string) []string { return []string{"-f", folder} },
	},
	{
		regexp.MustCompile(startOfAdvice + `(if both URLs are this repository)()`),
		func(caseDir, _ string) []string {
			return lists.FlatMap(sourceURLs(caseDir), func(url string) []string { return []string{"--source", url + "=."} })
		},
	},
}

// followedFlags counts the runs that followsAdvisedFlags has repeated.
var followedFlags atomic.Int64

// followsAdvisedFlags repeats a failed check with the flags that its first remedy names. If the same advice
// returns, it is a dead end.
func followsAdvisedFlags(caseDir string, first request, failed answer) error {
	if first.Args[0] != "check" || failed.Code != 1 {
		return nil
	}
	for _, remedy := range flagRemedies {
		advice := remedy.pattern.FindSubmatch(failed.Stdout)
		if advice == nil {
			continue
		}
		flags := remedy.flags(caseDir, string(advice[2]))
		again, err := pool.run(request{first.Dir, slices.Concat(first.Args, flags), first.Stdin})
		if err != nil {
			return err
		}
		followedFlags.Add(1)
		returns := slices.ContainsFunc(remedy.pattern.FindAllSubmatch(again.Stdout, -1), func(match [][]byte) bool { return slices.Equal(match[1], advice[1]) })
		if returns || again.Code == 2 {
			return fmt.Errorf("the advice %q does not work with %q: %.1000s%.600s", advice[1], flags, again.Stdout, again.Stderr)
		}
	}
	return nil
}

var sourceURL = regexp.MustCompile(`\b(?:repoURL|url): "?([a-z]+://[^\s",}]+)`)

// sourceURLs returns the URLs of the sources in both revisions of a case.
func sourceURLs(caseDir string) []string {
	var urls []string
	files := os.DirFS(caseDir)
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error {
		text, _ := fs.ReadFile(files, name) // A folder has no text.
		urls = append(urls, lists.Map(sourceURL.FindAllSubmatch(text, -1), func(match [][]byte) string { return string(match[1]) })...)
		return nil
	})
	return lists.SortedUnique(urls)
}
