package revision

// A submodule that is not checked out has a commit but no files. It looks empty in both revisions, so a
// new commit of it would seem to change nothing. The tree therefore records the submodules whose
// content a caller asked for.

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

// NeedAll marks every unavailable submodule below dir as needed.
func (t *Tree) NeedAll(dir string) {
	for _, e := range t.submodules {
		if Within(e.path, dir) {
			e.markNeeded()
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

func (e *entry) markNeeded() {
	if e.mode == Submodule {
		e.needed.Store(true)
	}
}

// WatchSubmodules returns a view that calls onRead whenever a caller looks into one of Submodules. Unlike
// Needed, that tells the users of a shared tree apart.
func (t *Tree) WatchSubmodules(onRead func(name string)) *Tree {
	view := *t
	view.onSubmoduleRead = onRead
	return &view
}

func (t *Tree) noteRead(folder *entry) {
	folder.markNeeded()
	if folder.mode == Submodule && t.onSubmoduleRead != nil {
		t.onSubmoduleRead(folder.path)
	}
}

// findFolder is like find, but also marks an unavailable submodule as needed.
func (t *Tree) findFolder(name string) (*entry, error) {
	e, err := t.find(name, 0)
	if err == nil {
		t.noteRead(e)
	}
	return e, err
}
