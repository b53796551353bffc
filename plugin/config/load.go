package config

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxSize is more than any settings need.
const maxSize = 1 << 20

// Loaded is settings with their origin.
type Loaded struct {
	Settings
	// File as the user named it, or as it was found; "" when there is none.
	File string
	// Positions of the values in File.
	Positions Positions
}

// Path makes a file that the settings name relative to their own directory
// relative to the working directory.
func (l *Loaded) Path(file string) string {
	if file == "" || filepath.IsAbs(file) || l.File == "" {
		return file
	}
	return filepath.Join(filepath.Dir(l.File), file)
}

// Gates lists the feature gates as flags write them: A=true,B=false.
func (s Settings) Gates() string {
	return strings.Join(lists.Map(slices.Sorted(maps.Keys(s.FeatureGates)), func(name string) string {
		return name + "=" + strconv.FormatBool(s.FeatureGates[name])
	}), ",")
}

// Load reads the named settings. Without a name it looks for FileName in dir
// and its parents up to the root of the git repository, outside of a repository
// in dir alone; it is no error when there is none.
func Load(name, dir string) (*Loaded, error) {
	if name == "" {
		name = find(dir)
	}
	if name == "" {
		return &Loaded{}, nil
	}
	data, err := inputfile.Read(name, maxSize)
	if err != nil {
		return nil, fmt.Errorf("read settings: %w", err)
	}
	return Parse(data, name)
}

// find returns the settings file that serves dir, relative to it, or "".
func find(dir string) string {
	names := []string{}
	for at, up := dir, ""; ; at, up = filepath.Dir(at), filepath.Join("..", up) {
		names = append(names, filepath.Join(up, FileName), filepath.Join(up, ".rollout-pin.yml"))
		if _, err := os.Lstat(filepath.Join(at, ".git")); err == nil {
			break
		}
		if at == filepath.Dir(at) {
			names = names[:2]
			break
		}
	}
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil && info.Mode().IsRegular() {
			return name
		} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return name
		}
	}
	return ""
}
