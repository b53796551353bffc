name: Terraform (CAPTF)
sources:
- repository: captf-io/cluster-api-provider-terraform
  revision: 3c7bece452
  files: [api/v1alpha1, internal/webhooks, internal/contract/names.go, internal/contract/variables.go, internal/controllers/shared/variables.go,
    internal/controllers/shared/inputsapplied.go, internal/controllers/terraformmachinepool/inputs.go]
kinds:
- kind: TerraformMachinePool
  group: infrastructure
  role: machinePool
  copiesDesiredSize: true
  autoscalesByAnnotations: true
  versions: [v1alpha1]
  note: >-
    The table assumes that the pool's Terraform module follows the provider's module contract, which [lint](../guides/lint-a-module.md)
    checks. Cluster API does not drain the nodes of such a pool. The provider applies an edit of a ConfigMap or Secret in `variablesFrom`
    at once, so its effect is unknown too. It disregards `replicas` only while both annotations of the autoscaler are valid;
    `cluster.x-k8s.io/replicas-managed-by` alone is not enough.
  formats: {variables.*: json}
  effects:
  - effect: unknown
    fields: [source, variables, variablesFrom, identityRef, jobs.env, jobs.serviceAccountName, MachinePool.failureDomains]
    note: Whether the edit replaces instances depends on the pool's Terraform module.
  - effect: none
    fields: [membershipRefreshIntervalSeconds, drift.intervalSeconds, jobs, deletionPolicy]
  - effect: none
    fields: [drift.action]
    when: self.?drift.action.orValue("Report") == "Report"
    note: This row applies only if the new value is `Report`, or if you remove the field.
  - effect: none
    fields: [MachinePool.bootstrap]
    note: Only new instances get the new bootstrap data.
  immutable:
    always: [providerID, providerIDList]
    filledIn: [providerID, providerIDList]
    exceptWhen:
    - field: providerID
      when: has(object.status) || !has(self.providerID) && !trimmed
      message: &byController from the provider's controller, or if a manifest omits the field and the stored value stays
    - field: providerIDList
      when: has(object.status) || !has(self.providerIDList) && !trimmed
      message: *byController
  refused: &poolRefusals
  - field: variables
    when: >-
      self.variables.exists(key, key in ["replicas", "machinepool_name", "bootstrap_data", "bootstrap_format",
      "failure_domains", "cluster_failure_domains", "kubernetes_version", "node_labels", "autoscaling"])
    message: cannot set an input that the provider passes to every pool module, such as replicas
  - &variableName
    field: variables
    when: >-
      self.variables.exists(key, key.startsWith("captf_") ||
      key in ["source", "version", "providers", "count", "for_each", "depends_on", "lifecycle", "locals"])
    message: cannot have a name that starts with captf_, or that of a Terraform meta-argument, such as count or version
  - &jobEnv
    field: jobs.env
    when: self.jobs.env.exists(e, e.name.matches("^(TF_|KUBE_|KUBERNETES_|(HOME|TMPDIR|CHECKPOINT_DISABLE)$)"))
    message: cannot set HOME, TMPDIR, CHECKPOINT_DISABLE, or a name that starts with TF_, KUBE_ or KUBERNETES_
  - &jobDeadline
    field: jobs.activeDeadlineSeconds
    when: self.jobs.activeDeadlineSeconds > 0 && self.jobs.activeDeadlineSeconds <= self.jobs.?lockTimeoutSeconds.orValue(300)
    message: must be greater than lockTimeoutSeconds, which is 300 by default
  - &jobLock
    field: jobs.lockTimeoutSeconds
    when: self.jobs.?activeDeadlineSeconds.orValue(0) == 0 && self.jobs.lockTimeoutSeconds >= 3600
    message: must be less than activeDeadlineSeconds, which is 3600 by default
  - &jobContainer
    field: jobs.securityContext
    when: >-
      cel.bind(c, self.jobs.securityContext, c.runAsUser == 0 || !c.runAsNonRoot || c.privileged || c.allowPrivilegeEscalation ||
      size(c.capabilities.add) > 0 || !c.readOnlyRootFilesystem || c.procMount == "Unmasked" ||
      c.seccompProfile.type == "Unconfined" || c.appArmorProfile.type == "Unconfined")
    message: cannot allow root, privileges, further capabilities, a writable root file system, an unmasked /proc or an Unconfined profile
  - &jobPod
    field: jobs.podSecurityContext
    when: >-
      cel.bind(c, self.jobs.podSecurityContext, c.runAsUser == 0 || !c.runAsNonRoot ||
      c.seccompProfile.type == "Unconfined" || c.appArmorProfile.type == "Unconfined")
    message: cannot allow root or an Unconfined profile

- kind: TerraformMachinePoolTemplate
  group: infrastructure
  role: template
  immutable: &template
    always: ["*"]
    quantities: {byValue: [jobs.resources.*.*, defaults.jobs.resources.*.*]}
  refused: *poolRefusals

