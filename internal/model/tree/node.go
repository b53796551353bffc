package tree

// node is a map, list or scalar of a document. There can be millions, so a node holds no pointers, but only
// a range of the document's source text. What that text cannot supply, such as the value of a string with
// escapes, is in the tables of Tree.extra. To stay small, the node then reuses a field as the index.
type node struct {
	// offset is where the node begins in the text, including an opening quote. See also positionIndex.
	offset uint32
	// length is that of a scalar without its quotes. See also decodedIndex and sharedMapIndex.
	length uint32
	// subtreeSize counts this node and its descendants.
	subtreeSize uint32
	kind        Kind
	style       Style
}

// isDecoded reports whether a scalar's value is stored in decodedTexts, and not in the source text.
func (n *node) isDecoded() bool { return n.style&decoded != 0 }

// decodedIndex returns the index in extra.decodedTexts, for a decoded scalar.
func (n *node) decodedIndex() uint32 { return n.length }

// sharedMapIndex returns the index in extra.sharedMaps, for a node of kind sharedMap.
func (n *node) sharedMapIndex() uint32 { return n.length }

func newSharedMapNode(offset, sharedMapIndex int) node {
	return node{offset: uint32(offset), length: uint32(sharedMapIndex), subtreeSize: 1, kind: sharedMap}
}

// positionIndex returns the index in extra.positions, for a node of a tree without source text.
func (n *node) positionIndex() uint32 { return n.offset }

// storeDecoded makes text the value of a scalar, and appends it to a table of decoded texts.
func (n *node) storeDecoded(table []string, text string) []string {
	n.length = uint32(len(table))
	n.style |= decoded
	return append(table, text)
}

// Kind is the type of a node.
type Kind uint8

// The kinds.
const (
	Map Kind = iota + 1
	List
	Scalar
	// sharedMap is a link to a map that many documents have in common, and that is stored once as a
	// separate tree: the fieldsV1 of a managedFields entry. Tree.Unfold follows the link.
	sharedMap
)

// Style says how a node is written. Styles can be combined.
type Style uint8

// The styles.
const (
	Single Style = 1 << iota
	Double
	Literal
	Folded
	Flow
	Tagged
	Anchored
	// decoded marks a scalar whose value is not a substring of the text.
	decoded
)

// Quoted are the styles in which a scalar is always a string.
const Quoted = Single | Double | Literal | Folded

// plainStyle is that of an unquoted scalar, and of a map or list without brackets.
const plainStyle Style = 0
