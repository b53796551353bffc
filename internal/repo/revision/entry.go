package revision

import (
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Submodule is the mode of a submodule whose content is not available.
const Submodule = fs.ModeIrregular

// MaxFileBytes is the size of the largest file that a revision reads.
const MaxFileBytes = 1 << 30

// smallFolder is the number of entries up to which a folder needs no index.
const smallFolder = 16

var errTooLarge = fmt.Errorf("more than %d bytes", MaxFileBytes)

// entry is a file, link or folder. It implements fs.DirEntry and fs.FileInfo.
type entry struct {
	path, name string
	read       func(*entry) ([]byte, error)
	id         string
	// folder is nil for a file or link.
	folder *folder
	mode   fs.FileMode
	// once guards the id of a file and the children of a folder.
	once sync.Once
	// needed is set on an unavailable submodule once a caller has asked for its content.
	needed atomic.Bool
	// size is 0 until the file has been read. MaxFileBytes fits into it.
	size atomic.Int32
}

// folder is the content of a folder.
type folder struct {
	// load, if set, lists it when it is first needed.
	load     func(*entry) ([]*entry, error)
	children []*entry
	// byName is set for a folder with more than smallFolder entries.
	byName map[string]*entry
	err    error
}

func (e *entry) Name() string               { return e.name }
func (e *entry) Mode() fs.FileMode          { return e.mode }
func (e *entry) ModTime() time.Time         { return time.Time{} }
func (e *entry) IsDir() bool                { return e.mode.IsDir() }
func (e *entry) Sys() any                   { return nil }
func (e *entry) Type() fs.FileMode          { return e.mode.Type() }
func (e *entry) Info() (fs.FileInfo, error) { return e, nil }

// Size may read the file, since git's listings do not have it.
func (e *entry) Size() int64 {
	if !e.mode.IsRegular() {
		return 0
	}
	if e.size.Load() == 0 {
		_, _ = e.content() // The caller that reads the file gets the error.
	}
	return int64(e.size.Load())
}

func (e *entry) content() ([]byte, error) {
	data, err := e.read(e)
	e.size.Store(int32(len(data)))
	return data, err
}

func (e *entry) list() []*entry {
	f := e.folder
	if f == nil {
		return nil
	}
	e.once.Do(func() {
		if f.load != nil {
			f.children, f.err = f.load(e)
		}
		slices.SortFunc(f.children, func(a, b *entry) int { return strings.Compare(a.name, b.name) })
		if len(f.children) > smallFolder {
			f.byName = make(map[string]*entry, len(f.children))
			// Of two entries with one name, the first wins.
			for _, c := range slices.Backward(f.children) {
				f.byName[c.name] = c
			}
		}
	})
	return f.children
}

func (e *entry) child(name string) *entry {
	children := e.list()
	if len(children) > smallFolder {
		return e.folder.byName[name]
	}
	for _, c := range children {
		if c.name == name {
			return c
		}
	}
	return nil
}

func (e *entry) walk(visit func(*entry)) {
	if !e.IsDir() {
		visit(e)
	}
	for _, c := range e.list() {
		c.walk(visit)
	}
}

func (e *entry) contentID() string {
	if e.IsDir() {
		return ""
	}
	e.once.Do(func() {
		if e.id != "" {
			return
		}
		e.id = "unreadable"
		if data, err := e.content(); err == nil {
			e.id = blobID(data)
		}
	})
	return e.id
}

type openFile struct {
	info fs.FileInfo
	io.Reader
}

func (f openFile) Stat() (fs.FileInfo, error) { return f.info, nil }
func (f openFile) Close() error               { return nil }