- kind: TerraformMachine
  group: infrastructure
  role: other
  formats: {variables.*: json}
  immutable:
    always: [source, identityRef, variables, variablesFrom]
    onceSet: [providerID]
    filledIn: [providerID]
  refused: &machineRefusals
  - field: variables
    when: >-
      self.variables.exists(key, key in ["machine_name", "bootstrap_data", "bootstrap_format",
      "failure_domain", "kubernetes_version", "control_plane"])
    message: cannot set an input that the provider passes to every machine module, such as machine_name
  - *variableName
  - *jobEnv
  - *jobDeadline
  - *jobLock
  - *jobContainer
  - *jobPod

- {kind: TerraformMachineTemplate, group: infrastructure, role: template, immutable: *template, refused: *machineRefusals}

- kind: TerraformCluster
  group: infrastructure
  role: cluster
  note: >-
    The cluster's Terraform module passes its exported values to the module of every pool, so `check` cannot tell
    whether a new module source or new variables replace machines. That includes the content of a ConfigMap or Secret in `variablesFrom`.
  harmless: [deletionPolicy, applyPolicy, maxActiveJobs, drift.intervalSeconds,
    defaults.deletionPolicy, defaults.remediation, defaults.membershipRefreshIntervalSeconds, defaults.drift.intervalSeconds,
    jobs.activeDeadlineSeconds, jobs.lockTimeoutSeconds, jobs.successfulJobsHistoryLimit, jobs.failedJobsHistoryLimit,
    jobs.resources, jobs.imagePullSecrets, jobs.securityContext, jobs.podSecurityContext,
    defaults.jobs.activeDeadlineSeconds, defaults.jobs.lockTimeoutSeconds, defaults.jobs.successfulJobsHistoryLimit,
    defaults.jobs.failedJobsHistoryLimit, defaults.jobs.resources, defaults.jobs.imagePullSecrets,
    defaults.jobs.securityContext, defaults.jobs.podSecurityContext]
  immutable:
    onceSet: [controlPlaneEndpoint]
    filledIn: [controlPlaneEndpoint]
  refused:
  - field: identityRef
    when: '!has(self.identityRef) && !(stored && !trimmed && has(oldSelf.identityRef))'
    message: is required
  - &clusterInputs
    field: variables
    when: >-
      self.variables.exists(key, key in ["kubernetes_version", "control_plane_endpoint", "control_plane_initialized", "cluster_network"])
    message: cannot set an input that the provider passes to every cluster module, such as kubernetes_version
  - *variableName
  - *jobEnv
  - *jobDeadline
  - *jobLock
  - *jobContainer
  - *jobPod
  - &defaultJobEnv
    field: defaults.jobs.env
    when: self.defaults.jobs.env.exists(e, e.name.matches("^(TF_|KUBE_|KUBERNETES_|(HOME|TMPDIR|CHECKPOINT_DISABLE)$)"))
    message: cannot set HOME, TMPDIR, CHECKPOINT_DISABLE, or a name that starts with TF_, KUBE_ or KUBERNETES_
  - &defaultJobDeadline
    field: defaults.jobs.activeDeadlineSeconds
    when: self.defaults.jobs.activeDeadlineSeconds > 0 && self.defaults.jobs.activeDeadlineSeconds <= self.defaults.jobs.?lockTimeoutSeconds.orValue(300)
    message: must be greater than lockTimeoutSeconds, which is 300 by default
  - &defaultJobLock
    field: defaults.jobs.lockTimeoutSeconds
    when: self.defaults.jobs.?activeDeadlineSeconds.orValue(0) == 0 && self.defaults.jobs.lockTimeoutSeconds >= 3600
    message: must be less than activeDeadlineSeconds, which is 3600 by default
  - &defaultJobContainer
    field: defaults.jobs.securityContext
    when: >-
      cel.bind(c, self.defaults.jobs.securityContext, c.runAsUser == 0 || !c.runAsNonRoot || c.privileged || c.allowPrivilegeEscalation ||
      size(c.capabilities.add) > 0 || !c.readOnlyRootFilesystem || c.procMount == "Unmasked" ||
      c.seccompProfile.type == "Unconfined" || c.appArmorProfile.type == "Unconfined")
    message: cannot allow root, privileges, further capabilities, a writable root file system, an unmasked /proc or an Unconfined profile
  - &defaultJobPod
    field: defaults.jobs.podSecurityContext
    when: >-
      cel.bind(c, self.defaults.jobs.podSecurityContext, c.runAsUser == 0 || !c.runAsNonRoot ||
      c.seccompProfile.type == "Unconfined" || c.appArmorProfile.type == "Unconfined")
    message: cannot allow root or an Unconfined profile

- kind: TerraformClusterTemplate
  group: infrastructure
  role: template
  immutable: *template
  refused: [*clusterInputs, *variableName, *jobEnv, *jobDeadline, *jobLock, *jobContainer, *jobPod,
    *defaultJobEnv, *defaultJobDeadline, *defaultJobLock, *defaultJobContainer, *defaultJobPod]
