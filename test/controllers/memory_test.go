package controllers

import (
	"bytes"
	"context"
	"io"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"sync"
)

// memory answers reads with what was read before. Everybody who writes does it
// through the same memory, so it never tells what is no longer true; reconcilers
// read the same objects again and again, and the server is slow at it.
type memory struct {
	http.RoundTripper
	mu      sync.Mutex
	answers map[string]map[string]answer // by folder and request
	writes  map[string]int               // by folder and object
}

type answer struct {
	code   int
	header http.Header
	body   []byte
}

// folders are the kinds of namespaces, and CRDs; what follows is an object.
var folders = regexp.MustCompile(`^(?:/apis?/.*/namespaces/[^/]+/[^/]+|.*/customresourcedefinitions)`)

func (m *memory) RoundTrip(r *http.Request) (*http.Response, error) {
	folder := folders.FindString(r.URL.Path)
	if folder == "" || r.URL.Query().Has("watch") {
		return m.RoundTripper.RoundTrip(r)
	}
	name, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path[len(folder):], "/"), "/")
	if r.Method != http.MethodGet {
		const nothing = int64(len("{}")) // a patch that changes nothing
		if !r.URL.Query().Has("dryRun") && r.ContentLength != nothing {
			defer m.wrote(folder, folder+"/"+name)
		}
		return m.RoundTripper.RoundTrip(r)
	}
	a, err := m.read(r, folder)
	if err != nil {
		return nil, err
	}
	if name == "" || a.code != http.StatusOK {
		m.note(r.Context(), folder)
	} else {
		m.note(r.Context(), folder+"/"+name)
	}
	return &http.Response{
		StatusCode: a.code, Status: http.StatusText(a.code), Proto: "HTTP/2.0", ProtoMajor: 2, Request: r,
		Header: a.header.Clone(), Body: io.NopCloser(bytes.NewReader(a.body)), ContentLength: int64(len(a.body)),
	}, nil
}

func (m *memory) read(r *http.Request, folder string) (answer, error) {
	key := r.Header.Get("Accept") + r.URL.String()
	m.mu.Lock()
	a, known := m.answers[folder][key]
	writes := m.writes[folder]
	m.mu.Unlock()
	if known {
		return a, nil
	}
	response, err := m.RoundTripper.RoundTrip(r)
	if err != nil {
		return a, err
	}
	defer response.Body.Close()
	a = answer{code: response.StatusCode, header: response.Header}
	if a.body, err = io.ReadAll(response.Body); err != nil {
		return a, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.writes[folder] == writes && (a.code == http.StatusOK || a.code == http.StatusNotFound) {
		if m.answers[folder] == nil {
			m.answers[folder] = map[string]answer{}
		}
		m.answers[folder][key] = a
	}
	return a, nil
}

// wrote forgets what a write may have changed: a folder, and things in it.
func (m *memory) wrote(folder string, things ...string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.answers, folder)
	for _, thing := range append(things, folder) {
		m.writes[thing]++
	}
}

// forget drops the answers about a namespace, after a write that did not pass through the memory.
func (m *memory) forget(namespace string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.answers, func(folder string, _ map[string]answer) bool {
		return strings.Contains(folder, "/namespaces/"+namespace+"/")
	})
}

// reads are the things that one pass of a reconciler has looked at, with the number
// of writes that they had seen by then.
type reads map[string]int

type readsKey struct{}

// note adds a thing to the reads of the pass that the context belongs to.
func (m *memory) note(ctx context.Context, thing string) {
	r, ok := ctx.Value(readsKey{}).(reads)
	if !ok {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := r[thing]; !ok {
		r[thing] = m.writes[thing]
	}
}

// stale reports whether something was written since it was read.
func (m *memory) stale(r reads) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	for thing, writes := range r {
		if m.writes[thing] != writes {
			return true
		}
	}
	return false
}
