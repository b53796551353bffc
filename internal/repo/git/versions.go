package git

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"strings"
)

// FileVersion is the content that a file has in a commit.
type FileVersion struct {
	Commit, Path, Blob string
	// IsFirst is true if no parent of the commit has a file at that path.
	IsFirst bool
}

// rawDiff asks for the format that parseRawDiff reads, whatever the user's git configuration says.
var rawDiff = []string{"--raw", "-z", "--no-abbrev", "--no-renames", "--no-color", "--no-relative"}

// FileVersions lists the versions of some files up to a revision, newest first, including those on merged
// branches. A path may name a folder.
func (r Repository) FileVersions(ctx context.Context, ref string, paths []string) ([]FileVersion, error) {
	// The second -c shows the versions that a merge commit itself has written.
	log := []string{"--literal-pathspecs", "-c", "log.follow=false", "log", "--full-history", "-c", "--root", "--format=%H", "--no-show-signature"}
	out, err := Run(ctx, r.Dir, slices.Concat(log, rawDiff, []string{"--end-of-options", ref, "--"}, paths)...)
	return parseRawDiff(out), err
}

// RemovedFiles lists the last versions of the files that a commit deletes or moves away.
func (r Repository) RemovedFiles(ctx context.Context, commit string) ([]FileVersion, error) {
	// In the reversed diff, those files are added.
	out, err := Run(ctx, r.Dir, slices.Concat([]string{"diff-tree", "-r", "-m", "-R", "--diff-filter=A"}, rawDiff, []string{commit})...)
	return parseRawDiff(out), err
}

// parseRawDiff reads commit ids, each followed by pairs of ":MODE... BLOB... STATUS" and a path.
func parseRawDiff(out string) []FileVersion {
	var versions []FileVersion
	var commit string
	records := strings.Split(out, "\x00")
	for i := 0; i < len(records); i++ {
		switch fields := strings.Fields(records[i]); {
		case len(fields) == 1:
			commit = fields[0]
		case len(fields) > 1 && i+1 < len(records):
			i++
			blob, status := fields[len(fields)-2], fields[len(fields)-1]
			if !strings.Contains(status, "D") {
				versions = append(versions, FileVersion{Commit: commit, Path: records[i], Blob: blob, IsFirst: strings.Trim(status, "A") == ""})
			}
		}
	}
	return versions
}

// Blobs returns the content of blobs by their ids. It leaves out those that a partial clone lacks.
func (r Repository) Blobs(ctx context.Context, ids []string) map[string][]byte {
	cmd := Command(ctx, r.Dir, "cat-file", "--batch")
	cmd.Stdin = strings.NewReader(strings.Join(ids, "\n") + "\n")
	out, _ := cmd.Output() // Some versions of git exit at the first missing blob.

	blobs := map[string][]byte{}
	for len(out) > 0 {
		var header []byte
		header, out, _ = bytes.Cut(out, []byte("\n"))
		id, digits, _ := strings.Cut(string(header), " blob ")
		if size, err := strconv.Atoi(digits); err == nil && size < len(out) {
			blobs[id], out = out[:size], out[size+1:]
		}
	}
	return blobs
}
