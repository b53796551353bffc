# What holds for every provider, one entry per role.
name: Cluster API contract
sources:
- {repository: kubernetes-sigs/cluster-api, revision: v1.14.2, files: [internal/contract]}
kinds:
- kind: Any control plane
  role: controlPlane
  note: The machine template is compared by group, kind and name. Its content and API version replace nothing.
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
      machineTemplate.nodeVolumeDetachTimeout, machineTemplate.nodeDeletionTimeout]

- kind: Any hosted control plane
  role: hostedControlPlane
  note: This includes every kind that ends in `ManagedControlPlane`.
  effects:
  - effect: none
    fields: ["*"]
    note: for the control plane itself
  harmless: [version, replicas, machineTemplate, controlPlaneEndpoint, identityRef, credentialsRef, credentialsSecretRef]

- kind: Any infrastructure cluster
  role: cluster
  note: MachineDeployments and control planes do not compare it.
  harmless: [controlPlaneEndpoint, identityRef, credentialsRef, credentialsSecretRef]

- kind: Any machine pool
  role: machinePool
  note: The provider decides whether nodes are drained before they are replaced.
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
    note: existing instances keep the data that they booted with
  - effect: none
    fields: [providerID, providerIDList, MachinePool.replicas, MachinePool.providerIDList, MachinePool.minReadySeconds,
      MachinePool.template.metadata, MachinePool.template.spec.minReadySeconds, MachinePool.template.spec.deletion,
      MachinePool.template.spec.nodeDrainTimeout, MachinePool.template.spec.nodeVolumeDetachTimeout,
      MachinePool.template.spec.nodeDeletionTimeout]

- kind: Any template
  role: template
  note: >-
    An accepted edit rolls the pools of a ClusterClass. Plain pools keep their machines and get the warning
    [rollout/template-edited-in-place](rules/rollout/template-edited-in-place.md).

- kind: Any other object
  role: other
  note: Edits are accepted and replace nothing.
