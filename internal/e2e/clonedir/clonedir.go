// Package clonedir finds repositories in the folder CLONES of make replay and make upstream.
package clonedir

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Find returns the git directory of the repository OWNER/NAME. Its folder is named OWNER+NAME, and is
// either a bare clone or contains a git directory such as .git.
func Find(clones, repository string) (string, error) {
	folder := filepath.Join(clones, strings.ReplaceAll(repository, "/", "+"))
	candidates := []string{folder}
	entries, _ := os.ReadDir(folder) // A missing folder is reported below.
	for _, entry := range entries {
		candidates = append(candidates, filepath.Join(folder, entry.Name()))
	}
	for _, dir := range candidates {
		if _, err := os.Stat(filepath.Join(dir, "HEAD")); err == nil {
			return dir, nil
		}
	}
	return "", fmt.Errorf("there is no clone at %s", folder)
}
