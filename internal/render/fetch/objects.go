package fetch

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// gitObject is a git tree or blob. It is zero for an object that does not exist.
type gitObject struct {
	id     string
	isTree bool
	data   []byte
}

// child returns the id of a file or folder in a tree, or "".
func (o gitObject) child(name string) string {
	if !o.isTree {
		return ""
	}

	// An entry is "MODE NAME", a zero byte, and the id in binary.
	const submodule = "160000"
	idLength := hex.DecodedLen(len(o.id))
	for rest := o.data; ; {
		entry, after, _ := bytes.Cut(rest, []byte{0})
		if len(after) < idLength {
			return ""
		}

		mode, entryName, _ := bytes.Cut(entry, []byte(" "))
		if string(entryName) == name && string(mode) != submodule {
			return hex.EncodeToString(after[:idLength])
		}
		rest = after[idLength:]
	}
}

// objectReader reads objects through one `git cat-file` process, and caches them. Thousands of tags
// share the same few trees and files of a chart, which git would unpack again for every TAG:PATH.
type objectReader struct {
	known    map[string]gitObject
	requests io.Writer
	replies  *bufio.Reader
	// stop ends the process.
	stop func()
}

func startReader(ctx context.Context, folder string, known map[string]gitObject) (*objectReader, error) {
	ctx, cancel := context.WithCancel(ctx)
	cmd := git.Command(ctx, folder, "cat-file", "--batch")
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := cmp.Or(inErr, outErr, cmd.Start()); err != nil {
		cancel()
		return nil, fmt.Errorf("git cat-file: %w", err)
	}

	stop := func() {
		cancel()
		_ = cmd.Wait() // it was killed
	}
	return &objectReader{known: known, requests: in, replies: bufio.NewReader(out), stop: stop}, nil
}

// readPath returns the object at the same path in each of the trees.
func (r *objectReader) readPath(trees []gitObject, name string) ([]gitObject, error) {
	if name == "." {
		return trees, nil
	}

	objects := trees
	for segment := range strings.SplitSeq(name, "/") {
		var err error
		objects, err = r.read(lists.Map(objects, func(tree gitObject) string { return tree.child(segment) }))
		if err != nil {
			return nil, err
		}
	}
	return objects, nil
}

// read returns the object of each name. An empty name gives a zero object.
func (r *objectReader) read(names []string) ([]gitObject, error) {
	unread := lists.Distinct(lists.Filter(names, func(name string) bool {
		_, isKnown := r.known[name]
		return !isKnown && name != ""
	}))
	if len(unread) > 0 {
		// Write concurrently, because git stops reading while nobody reads its replies.
		go func() { _, _ = io.WriteString(r.requests, strings.Join(unread, "\n")+"\n") }() // a failure ends the replies
	}

	for _, name := range unread {
		o, err := r.next()
		if err != nil {
			return nil, fmt.Errorf("git cat-file gave no answer for %s: %w", name, err)
		}
		r.known[name] = o
	}
	return lists.Map(names, func(name string) gitObject { return r.known[name] }), nil
}

func (r *objectReader) next() (gitObject, error) {
	header, err := r.replies.ReadString('\n')
	fields := strings.Fields(header) // "ID TYPE SIZE", or "NAME missing"
	if err != nil || len(fields) != 3 {
		return gitObject{}, err
	}

	size, err := strconv.Atoi(fields[2])
	if err != nil {
		return gitObject{}, err
	}
	data := make([]byte, size+len("\n"))
	_, err = io.ReadFull(r.replies, data)
	return gitObject{id: fields[0], isTree: fields[1] == "tree", data: data[:size]}, err
}
