package flow

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Node is a resource or data source in one run of the taint analysis, which tracks the inputs that each
// argument depends on. Its values are computed on first use.
type Node struct {
	instance *moduleInstance
	resource *module.Resource
	// typeFacts holds the facts about the resource's type. It is nil for an unknown type.
	typeFacts *provider.Row
	// factsCertainty is Yes if typeFacts is verified for this provider and major version, Maybe if it
	// is not, and No for an unknown type.
	factsCertainty   Certainty
	providerFacts    *provider.File
	providerVersions provider.Release
	address          string

	// env binds each and count. repetitionTaint is the taint of the resource's own count or for_each.
	repetitionLoaded bool
	env              *env
	repetitionTaint  Taint
	// writtenArgs are all arguments. effectiveArgs lack those whose change an apply ignores.
	argumentsLoaded            bool
	writtenArgs, effectiveArgs *Value

	// readResource is the managed resource that a data source reads.
	readResource       *Node
	readResourceLoaded bool

	cachedUpdate, cachedReplacement *Taint
	cachedRolls                     []rollTrigger
	// attributes caches the attributes that were read. An entry is nil while it is computed.
	attributes map[string]*Value
	// These flags detect reference cycles.
	loadingArguments, computingChanges bool
}

func (i *moduleInstance) node(r *module.Resource) *Node {
	if n := i.resources[r]; n != nil {
		return n
	}
	n := &Node{instance: i, resource: r, address: i.addressPrefix + r.Address(), attributes: map[string]*Value{}, writtenArgs: untainted, effectiveArgs: untainted}
	i.resources[r] = n
	n.lookUpType()
	return n
}

func (n *Node) loadRepetition() {
	if n.repetitionLoaded {
		return
	}
	n.repetitionLoaded = true
	n.repetitionTaint, n.env = n.instance.evalRepetition(n.resource.Repetition)
}

func (n *Node) iteratorEnv() *env {
	n.loadRepetition()
	return n.env
}

// Presence returns the taint of count and for_each, including those of enclosing module calls.
func (n *Node) Presence() Taint {
	return join(n.presenceInModule(), n.instance.presenceTaint)
}

// presenceInModule returns the taint of the resource's own count or for_each. A reference sees only
// that, because it stays within one instance of the module, however many the call has.
func (n *Node) presenceInModule() Taint {
	n.loadRepetition()
	return n.repetitionTaint
}

func (n *Node) loadArguments() {
	if n.argumentsLoaded {
		return
	}
	n.argumentsLoaded = true
	n.loadingArguments = true
	r := n.resource
	n.writtenArgs = n.instance.evalBody(n.iteratorEnv(), r.Block.Body, n.address, module.MetaArguments)
	n.effectiveArgs = n.writtenArgs
	if r.Lifecycle.IgnoreAll {
		n.effectiveArgs = untainted
	}
	for _, ignored := range r.Lifecycle.Ignore {
		n.effectiveArgs = withoutPath(n.effectiveArgs, traversalNames(ignored.Traversal))
	}
	n.effectiveArgs = n.limitWriteOnlyTaints(n.effectiveArgs)
	n.loadingArguments = false
}

func (n *Node) writtenArguments() *Value {
	n.loadArguments()
	return n.writtenArgs
}

func (n *Node) effectiveArguments() *Value {
	n.loadArguments()
	return n.effectiveArgs
}

func (i *moduleInstance) managedNode(typ, name string) *Node {
	return i.nodeOrNil(i.module.Resource(typ, name))
}

func (i *moduleInstance) dataSourceNode(typ, name string) *Node {
	return i.nodeOrNil(i.module.DataSource(typ, name))
}

func (i *moduleInstance) nodeOrNil(r *module.Resource) *Node {
	if r == nil {
		return nil
	}
	return i.node(r)
}

// resourceValue returns the value of a reference to a resource: an object, or a collection if it has
// count or for_each.
func (i *moduleInstance) resourceValue(r *module.Resource) *Value {
	if r == nil {
		return untainted
	}
	n := i.node(r)
	object := &Value{resources: []*Node{n}}
	if !r.Repeated() {
		return object
	}
	return &Value{ownTaint: n.presenceInModule(), anyElement: object, isList: r.Count != nil, listings: i.repetitionListings(r.Repetition)}
}
