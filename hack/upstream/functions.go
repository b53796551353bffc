package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"maps"
	"slices"
	"strings"
)

// commitsToFunctions lists the commits after a revision that edit, move or delete one of the functions of a file.
func (c clone) commitsToFunctions(revision, file string, names []string) ([]string, error) {
	cited, err := c.readFunctions(revision, file, names)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if cited[name] == "" {
			return nil, fmt.Errorf("%s has no function %s at the revision %s; correct the citation", file, name, revision)
		}
	}

	commits, err := c.commitsSince(revision, file)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, commit := range commits {
		hash, _, _ := strings.Cut(commit, " ")
		before, err := c.readFunctions(hash+"^", file, names)
		if err != nil {
			return nil, err
		}
		after, err := c.readFunctions(hash, file, names)
		if err != nil {
			return nil, err
		}
		if !maps.Equal(before, after) {
			out = append(out, commit)
		}
	}
	return out, nil
}

// readFunctions returns the code of the named functions and methods, and of those in the same file that they call.
// It is empty if the revision lacks the file.
func (c clone) readFunctions(revision, file string, names []string) (map[string]string, error) {
	found, err := c.git("ls-tree", "--name-only", revision, "--", file)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	source, err := c.output("show", revision+":"+file)
	if err != nil {
		return nil, err
	}
	positions := token.NewFileSet()
	parsed, err := parser.ParseFile(positions, file, source, parser.SkipObjectResolution)
	if err != nil {
		// Some commits in a pull request do not compile. Each edit of such a file counts.
		return map[string]string{file: source}, nil //nolint:nilerr // see above
	}

	all := map[string][]string{}
	for _, declaration := range parsed.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok {
			code := source[positions.Position(f.Pos()).Offset:positions.Position(f.End()).Offset]
			all[f.Name.Name] = append(all[f.Name.Name], tokensOf(code)...)
		}
	}

	reached := map[string]string{}
	for queue := slices.Clone(names); len(queue) > 0; queue = queue[1:] {
		if name := queue[0]; reached[name] == "" && all[name] != nil {
			reached[name] = strings.Join(all[name], " ")
			queue = append(queue, all[name]...) // Any token may name another function.
		}
	}
	return reached, nil
}

// tokensOf splits Go code into tokens, so that comments and indentation make no difference.
func tokensOf(code string) []string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), []byte(code), nil, 0)
	var tokens []string
	for {
		switch _, kind, literal := s.Scan(); {
		case kind == token.EOF:
			return tokens
		case kind.IsLiteral():
			tokens = append(tokens, literal)
		default:
			tokens = append(tokens, kind.String())
		}
	}
}
