// Package checks is the root of the rules. It and everything below it is pure: no I/O, no clock,
// no command line, no Kubernetes client.
//
// Its own names forward to [model], whose documentation has the fields and methods of these types.
//
// This package is kept for compatibility. New programs should use package plugin.
package checks

import (
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Reference is [model.Reference].
type Reference = model.Reference

// Clusters is [model.Clusters].
type Clusters = model.Clusters

// Severity is [model.Severity].
type Severity = model.Severity

// ObjectRef is [model.ObjectRef].
type ObjectRef = model.ObjectRef

// Position is [model.Position].
type Position = model.Position

// Finding is [model.Finding].
type Finding = model.Finding

// Related is [model.Related].
type Related = model.Related

// Fix is [model.Fix].
type Fix = model.Fix

// Edit is [model.Edit].
type Edit = model.Edit

// Suppression is [model.Suppression].
type Suppression = model.Suppression

// NotEvaluated is [model.NotEvaluated].
type NotEvaluated = model.NotEvaluated

// GroupKind is [model.GroupKind].
type GroupKind = model.GroupKind

// Origin is [model.Origin].
type Origin = model.Origin

// DuplicateKey is [model.DuplicateKey].
type DuplicateKey = model.DuplicateKey

// Object is [model.Object].
type Object = model.Object

// Use is [model.Use].
type Use = model.Use

// Placeholder is [model.Placeholder].
type Placeholder = model.Placeholder

// Result is [model.Result].
type Result = model.Result

// Meta is [model.Meta].
type Meta = model.Meta

// Variable is [model.Variable].
type Variable = model.Variable

// Example is [model.Example].
type Example = model.Example

// Rule is [model.Rule].
type Rule[T any] = model.Rule[T]

// Sink is [model.Sink].
type Sink = model.Sink

// Snapshot is [model.Snapshot].
type Snapshot = model.Snapshot

// ReadStats is [model.ReadStats].
type ReadStats = model.ReadStats

// Problem is [model.Problem].
type Problem = model.Problem

// Repeat is [model.Repeat].
type Repeat = model.Repeat

// Builder is [model.Builder].
type Builder = model.Builder

// Twin is [model.Twin].
type Twin = model.Twin

// Twins is [model.Twins].
type Twins = model.Twins

// Value is [model.Value].
type Value = model.Value

// Replacement is [model.Replacement].
type Replacement = model.Replacement

// Source is [model.Source].
type Source = model.Source

// The constants of package model.
const (
	ExampleCluster = model.ExampleCluster
	Error          = model.Error
	Warning        = model.Warning
	Info           = model.Info
	InternalError  = model.InternalError
	LastApplied    = model.LastApplied
	Given          = model.ValueGiven
	Default        = model.DefaultUsed
	Assumed        = model.ValueAssumed
	Kept           = model.FluxValueKept
	Open           = model.Unsubstituted
	Named          = model.ReplacedByName
	Dropped        = model.FieldDropped
)

// AmbiguousScalars calls [model.AmbiguousScalarFindings].
func AmbiguousScalars(o *Object, fields ...Value) []Finding {
	return model.AmbiguousScalarFindings(o, fields...)
}

// ClassOf calls [model.ClassOf].
func ClassOf(cluster *Object) Reference { return model.ClassOf(cluster) }

// RefKind calls [model.RefKind].
func RefKind(ref Value) GroupKind { return model.RefKind(ref) }

// FindClusters calls [model.FindClusters].
func FindClusters(snapshots ...*Snapshot) Clusters { return model.FindClusters(snapshots...) }

// ConfigRules calls [model.ConfigRules].
func ConfigRules() []Meta { return model.ConfigRules() }

// ExampleObject calls [model.ExampleObject].
func ExampleObject(apiVersion, kind, name, rest string) string {
	return model.ExampleObject(apiVersion, kind, name, rest)
}

// DuplicateKeys calls [model.DuplicateKeyFindings].
func DuplicateKeys(objects []*Object) []Finding { return model.DuplicateKeyFindings(objects) }

// RepeatedKeys calls [model.RepeatedKeys].
func RepeatedKeys(v Value, origin Origin) []DuplicateKey { return model.RepeatedKeys(v, origin) }

// NewObject calls [model.NewObject].
func NewObject(node *yaml.Node, origin Origin) *Object { return model.NewObject(node, origin) }

// ObjectOf calls [model.ObjectOf].
func ObjectOf(v Value, origin Origin) *Object { return model.ObjectOf(v, origin) }

// GroupOf calls [model.GroupOf].
func GroupOf(apiVersion string) string { return model.GroupOf(apiVersion) }

// Wildcard calls [model.MatchesWildcard].
func Wildcard(pattern, text string) bool { return model.MatchesWildcard(pattern, text) }

// NameOf calls [model.NameForVariable].
func NameOf(variable string) string { return model.NameForVariable(variable) }

// HoldsPlaceholder calls [model.ContainsVariable].
func HoldsPlaceholder(text string) bool { return model.ContainsVariable(text) }

// Incomparable calls [model.WhyIncomparable].
func Incomparable(a, b *Object) (missing NotEvaluated, found bool) {
	return model.WhyIncomparable(a, b)
}

// Placeholders calls [model.PlaceholderFindings].
func Placeholders(objects []*Object) Result { return model.PlaceholderFindings(objects) }

// WithoutPlaceholders calls [model.WithoutPlaceholders].
func WithoutPlaceholders(findings []Finding, objects []*Object) []Finding {
	return model.WithoutPlaceholders(findings, objects)
}

// Pruned calls [model.RemovalNote].
func Pruned(what, whose string) NotEvaluated { return model.RemovalNote(what, whose) }

// JoinNotEvaluated calls [model.JoinNotEvaluated].
func JoinNotEvaluated(list []NotEvaluated) []NotEvaluated { return model.JoinNotEvaluated(list) }

// Count calls [model.CountBySeverity].
func Count(findings []Finding) (errors, warnings, infos int) { return model.CountBySeverity(findings) }

// Rivals calls [model.ConflictingCopies].
func Rivals(changed, base *Snapshot, same func(a, b *Object) bool) map[*Object][]*Object {
	return model.ConflictingCopies(changed, base, same)
}

// Apart calls [model.ConflictAdvice].
func Apart(o *Object, others []*Object) string { return model.ConflictAdvice(o, others) }

// Environments calls [model.DivergingFolders].
func Environments(a, b *Object) (one, other string, ok bool) { return model.DivergingFolders(a, b) }

// Run calls [model.Run].
func Run[T any](rules []Rule[T], in T) Result { return model.Run(rules, in) }

// Metas calls [model.Metas].
func Metas[T any](rules []Rule[T]) []Meta { return model.Metas(rules) }

// NewBuilder calls [model.NewBuilder].
func NewBuilder() *Builder { return model.NewBuilder() }

// Nearest calls [model.ClosestWord].
func Nearest(word string, known []string) (string, bool) { return model.ClosestWord(word, known) }

// NewValue calls [model.NewValue].
func NewValue(node *yaml.Node) Value { return model.NewValue(node) }

// ValueOf calls [model.ValueOf].
func ValueOf(t *tree.Tree) Value { return model.ValueOf(t) }

// Excess calls [model.TrimArguments].
func Excess(drop []Value, replace []Replacement) (places []int, texts []tree.Replacement) {
	return model.TrimArguments(drop, replace)
}

// SourcesOf calls [model.SourcesOf].
func SourcesOf(o *Object, all []Source) []Source { return model.SourcesOf(o, all) }
