name: Terraform (CAPTF)
sources:
- repository: captf-io/cluster-api-provider-terraform
  revision: 16ca67d371
  files: [api/v1alpha1, internal/webhooks]
kinds:
- kind: TerraformMachinePool
  group: infrastructure
  role: machinePool
  copiesDesiredSize: true
  versions: [v1alpha1]
  note: >-
    The table assumes that the pool's Terraform module follows the provider's module contract, which [lint](../guides/lint-a-module.md)
    checks. Cluster API does not drain the nodes of such a pool.
  formats: {variables.*: json}
  effects:
  - effect: unknown
    fields: [source, variables, variablesFrom, identityRef, jobs.env, jobs.serviceAccountName, MachinePool.failureDomains]
    note: Whether the edit replaces instances depends on the pool's Terraform module.
  - effect: none
    fields: [membershipRefreshIntervalSeconds, drift.intervalSeconds, jobs]
  - effect: none
    fields: [drift.action]
    when: self.?drift.action.orValue("Report") == "Report"
    note: This row applies only if the new value is `Report`, or if you remove the field.
  - effect: none
    fields: [MachinePool.bootstrap]
    note: Only new instances get the new bootstrap data.

- kind: TerraformMachinePoolTemplate
  group: infrastructure
  role: template
  immutable: &template
    always: ["*"]
    quantities: {byValue: [jobs.resources.*.*, defaults.jobs.resources.*.*]}

- {kind: TerraformMachineTemplate, group: infrastructure, role: template, immutable: *template}
- {kind: TerraformClusterTemplate, group: infrastructure, role: template, immutable: *template}

- kind: TerraformMachine
  group: infrastructure
  role: other
  formats: {variables.*: json}
  immutable:
    always: [source, identityRef, variables, variablesFrom]
    onceSet: [providerID]
    filledIn: [providerID]

- kind: TerraformCluster
  group: infrastructure
  role: cluster
  note: >-
    The cluster's Terraform module passes its exported values to the module of every pool, so `check` cannot tell
    whether a new module source or new variables replace machines.
  harmless: [drift.intervalSeconds, defaults.drift.intervalSeconds,
    jobs.activeDeadlineSeconds, jobs.lockTimeoutSeconds, jobs.successfulJobsHistoryLimit, jobs.failedJobsHistoryLimit,
    jobs.resources, jobs.imagePullSecrets, jobs.securityContext, jobs.podSecurityContext,
    defaults.jobs.activeDeadlineSeconds, defaults.jobs.lockTimeoutSeconds, defaults.jobs.successfulJobsHistoryLimit,
    defaults.jobs.failedJobsHistoryLimit, defaults.jobs.resources, defaults.jobs.imagePullSecrets,
    defaults.jobs.securityContext, defaults.jobs.podSecurityContext]
  immutable:
    onceSet: [controlPlaneEndpoint]
    filledIn: [controlPlaneEndpoint]
