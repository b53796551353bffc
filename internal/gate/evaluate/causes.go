package evaluate

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// This file keeps causes inside the diff. A field can change although its file does not: a
// kustomization drops an entry or sets a namespace, a patch is switched on, a unit moves.
// Only positions change here, and they are no part of fingerprints or approvals.

// pointAtEdits moves each cause that lies in an unchanged file to the likeliest edited line.
func (s *scope) pointAtEdits() {
	if !s.change.ComparesRevisions() {
		return
	}
	for _, p := range s.judged {
		if !slices.ContainsFunc(p.Because, func(c rollout.Cause) bool { return !s.inDiff(c.Position) }) {
			continue
		}
		p.Because = slices.Clone(p.Because) // equal Clusters share it
		for i, cause := range p.Because {
			if !s.inDiff(cause.Position) {
				p.Because[i].Position = s.likeliestEdit(p.Rollout, cause)
			}
		}
	}
}

// pointFindingsAtEdits does the same for the gate's findings about pools that have a reason
// in words and no list of causes, as every NodePool does.
func (s *scope) pointFindingsAtEdits(pools []rollout.Rollout) {
	if !s.change.ComparesRevisions() {
		return
	}
	inWords := map[checks.ObjectRef]*rollout.Rollout{}
	for i := range pools {
		if r := &pools[i]; len(r.Because) == 0 && r.Why != "" && !r.UnderWay {
			inWords[checks.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = r
		}
	}
	for i := range s.Findings {
		f := &s.Findings[i]
		if !gate.Approvable(f.Rule) || f.Object == nil {
			continue
		}
		r := inWords[checks.ObjectRef{Kind: f.Object.Kind, Namespace: f.Object.Namespace, Name: f.Object.Name}]
		if r == nil {
			continue
		}
		// The finding is at the start of the manifest, which is the edit only if that is removed.
		if r.How != rollout.Deleted || !s.inDiff(f.Position) {
			f.Position = s.likeliestEdit(r, rollout.Cause{Position: f.Position})
		}
	}
}

func (s *scope) inDiff(at checks.Position) bool {
	_, changed := s.change.Files[s.change.WithoutRevision(at.File)]
	return changed
}

// likeliestEdit keeps the position of the cause if no changed file leads to the pool.
func (s *scope) likeliestEdit(r *rollout.Rollout, cause rollout.Cause) checks.Position {
	outcomes := s.changedInputs(r)
	clues := s.cluesOf(r, cause, outcomes)
	best, most := cause.Position, -1
	files := lists.Filter(s.filesBehind(outcomes), func(file string) bool { return s.inDiff(checks.Position{File: file}) })
	if len(files) == 0 {
		files = s.ignoreFilesAbove(s.change.WithoutRevision(cause.File))
	}
	for _, file := range files {
		if most < 0 { // an archive has no lines
			best, most = checks.Position{File: file}, 0
		}
		for _, e := range s.tracer.editsOf(file) {
			if score := 1 + e.score(cause, r, clues); score > most {
				best, most = e.Position, score
			}
		}
	}
	best.Template = cause.Template
	return best
}

// changedInputs are the objects behind a verdict that change. The pool itself is always one.
func (s *scope) changedInputs(r *rollout.Rollout) []*apply.Outcome {
	var out []*apply.Outcome
	for i, ref := range lists.Distinct(slices.Concat([]checks.Reference{definitionOf(r), clusterOf(r)}, r.Inputs)) {
		if o := s.Outcome(ref); o != nil && (i == 0 || o.Changes()) {
			out = append(out, o)
		}
	}
	return out
}

// filesBehind lists what the objects are rendered from on either side, the nearest first.
func (s *scope) filesBehind(outcomes []*apply.Outcome) []string {
	var files []string
	var units []*target.Unit
	for _, o := range outcomes {
		for _, m := range slices.Concat(o.Head, o.Base) {
			files = append(files, m.Files()...)
			units = append(units, m.Unit)
		}
	}
	seen := map[*target.Unit]bool{nil: true}
	for i := 0; i < len(units); i++ {
		if u := units[i]; !seen[u] {
			seen[u] = true
			files = append(files, sourcesOf(u.Unit)...)
			units = append(units, u.Peer, u.Owner)
		}
	}
	return lists.Distinct(lists.Map(files, s.change.WithoutRevision))
}

// ignoreFilesAbove lists the changed files that can take a file out of Flux's source. No unit
// counts them among its inputs.
func (s *scope) ignoreFilesAbove(file string) []string {
	return lists.Filter(slices.Sorted(maps.Keys(s.change.Files)), func(name string) bool {
		folder, base := path.Split(name)
		return base == ".sourceignore" && strings.HasPrefix(file, folder)
	})
}

// clues are what an edited line may share with a cause, beside the values that the cause shows.
type clues struct {
	// before and after are the whole values, also of a field that is never shown.
	before, after string
	// gained is how much more often a line is in the new value than in the old one.
	gained map[string]int
	// paths are the files of a deleted pool and of its units, which a dropped entry leads to.
	paths []string
	// moved is the file that an object now comes from, if that is another one than before.
	moved []string
}

func (s *scope) cluesOf(r *rollout.Rollout, cause rollout.Cause, outcomes []*apply.Outcome) clues {
	c := valueClues(cause.Path, outcomes)
	if cause.Path == "" {
		c.after += r.Why
	}
	for _, o := range outcomes {
		if r.How == rollout.Deleted && len(o.Base) > 0 {
			c.paths = append(c.paths, s.change.WithoutRevision(o.Base[0].Origin.File))
			for u := o.Base[0].Unit; u != nil && u.Definition != nil; u = u.Owner {
				c.paths = append(c.paths, s.change.WithoutRevision(u.Definition.Origin.File))
			}
		}
		if len(o.Head) > 0 && len(o.Base) > 0 && o.Head[0].Origin.File != s.change.WithoutRevision(o.Base[0].Origin.File) {
			c.moved = append(c.moved, o.Head[0].Origin.File)
		}
	}
	return c
}

func valueClues(field string, outcomes []*apply.Outcome) clues {
	c := clues{gained: map[string]int{}}
	for _, o := range outcomes {
		c.before += valuesAt(o.Old, field)
		c.after += valuesAt(o.Desired, field)
	}
	for line := range strings.Lines(c.before) {
		c.gained[strings.TrimSpace(line)]--
	}
	for line := range strings.Lines(c.after) {
		c.gained[strings.TrimSpace(line)]++
	}
	delete(c.gained, "")
	return c
}

// inText reports whether an edit is a whole line that the value gains or loses.
func (c clues) inText(e edit) bool {
	return c.gained[strings.TrimSpace(e.added)] > 0 || c.gained[strings.TrimSpace(e.removed)] < 0
}

// valuesAt joins the texts at and below a path; without a path, those of whole objects.
func valuesAt(objects []*checks.Object, field string) string {
	if len(objects) == 0 {
		return ""
	}
	return texts(objects[0].Follow(field))
}

func texts(v checks.Value) string {
	var out strings.Builder
	out.WriteString(v.Text() + "\n")
	for _, field := range v.Fields() {
		out.WriteString(texts(field))
	}
	for _, item := range v.Items() {
		out.WriteString(texts(item))
	}
	return out.String()
}

// identityKeys give the objects of a unit other names, or make it deliver others.
var identityKeys = []string{"namespace", "namePrefix", "nameSuffix", "targetNamespace", "path", "prune"}

func (c clues) score(e edit) int {
	onlyIn := func(line, text, other string) bool {
		value := lineValue(line)
		return len(value) > 2 && strings.Contains(text, value) && !strings.Contains(other, value)
	}
	key, _ := keyValue(e.added + e.removed)
	switch {
	case leadsTo(c.paths, e.File, e.removed), leadsTo(c.moved, e.File, e.added):
		return 5 * valueMatch
	case len(c.paths) > 0 && slices.Contains(identityKeys, key), c.inText(e):
		return 3 * valueMatch
	case onlyIn(e.added, c.after, c.before), onlyIn(e.removed, c.before, c.after):
		return 2 * valueMatch
	}
	return 0
}

// leadsTo reports whether a line names one of the files or a folder above it, as a kustomization
// does from its own folder and a unit from the root.
func leadsTo(files []string, from, line string) bool {
	value := lineValue(line)
	if value == "" {
		return false
	}
	for _, entry := range []string{path.Join(path.Dir(from), value), path.Clean(value)} {
		if slices.ContainsFunc(files, func(file string) bool { return file == entry || strings.HasPrefix(file, entry+"/") }) {
			return true
		}
	}
	return false
}

// lineValue is the value of a key, or else the whole list item or line of text.
func lineValue(line string) string {
	key, value := keyValue(line)
	if !strings.Contains(line, ":") {
		return strings.Trim(key, " \r\"',")
	}
	return value
}
