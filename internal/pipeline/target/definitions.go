package target

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// One target may define a name several times, and the input does not show which definition is applied. So each
// definition of the base is paired with what takes its place in the head, and each pair is judged by itself:
//
//	base               head                 pair
//	east/tuning.yaml   east/tuning.yaml     the first one, which the entry itself stands for
//	west/tuning.yaml   shared/tuning.yaml   a move, if the pool in west now gets the shared file
//	config/tuning.yaml                      a removal, if a pool may have had this definition
//	                   south/tuning.yaml    spare, if only the pools of the new site can get it

// pairDefinitions sets Further in each entry with several definitions.
func (c *Comparison) pairDefinitions() {
	users := sync.OnceValue(func() *userIndex { return indexUsers(c.Entries) })
	for _, e := range c.Entries {
		if len(e.RenderedInHead) > 1 || len(e.RenderedInBase) > 1 || e.changesPlace(c.lasting) && e.isNodeConfig() {
			p := &definitionPairer{entry: e, users: users, lasting: c.lasting, isPaired: map[definitionPair]bool{}, contents: map[*model.Object]string{}}
			p.pairAll()
		}
	}
}

// definitionPair is a definition before and after the change. A side that lacks it has the zero value.
type definitionPair struct{ base, head DeliveredObject }

// definitionPairer pairs the definitions of one entry.
type definitionPairer struct {
	entry   *Entry
	users   func() *userIndex
	lasting lastingFolders
	// removed and added are the definitions that do not stay in their place.
	removed, added []DeliveredObject

	pairs    []definitionPair
	isPaired map[definitionPair]bool
	contents map[*model.Object]string
}

func (p *definitionPairer) pairAll() {
	e := p.entry
	p.pairInPlace()
	switch {
	case len(e.RenderedInHead) == 0 || len(e.RenderedInBase) == 0:
		p.pairWithNothing()
	case len(p.removed)+len(p.added) == 0:
	case e.isNodeConfig():
		p.pairMoves()
		p.pairWithNothing()
	default:
		p.pairByUsers()
	}
	first := p.moveFirstPairToFront()

	isJudged := map[DeliveredObject]bool{}
	for _, pair := range p.pairs {
		isJudged[pair.base], isJudged[pair.head] = true, true
		if pair != first {
			e.Further = append(e.Further, e.entryOf(pair))
		}
	}
	for _, pair := range p.unpaired() {
		if !isJudged[cmp.Or(pair.base, pair.head)] {
			spare := e.entryOf(pair)
			spare.Role = SpareCopy
			e.Further = append(e.Further, spare)
		}
	}
	e.Further = append(e.Further, p.pairsForEditedReferences(first)...)
}

func (p *definitionPairer) add(base, head DeliveredObject) {
	if pair := (definitionPair{base, head}); !p.isPaired[pair] {
		p.isPaired[pair] = true
		p.pairs = append(p.pairs, pair)
	}
}

// pairInPlace pairs the definitions that stay in their unit, in their order.
func (p *definitionPairer) pairInPlace() {
	byUnit := map[*Unit][]DeliveredObject{}
	for _, base := range p.entry.RenderedInBase {
		byUnit[base.Unit] = append(byUnit[base.Unit], base)
	}
	stays := map[DeliveredObject]bool{}
	for _, head := range p.entry.RenderedInHead {
		old := byUnit[head.Unit.OtherSide]
		if len(old) == 0 || !hasController(head) && folderOf(old[0]) != folderOf(head) {
			p.added = append(p.added, head)
			continue
		}
		p.add(old[0], head)
		stays[old[0]], byUnit[head.Unit.OtherSide] = true, old[1:]
	}
	p.removed = lists.Filter(p.entry.RenderedInBase, func(base DeliveredObject) bool { return !stays[base] })
}

// unpaired lists the removed and the added definitions, each without another side.
func (p *definitionPairer) unpaired() []definitionPair {
	return slices.Concat(
		lists.Map(p.removed, func(base DeliveredObject) definitionPair { return definitionPair{base: base} }),
		lists.Map(p.added, func(head DeliveredObject) definitionPair { return definitionPair{head: head} }),
	)
}

// pairWithNothing gives each unpaired definition a pair whose other side is empty. It is used for a name that only one
// side has, and for node configurations.
func (p *definitionPairer) pairWithNothing() {
	for _, pair := range p.unpaired() {
		p.add(pair.base, pair.head)
	}
}

