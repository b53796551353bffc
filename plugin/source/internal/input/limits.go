// Package input has what the readers of files and of text share: limits, errors, the meaning
// of file names, and which kinds need not be read.
package input

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Limits bound the size of the input, so that a hostile or wrong file gives a clear error instead of
// exhausting the machine. A zero field means its default.
type Limits struct {
	// Files that one run reads, members of archives included; default 1,000,000.
	Files int
	// FileBytes of one file or archive member, decompressed; default 1 GiB.
	FileBytes int64
	// TotalBytes of all files, decompressed; default 8 GiB.
	TotalBytes int64
	// DocumentBytes of one YAML or JSON document; default 256 MiB. A list of
	// objects is one document.
	DocumentBytes int64
	// ParseBytes of YAML that is parsed in one piece, which costs about twenty
	// times its size in memory; default 32 MiB. Longer lists are parsed item by
	// item.
	ParseBytes int64
	// Documents of all files; default 4,000,000.
	Documents int
	// Bounds of one document; default tree.DefaultBounds.
	tree.Bounds
	// ArchiveRatio is how many times larger than the archive its content may
	// be; default 200. Below ArchiveFloor bytes the ratio does not matter;
	// default 64 MiB.
	ArchiveRatio, ArchiveFloor int64
	// ArchiveLevels is how deep archives may lie in archives; default 2. Deeper
	// ones are skipped and counted.
	ArchiveLevels int
}

// WithDefaults fills the zero fields in.
func WithDefaults(l Limits) Limits {
	return Limits{
		Files:         cmp.Or(l.Files, 1_000_000),
		FileBytes:     cmp.Or(l.FileBytes, 1<<30),
		TotalBytes:    cmp.Or(l.TotalBytes, 8<<30),
		DocumentBytes: cmp.Or(l.DocumentBytes, 256<<20),
		ParseBytes:    cmp.Or(l.ParseBytes, 32<<20),
		Documents:     cmp.Or(l.Documents, 4_000_000),
		Bounds:        cmp.Or(l.Bounds, tree.DefaultBounds),
		ArchiveRatio:  cmp.Or(l.ArchiveRatio, 200),
		ArchiveFloor:  cmp.Or(l.ArchiveFloor, 64<<20),
		ArchiveLevels: cmp.Or(l.ArchiveLevels, 2),
	}
}
