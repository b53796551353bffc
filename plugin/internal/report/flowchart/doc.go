// Package flowchart draws, as SVG and Mermaid, how the HyperShift operator decides a NodePool's state,
// and so which ignition payload it maintains.
//
// The decision is a tree of yes-or-no questions with a state at each leaf. A route is one path from the root
// to a leaf. A pool has several routes if the input leaves an answer open, and they lie in both trees if it
// is unknown which kind of operator runs.
package flowchart
