// Package steps finds the unmet steps of a pool, and compares each with its time limit. A step is
// work that a controller must finish, such as creating an instance or draining a Node.
//
// Pool-level objects are the pool, its MachineSets and, if it has one, the provider's object or
// MachineDeployment behind it. A summary is a condition, such as Ready, that repeats others.
//
// # How steps are found
//
// findUnmet calls one detector after the other, from the Machines up to the pool. Each returns Unmet
// values, whose type explains their fields. One failed instance shows on its Machine, its MachineSet
// and its pool, so a detector gets the steps found before it as earlier, and leaves out what those
// already explain. The Causes of a step are a cause chain, which package chain describes.
//
// # When a step is done
//
// A step is done when its result exists, whatever a summary says.
//
//   - An instance is done when it is provisioned and has a provider ID. Metal3 reports Ready while
//     its host is still being imaged.
//   - A MachinePool has as many available machines as nodeRefs and its v1beta1 counters show Nodes.
//     Without Machines, v1beta2 counts every instance as available.
//   - A NodePool without its MachineDeployment has at least as many machines as its conditions count. During
//     an in-place update, the upgrader's count says how many are up to date. Its machines are compared
//     by template, because Cluster API v1.14 mistakes their OpenShift version for an outdated kubelet.
//   - A managed control plane rolls while it runs an older version than its spec. One with
//     spec.replicas, such as Kamaji's, also rolls while it runs a newer one.
//   - A pool or hosted control plane that is scaled to zero need not be ready. Once that control
//     plane has replicas again, its clock starts at the edit, if managedFields dates it.
//
// # Conditions and faults
//
// Conditions are evaluated by type, status, severity, age, and the reasons that Cluster API and
// HyperShift define. A provider's message only breaks ties and selects the advice. A summary ranks
// below the condition that it repeats. A drain is also read from a pool's summary that repeats the
// Machine's message.
//
// A provider's own condition should be True, unless it names an activity or a failure (Updating,
// Degraded). On a pool or its infrastructure, one that ends in Creating, Updating or Upgrading is
// pending work, also if no counter shows it. So is Ready False with severity Info, on a MachinePool
// or a managed control plane that has been available.
//
// A fault is a condition in the wrong status that has severity Error or names a failure, an error
// field, or a known failure reason. A NodePool's AllMachinesReady drops the severity, so the known
// reasons there include those of its providers, such as InstanceProvisionFailed. Errors that Hetzner,
// Metal3 and Nutanix report during a normal boot are no faults. An upgrade that ROSA refuses to
// schedule is one, and so is a failed Azure scale set.
//
// A refused eviction, a hook, a preflight check and a remediation occur in normal rollouts. They are
// listed at once, but get advice only after their limit.
//
// # Clocks
//
// The commands that watch also see progress without a timestamp, such as fewer pods left to drain.
//
// Fetching ignition restarts the clock of a NodePool's new Nodes. If a Node is overdue and no machine
// has fetched it, ignition is the cause, even before its own limit.
//
// HyperShift's operator renews the time of some conditions at each retry. Such a condition is overdue
// once Events have repeated its message, or once the NodePool shows that no reconcile has finished.
// Without either sign, the health does not change.
package steps
