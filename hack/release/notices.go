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
	"github.com/google/licensecheck"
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
	// Only the top folder of Go counts: BoringSSL's licence below it covers code that this build leaves out.
	found := map[string]*dependency{stdlib: {Path: stdlib, Version: goVersion, Dir: goRoot, folders: map[string]bool{goRoot: true}}}
	for packages := json.NewDecoder(bytes.NewReader(list)); packages.More(); {
		var pkg struct {
			Dir    string
			Module *dependency
		}
		if err := packages.Decode(&pkg); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		d := pkg.Module
		if d == nil || d.Main {
			continue
		}
		if d.Replace != nil {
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

var (
	licenceName = regexp.MustCompile(`(?i)^((un)?licen[cs]e|copying)([._-].*)?$`)
	noticeName  = regexp.MustCompile(`(?i)^(copyright|notice|patents)([._-].*)?$`)
)

// isLegalText leaves out source files, and the licence of a module's documentation.
func isLegalText(name string) bool {
	if slices.Contains([]string{".go", ".docs"}, filepath.Ext(name)) {
		return false
	}
	return licenceName.MatchString(name) || noticeName.MatchString(name)
}

// texts returns the module's licences and notices by their path in it.
func (d *dependency) texts() (map[string]string, error) {
	texts := map[string]string{}
	for dir := range d.folders {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			if entry.IsDir() || !isLegalText(entry.Name()) {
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

// licenses names every licence in the module's texts. licensecheck, the scanner of pkg.go.dev,
// matches word by word; detectors that go by similarity confuse the BSD licences and ISC.
func (d *dependency) licenses() (cdx.Licenses, error) {
	texts, err := d.texts()
	if err != nil {
		return nil, err
	}
	ids := map[string]bool{}
	for name, text := range texts {
		if !licenceName.MatchString(filepath.Base(name)) {
			continue
		}
		for _, match := range licensecheck.Scan([]byte(text)).Match {
			if !match.IsURL {
				ids[match.ID] = true
			}
		}
	}
	var licenses cdx.Licenses
	for _, id := range slices.Sorted(maps.Keys(ids)) {
		licenses = append(licenses, cdx.LicenseChoice{License: &cdx.License{ID: id}})
	}
	if len(licenses) == 0 {
		licenses = cdx.Licenses{{License: &cdx.License{Name: "See " + noticesFile}}}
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
