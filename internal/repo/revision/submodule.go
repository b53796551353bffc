package revision

// A submodule that is not checked out has a commit but no files. Readers find nothing in it
// on either side, so a new commit would change no unit. The tree therefore notes which of them
// somebody looked into.

// Submodules lists the submodules whose content is not available.
func (t *Tree) Submodules() []string {
	names := make([]string, len(t.submodules))
	for i, e := range t.submodules {
		names[i] = e.path
	}
	return names
}

// IsSubmodule reports whether name is one of Submodules.
func (t *Tree) IsSubmodule(name string) bool { return t.submodule(name) != nil }

// Needed reports whether name is one of Submodules, and its content was asked for.
func (t *Tree) Needed(name string) bool {
	e := t.submodule(name)
	return e != nil && e.needed.Load()
}

// NeedAll notes that everything below dir is asked for.
func (t *Tree) NeedAll(dir string) {
	for _, e := range t.submodules {
		if Within(e.path, dir) {
			e.lookInto()
		}
	}
}

func (t *Tree) submodule(name string) *entry {
	for _, e := range t.submodules {
		if e.path == name {
			return e
		}
	}
	return nil
}

func (e *entry) lookInto() {
	if e.mode == Submodule {
		e.needed.Store(true)
	}
}

// findFolder is find for a caller that wants the content of a folder.
func (t *Tree) findFolder(name string) (*entry, error) {
	e, err := t.find(name, 0)
	if err == nil {
		e.lookInto()
	}
	return e, err
}