// pairByUsers pairs the removed and the added definitions by what each user of the name gets before and after:
//
//	base                head                 what the pool gets
//	east/pool.yaml      east/pool.yaml
//	east/tuning.yaml    east/tuning.yaml     the same file, which is paired already
//	west/pool.yaml      west/pool.yaml
//	west/tuning.yaml    west/config/a.yaml   the new file in place of the old one, so these are a pair
//	north/pool.yaml     north/pool.yaml
//	north/tuning.yaml                        nothing, since the others belong to other sites, so this is a deletion
//
// A definition that Flux or Argo CD applies reaches the cluster wherever its file is, so folders do not pair it.
func (p *definitionPairer) pairByUsers() {
	e := p.entry
	isLost := map[DeliveredObject]bool{}
	for _, base := range lists.Filter(p.removed, hasController) {
		// Another controller may adopt the object. A plain file does not keep the first from pruning it.
		if adopters := lists.Filter(slices.Concat(p.added, e.RenderedInHead), hasController); len(adopters) > 0 {
			p.add(base, adopters[0])
		} else {
			isLost[base] = true
		}
	}

	if len(p.removed) == 0 && !slices.ContainsFunc(e.RenderedInBase, hasController) {
		for _, head := range lists.Filter(p.added, hasController) {
			p.add(DeliveredObject{}, head) // Nothing shows that anybody has applied the plain files.
		}
	}

	users := p.users().of(e)
	for _, u := range users.existing {
		before, after := nearest(e.RenderedInBase, u.folderInBase), nearest(e.RenderedInHead, u.folderInHead)
		for _, base := range before {
			if hasController(base) || !slices.Contains(p.removed, base) {
				continue
			}
			if successors := p.successorsOf(base, after, u, users); len(successors) > 0 {
				p.pairWithSuccessors(base, successors, before)
			} else if describesMachines(e) || !slices.ContainsFunc(e.RenderedInHead, hasController) {
				isLost[base] = true
			}
		}
		for _, head := range p.added {
			if p.mayReach(head, after, u, users) {
				p.add(p.equalOrFirst(before, head), head)
			}
		}
	}
	for _, base := range lists.Filter(p.removed, func(base DeliveredObject) bool { return isLost[base] }) {
		p.add(base, DeliveredObject{})
	}
}

// successorsOf returns the definitions that may replace a removed plain one for a user: a new one that is not another
// site's, and one that is applied together with the removed file. after has the user's nearest definitions.
func (p *definitionPairer) successorsOf(base DeliveredObject, after []DeliveredObject, u user, users usersOfName) []DeliveredObject {
	return lists.Filter(after, func(head DeliveredObject) bool {
		switch {
		case folderOf(head) == folderOf(base):
			return true
		case slices.Contains(p.added, head):
			return !users.isInOtherSite(head, u)
		}
		return !describesMachines(p.entry) && revision.Within(folderOf(base), folderOf(head))
	})
}

// pairWithSuccessors pairs a removed definition with those that may replace it. An added one with equal content counts
// as the same definition, moved. Otherwise the user may get any of the successors, so each whose content it could not
// get before is judged.
func (p *definitionPairer) pairWithSuccessors(base DeliveredObject, successors, before []DeliveredObject) {
	isMoved := func(head DeliveredObject) bool {
		return p.haveEqualContent(base, head) && slices.Contains(p.added, head)
	}
	if i := slices.IndexFunc(successors, isMoved); i >= 0 {
		p.add(base, successors[i])
		return
	}
	p.add(base, p.equalOrFirst(successors, base))
	for _, head := range successors {
		if !p.haveEqualContent(p.equalOrFirst(before, head), head) {
			p.add(base, head)
		}
	}
}

// mayReach reports whether an added definition may give an existing user what it could not get before. after has
// the user's nearest definitions. Suppose that the sites east and west each have a pool and a ConfigMap. For the pool
// in east, these new plain files give:
//
//	east/more/tuning.yaml   true, because it is below the pool's folder; so is one in that folder or above it
//	south/tuning.yaml       false if south has a pool of its own, and east has a nearer definition
//	examples/tuning.yaml    false if it repeats the content of west, unless it is now the only nearest definition
//	zones/tuning.yaml       true if its content is new, because somebody may apply it to any site
func (p *definitionPairer) mayReach(head DeliveredObject, after []DeliveredObject, u user, users usersOfName) bool {
	switch {
	case hasController(head), revision.Within(folderOf(head), u.folderInHead), revision.Within(u.folderInHead, folderOf(head)):
		return true
	case users.isInOtherSite(head, u) && !slices.Contains(after, head):
		return false
	case p.haveEqualContent(p.equalOrFirst(p.entry.RenderedInBase, head), head):
		return len(after) == 1 && after[0] == head // The content was a candidate before, but may now be the only one.
	}
	return true
}

