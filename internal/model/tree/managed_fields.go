package tree

// Most of a dump of a cluster is metadata.managedFields, and objects of one kind often have the same
// fieldsV1 blocks in it. To save memory, the scanner drops managedFields if the caller does not need them,
// and otherwise stores each distinct block once. If a scan method returns false, the document is given to
// the full YAML parser instead.

// keepsManagedFields reports whether the caller wants the managedFields of the object that is being
// scanned. They are kept if its kind has not been read yet.
func (s *Scanner) keepsManagedFields() bool {
	isWantedForKind := s.options.Managers
	if isWantedForKind == nil {
		return true
	}
	// Node 0 is the root map, k is one of its keys, and k+1 the value. The size of a value is 0 until it
	// is complete, so the loop ends at the metadata.
	for k := 1; s.nodes[k+1].subtreeSize > 0; k += 1 + int(s.nodes[k+1].subtreeSize) {
		if string(s.keyText(k, s.data)) == "kind" {
			return isWantedForKind(string(s.keyText(k+1, s.data)))
		}
	}
	return true
}

// dropManagedFields takes back the key that was just read, skips its block, and marks both to be cut out
// of the stored text.
func (s *Scanner) dropManagedFields(metadataNode, lineStart, keyEnd, keyColumn int) bool {
	s.nodes = s.nodes[:len(s.nodes)-1]
	blockEnd, ok := s.endOfBlock(keyEnd, keyColumn)
	if !ok {
		return false
	}
	s.cuts = append(s.cuts, cut{from: lineStart, to: blockEnd, ignoresColumns: true})
	s.pos = blockEnd
	if !s.nextContentLine() {
		return false
	}

	if len(s.nodes) == metadataNode+1 { // It was the first entry.
		s.nodes[metadataNode].offset = uint32(s.pos) // A map begins at its first key.
	}
	return true
}

// scanSharedMap reads the block below "fieldsV1:". The document gets a single node for it, which links to
// a separate tree that all documents with the same block share.
func (s *Scanner) scanSharedMap(keyEnd, keyColumn int) bool {
	blockStart := keyEnd + len("\n")
	blockEnd, ok := s.endOfFieldsV1(keyEnd, keyColumn)
	if !ok || s.data[blockEnd-1] != '\n' {
		return false
	}
	firstKey := s.skipSpaces(blockStart)
	if byteClass[s.data[firstKey]] != ordinaryByte {
		return false
	}
	shared, ok := s.sharedTreeOf(s.data[blockStart:blockEnd])
	if !ok {
		return false
	}

	s.nodes = append(s.nodes, newSharedMapNode(firstKey, len(s.sharedMaps)))
	s.sharedMaps = append(s.sharedMaps, shared)

	// The text keeps only the first byte, which gives the node its position, and the last line break.
	s.cuts = append(s.cuts, cut{from: firstKey + 1, to: blockEnd - 1, ignoresColumns: true})
	s.pos = blockEnd
	return s.nextContentLine()
}

// maxCacheEntries limits the caches of shared maps and of node lists.
const maxCacheEntries = 10_000

// sharedTreeOf scans a block, unless its tree is in the cache.
func (s *Scanner) sharedTreeOf(block []byte) (*Tree, bool) {
	if cached := s.sharedMapsByText[string(block)]; cached != nil {
		return cached, true
	}
	shared, ok := new(Scanner).Scan(block, Options{Line: 1, Depth: s.options.Depth})
	if !ok {
		return nil, false
	}
	if s.sharedMapsByText == nil || len(s.sharedMapsByText) > maxCacheEntries {
		s.sharedMapsByText = map[string]*Tree{}
	}
	s.sharedMapsByText[string(block)] = shared
	return shared, true
}

// Unfold returns the tree that node i links to, or nil if the node is not a shared map. The result is a
// shallow copy that knows its place in t, so that its paths and lines are those of this document.
func (t *Tree) Unfold(i int) *Tree {
	if t.nodes[i].kind != sharedMap {
		return nil
	}
	out := *t.extra.sharedMaps[t.nodes[i].sharedMapIndex()]
	x := extra{}
	if out.extra != nil {
		x = *out.extra
	}
	x.parent = t
	x.nodeInParent = i
	out.extra = &x
	return &out
}
