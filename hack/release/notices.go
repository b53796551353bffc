package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/CycloneDX/cyclonedx-gomod/pkg/licensedetect/local"
	"github.com/rs/zerolog"
)

const (
	noticesFile = "THIRD_PARTY_NOTICES"
	// stdlib is the name of Go's standard library in bills of materials.
	stdlib = "stdlib"
)

// dependency is a module with code in the program.
type dependency struct {
	Path, Version, Dir string
	Main               bool
	Replace            *dependency
	// folders are those of its linked packages and all above them. Code that a module has
	// copied keeps its own licence in one of them.
	folders map[string]bool
}

// dependencies returns the modules of a platform by path.
func (r *release) dependencies(ctx context.Context, p platform) (map[string]*dependency, error) {
	env, err := r.goCommand(ctx, p, "env", "GOROOT", "GOVERSION").Output()
	if err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	goRoot, goVersion, _ := strings.Cut(strings.TrimSpace(string(env)), "\n")
	list, err := r.goCommand(ctx, p, "list", "-buildvcs=false", "-deps", "-json=Dir,Module", mainPackage).Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	found := map[string]*dependency{}
	for packages := json.NewDecoder(bytes.NewReader(list)); packages.More(); {
		var pkg struct {
			Dir    string
			Module *dependency
		}
		if err := packages.Decode(&pkg); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		d := pkg.Module
		switch {
		case d == nil:
			d = &dependency{Path: stdlib, Version: goVersion, Dir: goRoot}
		case d.Main:
			continue
		case d.Replace != nil:
			d = d.Replace
		}
		if found[d.Path] == nil {
			d.folders = map[string]bool{d.Dir: true}
			found[d.Path] = d
		}
		for dir := pkg.Dir; len(dir) > len(d.Dir); dir = filepath.Dir(dir) {
			found[d.Path].folders[dir] = true
		}
	}
	return found, nil
}

var legalName = regexp.MustCompile(`(?i)^((un)?licen[cs]e|copying|copyright|notice|patents)([._-].*)?$`)

// texts returns the module's licences and notices by their path in it.
func (d *dependency) texts() (map[string]string, error) {
	texts := map[string]string{}
	for dir := range d.folders {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			if entry.IsDir() || !legalName.MatchString(entry.Name()) || filepath.Ext(entry.Name()) == ".go" {
				continue
			}
			name := filepath.Join(dir, entry.Name())
			text, err := os.ReadFile(name)
			if err != nil {
				return nil, err
			}
			texts[filepath.ToSlash(name[len(d.Dir)+1:])] = strings.TrimRight(string(text), "\r\n")
		}
	}
	if len(texts) == 0 {
		return nil, fmt.Errorf("%s %s has no licence file, so it cannot be distributed", d.Path, d.Version)
	}
	return texts, nil
}

// licenses identifies the module's main licence. Where the detector is not sure, as with a
// file that joins two licences, it refers to the text.
func (d *dependency) licenses() (cdx.Licenses, error) {
	detected, err := local.NewDetector(zerolog.Nop()).Detect(d.Path, d.Version, d.Dir)
	if err != nil {
		return nil, fmt.Errorf("detect the licence of %s: %w", d.Path, err)
	}
	if len(detected) == 0 {
		detected = []cdx.License{{Name: "See " + noticesFile}}
	}
	var licenses cdx.Licenses
	for _, license := range detected {
		licenses = append(licenses, cdx.LicenseChoice{License: &license})
	}
	return licenses, nil
}

// writeNotices writes the texts of all dependencies beside the program. Equal texts appear once.
func writeNotices(binary string, dependencies map[string]*dependency) error {
	var order []string
	sources := map[string][]string{}
	for _, path := range slices.Sorted(maps.Keys(dependencies)) {
		d := dependencies[path]
		texts, err := d.texts()
		if err != nil {
			return err
		}
		for _, name := range slices.Sorted(maps.Keys(texts)) {
			text := texts[name]
			if sources[text] == nil {
				order = append(order, text)
			}
			sources[text] = append(sources[text], d.Path+" "+d.Version+": "+name)
		}
	}
	var b bytes.Buffer
	b.WriteString("This program contains the Go modules below, unmodified. The source of each is at\n" +
		"its module path, and `go mod download PATH@VERSION` fetches it. stdlib is Go's own.\n")
	rule := strings.Repeat("=", 80)
	for _, text := range order {
		fmt.Fprintf(&b, "\n%s\n%s\n%s\n\n%s\n", rule, strings.Join(sources[text], "\n"), rule, text)
	}
	return writeFile(filepath.Join(filepath.Dir(binary), noticesFile), b.Bytes())
}

// legalFiles are our licence and the notices of a program, as members of a folder.
func (r *release) legalFiles(binary, folder string) ([]member, error) {
	var members []member
	for _, name := range []string{filepath.Join(r.root, "LICENSE"), filepath.Join(filepath.Dir(binary), noticesFile)} {
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		members = append(members, member{folder + filepath.Base(name), 0o644, text})
	}
	return members, nil
}
