// Package tree forwards to internal/model/tree, whose documentation has the fields and methods of these types.
//
// This package is kept for compatibility. New programs should use package plugin.
package tree

import (
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Builder is [tree.Builder].
type Builder = tree.Builder

// Excess is [tree.Excess].
type Excess = tree.Excess

// Preparer is [tree.Preparer].
type Preparer = tree.Preparer

// Bounds is [tree.Bounds].
type Bounds = tree.Bounds

// LimitError is [tree.LimitError].
type LimitError = tree.LimitError

// Fault is [tree.Fault].
type Fault = tree.Fault

// Options is [tree.Options].
type Options = tree.Options

// Scanner is [tree.Scanner].
type Scanner = tree.Scanner

// Shapes is [tree.Shapes].
type Shapes = tree.Shapes

// Tree is [tree.Tree].
type Tree = tree.Tree

// Kind is [tree.Kind].
type Kind = tree.Kind

// Style is [tree.Style].
type Style = tree.Style

// Place is [tree.Place].
type Place = tree.Place

// Repeat is [tree.Repeat].
type Repeat = tree.Repeat

// Replacement is [tree.Replacement].
type Replacement = tree.Replacement

// The constants of package tree.
const (
	TemplateHint = tree.TemplateHint
	Map          = tree.Map
	List         = tree.List
	Scalar       = tree.Scalar
	Single       = tree.Single
	Double       = tree.Double
	Literal      = tree.Literal
	Folded       = tree.Folded
	Flow         = tree.Flow
	Tagged       = tree.Tagged
	Anchored     = tree.Anchored
	Quoted       = tree.Quoted
)

// Usual are the bounds where nothing else is asked for. A program may change them.
var Usual = *tree.DefaultBounds

func init() { tree.DefaultBounds = &Usual }

// ErrLimit is [tree.ErrLimit].
var ErrLimit = tree.ErrLimit

// Closed calls [tree.Closed].
func Closed(text []byte) bool { return tree.QuotesCloseOnTheirLines(text) }

// FromNode calls [tree.FromNode].
func FromNode(root *yaml.Node, repeats func(*yaml.Node) []Repeat) *Tree {
	return tree.FromNode(root, repeats)
}

// Join calls [tree.Join].
func Join(path, key string) string { return tree.Join(path, key) }

// TooDeep calls [tree.TooDeep].
func TooDeep(limit int) error { return tree.TooDeep(limit) }

// NewScanner calls [tree.NewScanner].
func NewScanner() *Scanner { return tree.NewScanner() }
