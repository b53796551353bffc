package main

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// source is a copy for --source.
type source struct {
	dir  string
	urls []string
	// tip is the newest commit of a git source, and "" for a repository of charts.
	tip string
	// servesFiles is true if kustomizations name single files, as URL/TAG/PATH.
	servesFiles bool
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
	case "single files":
		s.servesFiles = true
	default:
		s.dir = filepath.Join(s.dir, ".git")
	}
	return s, err
}

// flagsFor returns the flags for the commit that is checked out in dir. A git source is read as it was on the date.
func (s source) flagsFor(dir, date string) ([]string, error) {
	if s.servesFiles {
		return s.fileFlags(dir)
	}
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

// fileFlags saves each file that a kustomization of either side names. A copy may lack the file's tag.
func (s source) fileFlags(dir string) ([]string, error) {
	prefix := s.urls[0] + "/"
	found, _ := git(dir, "grep", "-h", "--only-matching", "--extended-regexp", regexp.QuoteMeta(prefix)+"[[:alnum:]./_-]+", "HEAD", "HEAD^", "--", "*kustomization.y*ml")

	var flags []string
	for _, url := range slices.Compact(slices.Sorted(strings.FieldsSeq(found))) {
		tag, name, _ := strings.Cut(strings.TrimPrefix(url, prefix), "/")
		text, err := git(s.dir, "show", "refs/tags/"+tag+":"+name)
		if err != nil {
			continue
		}
		file := filepath.Join(s.dir, tag+"-"+strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(file, []byte(text+"\n"), 0o600); err != nil {
			return nil, err
		}
		flags = append(flags, "--source", url+"="+file)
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