// pairsForEditedReferences returns entries for the other definitions that pools may get or lose when they begin or
// cease to name the object. No definition has to change for that, but the answer depends on which one they get.
func (p *definitionPairer) pairsForEditedReferences(first definitionPair) []*Entry {
	e := p.entry
	differs := func(definitions []DeliveredObject) bool {
		return slices.ContainsFunc(definitions, func(other DeliveredObject) bool { return !p.haveEqualContent(definitions[0], other) })
	}
	if !mayBeNamed(e) || !differs(e.RenderedInHead) && !differs(e.RenderedInBase) {
		return nil
	}

	var entries []*Entry
	byPair := map[definitionPair]*Entry{}
	add := func(pair definitionPair, u user) {
		if byPair[pair] == nil {
			byPair[pair] = e.entryOf(pair)
			byPair[pair].Role = ReferenceTarget
			entries = append(entries, byPair[pair])
		}
		byPair[pair].OnlyFor = append(byPair[pair].OnlyFor, u.Reference)
	}
	beginning := p.users().beginning[e.Reference]
	if len(e.RenderedInBase) == 0 {
		beginning = nil // Each definition of a new name has a pair already, which is judged for all its users.
	}
	for _, u := range beginning {
		for _, head := range p.users().candidates(e.RenderedInHead, u.folderInHead) {
			if u.mayRead(e) && !p.haveEqualContent(first.head, head) {
				add(definitionPair{first.base, head}, u)
			}
		}
	}
	for _, u := range p.users().ceasing[e.Reference] {
		for _, base := range p.users().candidates(e.RenderedInBase, u.folderInBase) {
			if u.mayRead(e) && !p.haveEqualContent(first.base, base) {
				add(definitionPair{base, first.head}, u)
			}
		}
	}
	return entries
}

// moveFirstPairToFront makes the first definitions of the entry a pair, so that a new or removed file that sorts first
// is not taken for an edit. Otherwise it keeps their order, on which stored approvals depend.
func (p *definitionPairer) moveFirstPairToFront() definitionPair {
	e := p.entry
	first := definitionPair{lists.First(e.RenderedInBase), lists.First(e.RenderedInHead)}
	i := slices.IndexFunc(p.pairs, func(pair definitionPair) bool { return pair.base.Object != nil && pair.head.Object != nil })
	if p.isPaired[first] || i < 0 {
		return first
	}
	first = p.pairs[i]
	e.RenderedInBase = lists.Distinct(slices.Concat([]DeliveredObject{first.base}, e.RenderedInBase))
	e.RenderedInHead = lists.Distinct(slices.Concat([]DeliveredObject{first.head}, e.RenderedInHead))
	return first
}

func (p *definitionPairer) equalOrFirst(candidates []DeliveredObject, other DeliveredObject) DeliveredObject {
	return candidates[max(0, slices.IndexFunc(candidates, func(c DeliveredObject) bool { return p.haveEqualContent(c, other) }))]
}

func (p *definitionPairer) haveEqualContent(a, b DeliveredObject) bool {
	return p.contentOf(a.Object.Object) == p.contentOf(b.Object.Object)
}

func (p *definitionPairer) contentOf(o *model.Object) string {
	if _, known := p.contents[o]; !known {
		p.contents[o] = manifest.Canonical(o.Value)
	}
	return p.contents[o]
}

func (e *Entry) entryOf(pair definitionPair) *Entry {
	further := &Entry{Reference: e.Reference, Target: e.Target}
	if pair.base.Object != nil {
		further.RenderedInBase = []DeliveredObject{pair.base}
	}
	if pair.head.Object != nil {
		further.RenderedInHead = []DeliveredObject{pair.head}
	}
	return further
}

// describesMachines reports whether an object matters by itself, and not only to the objects that read it.
func describesMachines(e *Entry) bool {
	return kinds.DescribesMachines(e.GroupKind) || e.kinds().Matters(e.GroupKind)
}

func (e *Entry) kinds() kinds.Set {
	for _, side := range [][]DeliveredObject{e.RenderedInHead, e.RenderedInBase} {
		if len(side) > 0 && side[0].Unit != nil {
			return side[0].Unit.Kinds()
		}
	}
	return nil
}
