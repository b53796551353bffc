package approval

import (
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// entryIndex has the entries of one revision. Hundreds of management clusters (targets) may have pools of
// the same names, and each of them sees all approval manifests.
type entryIndex struct {
	bySubject map[string][]Entry
	byTarget  map[subjectInTarget][]Entry
	decoded   map[*model.Object]bool
	// accepted are the entries with the action Accept.
	accepted []Entry
	// hasUnmarked is true if any entry lacks the marker.
	hasUnmarked bool

	// files are those that the entries were read from.
	files map[string]bool
	// holders are the manifests that have a copy of an entry.
	holders map[entryID][]*model.Object
}

type subjectInTarget struct{ subject, target string }

// entryID is equal for all copies of an entry.
type entryID struct {
	subjectInTarget
	generation int
	digest     string
}

func (e Entry) id() entryID {
	return entryID{subjectInTarget{e.Subject, e.Target}, e.Generation, e.Digest}
}

func newEntryIndex() *entryIndex {
	return &entryIndex{
		bySubject: map[string][]Entry{}, byTarget: map[subjectInTarget][]Entry{}, decoded: map[*model.Object]bool{},
		files: map[string]bool{}, holders: map[entryID][]*model.Object{},
	}
}

// addManifest adds the entries of an object, unless it holds no approvals or was added before.
func (x *entryIndex) addManifest(o *model.Object) error {
	if x.decoded[o] || !IsManifest(o) {
		return nil
	}
	entries, err := Decode(o)
	if err != nil {
		return err
	}
	x.decoded[o] = true
	for _, e := range entries {
		x.add(e)
		x.files[e.Position.File] = true
		x.holders[e.id()] = append(x.holders[e.id()], o)
	}
	return nil
}

// add keeps one copy of each entry. A file can be read both from the approvals folder and as a manifest.
func (x *entryIndex) add(e Entry) {
	key := subjectInTarget{e.Subject, e.Target}
	isCopy := func(other Entry) bool {
		other.Position = e.Position
		return reflect.DeepEqual(other, e)
	}
	if slices.ContainsFunc(x.byTarget[key], isCopy) {
		return
	}
	x.bySubject[e.Subject] = append(x.bySubject[e.Subject], e)
	x.byTarget[key] = append(x.byTarget[key], e)
	x.hasUnmarked = x.hasUnmarked || !e.HasMarker()
	if e.Action == Accept {
		x.accepted = append(x.accepted, e)
	}
}

// find returns a new list of the entries that may be about a pool. An empty target matches all others.
func (x *entryIndex) find(subject, target string) []Entry {
	if target == "" {
		return slices.Clone(x.bySubject[subject])
	}
	return slices.Concat(x.byTarget[subjectInTarget{subject, target}], x.byTarget[subjectInTarget{subject, ""}])
}

// filesOf lists the files that may hold the entries for the subject of e.
func (x *entryIndex) filesOf(e Entry) []string {
	var files []string
	for _, stored := range x.find(e.Subject, e.Target) {
		for _, o := range x.holders[stored.id()] {
			// If a chart outputs an approval, only the ConfigMap's name leads to its file. The chart of the
			// Argo CD preflight adds a suffix to that name.
			withoutSuffix := o.Name[:max(0, strings.LastIndex(o.Name, "-"))]
			files = append(files, o.At(o.Get("data", dataKey)).File, o.Name+".yaml", withoutSuffix+".yaml")
		}
	}
	return files
}
