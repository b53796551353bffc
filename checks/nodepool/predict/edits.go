package predict

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// editList has the edited fields behind an effect. A report uses them in one of two ways:
//
//   - It lists them with their values, as in "spec.osImageStream.name rhel-9 -> rhel-10".
//   - The effect has its own words, as in "the pause ends", and the edit only gives the file and line.
type editList struct {
	shown []wording.Edit
	// showsValues is true for the first way.
	showsValues bool
	// key identifies such edits in a baseline, the file in which users accept known findings. For the
	// example above, it is "spec.osImageStream.name: rhel-9 becomes rhel-10".
	key string
}

// editAt returns the edit of a field of o, for a sentence that describes the edit in its own words.
func editAt(o *model.Object, field model.Value) editList {
	return editList{shown: []wording.Edit{{Path: field.Path(), Position: positionOf(o, field)}}}
}

// editOfData returns the edit of one entry of a ConfigMap or Secret, if the manifests have that object.
func (s snapshots) editOfData(gk model.GroupKind, namespace, name, key string) editList {
	o := getObject(s.manifests, gk, namespace, name)
	switch {
	case o == nil:
		return editList{}
	case o.Get("stringData", key).Exists():
		return editAt(o, o.Get("stringData", key))
	}
	return editAt(o, o.Get("data", key))
}

// editsWithValues returns edits of o, for a sentence that shows their values.
func editsWithValues(o *model.Object, edits ...fieldEdit) editList {
	return editList{
		shown:       lists.Map(edits, func(e fieldEdit) wording.Edit { return e.shown(o) }),
		showsValues: true,
		key:         strings.Join(lists.Map(edits, fieldEdit.key), ", "),
	}
}

// editOfNameList is like editsWithValues, for a field of o that is a list of references.
func editOfNameList(o *model.Object, path string, before, now []string) editList {
	from, to := strings.Join(before, ", "), strings.Join(now, ", ")
	return editList{
		shown:       []wording.Edit{{Path: path, From: from, To: to, Position: positionOf(o, fieldAt(o.Value, path))}},
		showsValues: true,
		key:         valuesKey(path, from, to),
	}
}

// fieldAt follows a dotted path. Unlike the result of Follow, an absent field still knows its path.
func fieldAt(v model.Value, path string) model.Value { return v.Get(strings.Split(path, ".")...) }

// firstEdited returns the new value of the first field that differs at or below the paths.
func firstEdited(before, now model.Value, paths ...string) model.Value {
	for _, path := range paths {
		if a, b := fieldAt(before, path), fieldAt(now, path); !equalValues(a, b) {
			return fieldEdits(path, a, b)[0].now
		}
	}
	return now
}

// shown returns the edit of a field of o as reports show it.
func (e fieldEdit) shown(o *model.Object) wording.Edit {
	return wording.Edit{Path: e.path, From: shownValue(e.path, e.before), To: shownValue(e.path, e.now), Position: positionOf(o, e.now)}
}

// shownValue hides maps, lists and possible secrets.
func shownValue(path string, v model.Value) string {
	switch {
	case !v.Exists():
		return ""
	case !v.IsScalar(), !mask.IsPrintable(path, v.Text()):
		return wording.HiddenValue
	}
	return v.Text()
}

// positionOf returns the position of a field of o or, if the field is removed, of its nearest parent.
func positionOf(o *model.Object, field model.Value) model.Position {
	if field.Present() {
		return o.At(field)
	}

	path, _, _ := strings.Cut(field.Path(), "[") // a key in brackets, such as that of an annotation, may have dots
	for ; path != "" && !field.Present(); path = parentPath(path) {
		field = o.Follow(path)
	}
	return o.At(field)
}

func parentPath(path string) string { return path[:max(0, strings.LastIndexByte(path, '.'))] }

// key identifies the edit in a baseline, so its result must never change. Reports do not show it.
func (e fieldEdit) key() string {
	for _, v := range []model.Value{e.before, e.now} {
		if v.Exists() && (!v.IsScalar() || v.Text() == "") {
			return e.path + " changes"
		}
	}
	return valuesKey(e.path, e.before.Text(), e.now.Text())
}

// valuesKey is the key of an edit with two values, of which one may be absent. It must never change either.
func valuesKey(path, from, to string) string {
	return path + ": " + cmp.Or(from, "nothing") + " becomes " + cmp.Or(to, "nothing")
}
