package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// successor compares what a reference names now with what it named before: people change
// a template by writing another one, and what they changed is in there. Path is that of
// the reference's name in both objects.
func successor(before, after *world, old, changed *model.Object, path string) (source, bool) {
	at, named := strings.CutSuffix(path, ".name")
	was := before.referred(old.Follow(at), changed.Namespace)
	is := after.referred(changed.Follow(at), changed.Namespace)
	if len(was) == 0 || len(is) == 0 {
		return source{}, false
	}
	if !named || was[0].GroupKind() != is[0].GroupKind() {
		return source{}, false
	}

	s := source{old: InVersionOf(was[0], is[0]), new: is[0], part: []string{"spec"}}
	var err error
	s.edits, err = edits(s.old.Get("spec"), s.new.Get("spec"))
	return s, err == nil
}

// successors follow the names that a class changes, and mark those: that a name differs is
// no reason for a topology to replace a machine.
func (t *topology) successors(class source) []source {
	var out []source
	for i, e := range class.edits {
		if s, ok := successor(t.before.world, t.after.world, class.old, class.new, e.value().Path()); ok {
			class.edits[i].followed = true
			out = append(out, s)
		}
	}
	return out
}

// lookInside adds to each template that an object names anew what it says otherwise.
func (m *assessment) lookInside(p *pool) {
	old := InVersionOf(p.old, p.new)
	causes := p.Because
	p.Because = causes[:0:0]
	for _, c := range causes {
		p.Because = append(p.Because, c)
		s, ok := successor(m.before, m.after, old, p.new, c.Path)
		if !ok {
			continue
		}
		if len(s.edits) == 0 {
			p.renamed++
		}

		for _, e := range s.edits {
			cause := s.cause(e)
			cause.Inside = true
			cause.Via = []string{s.new.Kind + " " + s.new.Name}
			p.Because = append(p.Because, cause)
		}
	}
}
