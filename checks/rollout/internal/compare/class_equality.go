package compare

import "reflect"

func (m *assessment) isClassUnchanged(t *topology) bool {
	name := classOf(t.new)
	same, known := m.classUnchangedCache[name]
	if !known {
		same = t.sameClass()
		m.classUnchangedCache[name] = same
	}
	return same
}

// sameClass reports whether the old and the new class have the same content, or are both missing. It
// ignores their names.
func (t *topology) sameClass() bool {
	if t.classAppearsOrDisappears() {
		return false
	}
	if !t.before.hasClass() {
		return true
	}
	return t.assessment.sameContent(t.before.blueprint, t.after.blueprint)
}

func (t *topology) classAppearsOrDisappears() bool {
	return t.before.hasClass() != t.after.hasClass()
}

// sameContent reports whether a class and its templates are the same before and after.
func (m *assessment) sameContent(oldClass, newClass *blueprint) bool {
	if len(oldClass.classAndTemplates) != len(newClass.classAndTemplates) {
		return false
	}

	for i := range oldClass.classAndTemplates {
		old := m.oldStore.data(oldClass.classAndTemplates[i])
		changed := m.newStore.data(newClass.classAndTemplates[i])
		bothReadable := old != nil && changed != nil
		if !bothReadable {
			return false
		}
		if !reflect.DeepEqual(old["spec"], changed["spec"]) && !convertsToStoredSpec(oldClass.classAndTemplates[i], newClass.classAndTemplates[i]) {
			return false
		}
	}
	return true
}
