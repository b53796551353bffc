name: Docker
sources:
- {repository: kubernetes-sigs/cluster-api, revision: ae7ff047db, files: [test/infrastructure/docker]}
imageNames:
  DockerMachineTemplate: [customImage]
  DockerMachinePool: [template.customImage]
  DevMachineTemplate: [backend.docker.customImage]
  DevMachinePool: [backend.docker.customImage]
fixedImages:
  DockerMachineTemplate: [customImage]
  DockerMachinePool: [template.customImage]
  DevMachineTemplate: [backend.docker.customImage]
kinds:
- kind: DockerMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1beta1, v1beta2]
  note: >-
    The real Docker provider refuses edits of a DockerMachineTemplate or DevMachineTemplate. `check` only warns about
    such edits, because examples often use these kinds in place of another provider's templates.
  image: template.customImage
  effects:
  - effect: none
    fields: [MachinePool.version]
    when: self.?template.customImage.orValue("") != ""
    note: This row applies only if `customImage` is set.
  - effect: replace
    fields: [MachinePool.version, template.customImage]
  - effect: none
    fields: [MachinePool.bootstrap, template]

- kind: DevMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1beta2]
  image: backend.docker.customImage
  effects:
  - effect: none
    fields: [MachinePool.version]
    when: self.?backend.docker.customImage.orValue("") != ""
    note: This row applies only if `customImage` is set.
  - effect: replace
    fields: [MachinePool.version, backend.docker.customImage]
  - effect: none
    fields: [MachinePool.bootstrap, backend]

- kind: DockerCluster
  group: infrastructure
  role: cluster
  harmless: [failureDomains, loadBalancer]

- kind: DevCluster
  group: infrastructure
  role: cluster
  harmless: [backend]

- kind: DockerClusterTemplate
  group: infrastructure
  role: template
  defaults: {failureDomains.*.controlPlane: false}
  immutable:
    always: ["*"]
    defaulted: [controlPlaneEndpoint.port]

- kind: DevClusterTemplate
  group: infrastructure
  role: template
  defaults: {backend.docker.failureDomains.*.controlPlane: false}
  immutable:
    always: ["*"]
    defaulted: [controlPlaneEndpoint.port]
    pointers:
      v1beta2: [backend.inMemory, backend.docker.failureDomains.*.attributes.*, backend.docker.loadBalancer.customHAProxyConfigTemplateRef]

- kind: DevMachine
  group: infrastructure
  role: other
  refused:
  - field: backend.docker.customImage
    when: self.backend.docker.?customImage.orValue("") != oldSelf.backend.docker.?customImage.orValue("")
    message: field is immutable
