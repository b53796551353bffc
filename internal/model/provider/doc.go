// Package provider evaluates changes to the objects of Cluster API providers. It is pure: it does no I/O
// and reads no clock.
//
// The providers' controllers and webhooks are not linked into this program. Instead, each provider has a
// description: one file in data/, in the format of [Provider]. The contract (contract.yaml) describes what
// Cluster API requires of all providers, and applies wherever a description is missing or silent.
//
// # Edits
//
// The old and the new spec are normalized, so that API versions, defaults and spellings do not count as
// edits. Each field that still differs is looked up in the description of its [Kind]. [Kind.Admit] says
// whether the edit is refused, and [Kind.Compare] what it does to existing machines.
//
// # New machines
//
// [ReadArguments] collects the flags that a bootstrap configuration gives to the kubelet and the other
// components. They are in fields of the object, or in a document: a configuration file of the machine,
// which the object changes with patches. [NewMachine.Obstacles] then finds the settings that keep a
// machine from becoming a Node.
package provider
