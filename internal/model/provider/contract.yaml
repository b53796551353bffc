# What holds for every provider, one entry per role.
name: Cluster API contract
sources:
- {repository: kubernetes-sigs/cluster-api, revision: v1.14.2, files: [internal/contract]}
kinds:
- kind: Any control plane
  role: controlPlane
  note: >-
    Machines are replaced if the reference to the machine template gets a different API group, kind or name. Changing
    the template's content or API version replaces no machines.
  moved:
  - {from: machineTemplate.infrastructureRef, to: machineTemplate.spec.infrastructureRef}
  - {from: infrastructureRef, to: machineTemplate.spec.infrastructureRef}
  formats: {machineTemplate.spec.infrastructureRef: reference}
  strategy: rollout.strategy.type
  effects:
  - effect: replace
    fields: [version, machineTemplate.spec.infrastructureRef]
  - effect: none
    fields: [replicas, machineTemplate.metadata, machineTemplate.spec.deletion, machineTemplate.nodeDrainTimeout,
      machineTemplate.nodeVolumeDetachTimeout, machineTemplate.nodeDeletionTimeout, machineTemplate.spec.taints,
      machineTemplate.spec.readinessGates, machineTemplate.readinessGates]

- kind: Any hosted control plane
  role: hostedControlPlane
  note: This section applies to every kind whose name ends in `ManagedControlPlane`, among others.
  effects:
  - effect: none
    fields: ["*"]
    note: No edit replaces machines of the control plane itself, but an edit may still affect the Cluster's MachinePools.
  harmless: [version, replicas, machineTemplate, controlPlaneEndpoint, identityRef, credentialsRef, credentialsSecretRef]

- kind: Any infrastructure cluster
  role: cluster
  note: >-
    An infrastructure cluster is an object such as an AWSCluster. Editing it does not replace the machines of a
    MachineDeployment or a control plane.
  harmless: [controlPlaneEndpoint, identityRef, credentialsRef, credentialsSecretRef]

- kind: Any machine pool
  role: machinePool
  note: >-
    The provider decides whether nodes are drained before they are replaced. The size limits are not part of the
    contract: they are the usual names, which `check` tries for a kind that has no description of its own.
  scaling:
  - {section: scaling, min: minSize, max: maxSize, autoscales: unlessDisabled, switch: enableAutoscaling}
  - {section: scaling, min: minCount, max: maxCount, autoscales: unlessDisabled, switch: enableAutoscaling}
  - {section: autoscaling, min: minReplicas, max: maxReplicas, autoscales: unlessDisabled, switch: enableAutoscaling}
  - {min: minSize, max: maxSize, autoscales: never}
  moved:
  - {from: MachinePool.template.spec.version, to: MachinePool.version}
  - {from: MachinePool.template.spec.bootstrap, to: MachinePool.bootstrap}
  - {from: MachinePool.template.spec.infrastructureRef, to: MachinePool.infrastructureRef}
  formats: {MachinePool.version: version, MachinePool.bootstrap: bootstrap, MachinePool.infrastructureRef: reference,
    BootstrapConfig.*: json}
  effects:
  - effect: replace
    fields: [MachinePool.version, MachinePool.bootstrap, MachinePool.infrastructureRef]
  - effect: none
    fields: [BootstrapConfig]
    note: Existing instances keep the bootstrap data that they booted with.
  - effect: none
    fields: [providerID, providerIDList, MachinePool.replicas, MachinePool.providerIDList, MachinePool.minReadySeconds,
      MachinePool.template.metadata, MachinePool.template.spec.minReadySeconds, MachinePool.template.spec.deletion,
      MachinePool.template.spec.nodeDrainTimeout, MachinePool.template.spec.nodeVolumeDetachTimeout,
      MachinePool.template.spec.nodeDeletionTimeout]

- kind: Any template
  role: template
  note: >-
    If the provider accepts an edit of a template that a ClusterClass uses, the pools that are generated from that
    template replace their machines. A pool that refers to the template directly keeps its machines, and `check` gives
    the warning [rollout/template-edited-in-place](rules/rollout/template-edited-in-place.md).

- kind: Any other object
  role: other
  note: >-
    `check` assumes that edits of any other object of a provider are accepted, and replace no machines.
