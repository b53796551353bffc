package main

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/clonedir"
)

// clones makes working copies in scratch, and leaves the user's folder as it is.
type clones struct{ folder, scratch string }

func git(dir string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("git", append([]string{"-C", dir}, args...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSpace(string(out)), nil
}

// checkOut goes on without files that a mirror lacks, such as large pictures, and says so.
func checkOut(dir, id string) error {
	_, err := git(dir, "checkout", "--quiet", "--force", id)
	if err == nil {
		return nil
	}

	head, _ := git(dir, "rev-parse", "HEAD")
	lacking, _ := git(dir, "diff", "--name-only", "--no-renames", "HEAD")
	if !strings.HasPrefix(head, id) || lacking == "" {
		return err
	}
	fmt.Printf("%.9s is checked out without %q\n", id, strings.Split(lacking, "\n"))
	return nil
}

// open returns a copy with the public URL as its origin, and nothing checked out.
func (c clones) open(repo string) (string, error) {
	original, err := clonedir.Find(c.folder, repo)
	if err != nil {
		return "", err
	}

	dir, err := os.MkdirTemp(c.scratch, path.Base(repo))
	if err != nil {
		return "", err
	}
	if _, err := git(dir, "clone", "--shared", "--no-checkout", original, "."); err != nil {
		return "", err
	}
	_, err = git(dir, "remote", "set-url", "origin", "https://github.com/"+repo)
	return dir, err
}

// source is a copy for --source.
type source struct {
	dir  string
	urls []string
	// tip is the newest commit of a git source, and "" for a repository of charts.
	tip string
}

func (c clones) openSources(list string) ([]source, error) {
	rows, err := readTable(list)
	if err != nil {
		return nil, err
	}

	var sources []source
	for _, row := range rows {
		s, err := c.openSource(row["repo"], row["used as"])
		if err != nil {
			fmt.Printf("without the source %s: %v\n", row["repo"], err)
			continue
		}
		s.urls = strings.Fields(row["urls"])
		sources = append(sources, s)
	}
	return sources, nil
}

func (c clones) openSource(repo, use string) (s source, err error) {
	if s.dir, err = c.open(repo); err != nil {
		return s, err
	}

	switch use {
	case "git source":
		s.tip, err = git(s.dir, "rev-parse", "HEAD")
	case "published archives":
		pages, _ := git(s.dir, "rev-parse", "--verify", "origin/gh-pages") // some publish their default branch
		_, err = git(s.dir, "checkout", "--force", cmp.Or(pages, "HEAD"))
	default:
		s.dir = filepath.Join(s.dir, ".git")
	}
	return s, err
}

// flagsAt checks out a git source as it was at a time, and returns the flags for any source.
func (s source) flagsAt(date string) ([]string, error) {
	if s.tip != "" {
		id, err := git(s.dir, "rev-list", "-1", "--first-parent", "--before", date, s.tip)
		if err != nil || id == "" {
			return nil, err
		}
		if _, err := git(s.dir, "checkout", "--force", id); err != nil {
			return nil, err
		}
	}

	var flags []string
	for _, url := range s.urls {
		flags = append(flags, "--source", url+"="+s.dir)
	}
	return flags, nil
}

// mayServe saves the checkout of a git source that neither side of a commit names.
func (s source) mayServe(dir string) bool {
	if s.tip == "" {
		return true
	}
	_, err := git(dir, "grep", "--quiet", "--ignore-case", "--fixed-strings", path.Base(s.urls[0]), "HEAD", "HEAD^")
	return err == nil
}
