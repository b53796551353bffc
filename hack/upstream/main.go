// Command upstream lists how the functions, CRDs and releases of other projects have changed since we read them.
// It reads clones on disk, and downloads nothing. README.md says how to use it.
package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

// The exit codes are those of diff.
const (
	exitUnchanged  = 0
	exitChanged    = 1
	exitIncomplete = 2
)

func main() {
	clones := flag.String("clones", "", "absolute path of a folder with a clone OWNER+NAME of each repository")
	list := flag.Bool("repositories", false, "only list the cited repositories")
	flag.Parse()

	citations, err := readCitations(os.DirFS("."))
	switch {
	case err != nil:
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(exitIncomplete)
	case *list:
		fmt.Println(strings.Join(repositoriesOf(citations), "\n"))
	case *clones == "":
		fmt.Fprintln(os.Stderr, "error: name the folder of the clones: make upstream CLONES=FOLDER")
		os.Exit(exitIncomplete)
	default:
		os.Exit(report(os.Stdout, citations, *clones))
	}
}

func repositoriesOf(citations []citation) []string {
	var repositories []string
	for _, cited := range citations {
		repositories = append(repositories, cited.Repository)
	}
	slices.Sort(repositories)
	return slices.Compact(repositories)
}

// report describes each citation that needs a maintainer, and returns the exit code.
func report(out io.Writer, citations []citation, clones string) int {
	var changed, notExamined []string
	for _, cited := range citations {
		heading := fmt.Sprintf("%s since %s (%s)", cited.Repository, cited.Revision, cited.citedIn)
		lines, err := changesSince(cited, clones)
		if err != nil {
			notExamined = append(notExamined, heading+"\n  not examined: "+err.Error())
			continue
		}
		if len(lines) > 0 {
			changed = append(changed, heading+"\n  "+strings.Join(lines, "\n  "))
		}
	}

	fmt.Fprintf(out, "Cited revisions: %d with changes or newer releases, %d not examined, %d current\n",
		len(changed), len(notExamined), len(citations)-len(changed)-len(notExamined))
	for _, section := range slices.Concat(changed, notExamined) {
		fmt.Fprintf(out, "\n%s\n", section)
	}

	switch {
	case len(notExamined) > 0:
		return exitIncomplete
	case len(changed) > 0:
		return exitChanged
	}
	return exitUnchanged
}
