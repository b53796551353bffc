package main

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
)

// commit is a row of a list.
type commit struct{ repo, id, path, truth string }

// readCommits groups the commits of all lists by their repository.
func readCommits(folder, repos string) (map[string][]commit, error) {
	wanted, err := regexp.Compile(repos)
	if err != nil {
		return nil, err
	}
	files, err := filepath.Glob(filepath.Join(folder, "*-commits.tsv"))
	if err != nil {
		return nil, err
	}

	byRepo := map[string][]commit{}
	for _, file := range files {
		rows, err := readTable(file)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			c := commit{repo: row["repo"], id: row["commit"], path: row["path"], truth: row["truth"]}
			if wanted.MatchString(c.repo) {
				byRepo[c.repo] = append(byRepo[c.repo], c)
			}
		}
	}
	if len(byRepo) == 0 {
		return nil, fmt.Errorf("no listed repository matches %q", repos)
	}
	return byRepo, nil
}

// readTable gives each row by the names of its columns.
func readTable(file string) ([]map[string]string, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	reader := csv.NewReader(bytes.NewReader(text))
	reader.Comma = '\t'
	lines, err := reader.ReadAll()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}

	var rows []map[string]string
	for i := 1; i < len(lines); i++ {
		row := map[string]string{}
		for column, name := range lines[0] {
			row[name] = lines[i][column]
		}
		rows = append(rows, row)
	}
	return rows, nil
}
