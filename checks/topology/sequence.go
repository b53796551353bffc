package topology

// keptBack reports whether an annotation holds a pool that follows the topology.
func (p *Pool) keptBack() bool { return p.kept() && !p.pinned() && p.New.back }

// onWhom says where a hold stands that is not the entry's own.
func (e *Entry) onWhom() string {
	if e.defersOrHolds() || e.heldBy == nil {
		return ""
	}
	return " of " + e.lane.String() + "/" + e.heldBy.name
}
