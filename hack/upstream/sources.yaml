# The code that decides whether a machine is replaced or an edit is refused, and the revision up to which it was read.
# A function counts together with those in its file that it calls. README.md says what to do when one changes.
sources:
- repository: openshift/hypershift
  revision: "83195fd9ad"
  functions:
    hypershift-operator/controllers/nodepool/config.go: [NewConfigGenerator, Hash, HashWithoutVersion, RolloutHash, RolloutHashWithoutVersion]
    hypershift-operator/controllers/nodepool/token.go: [isOutdated, resolveEffectiveHash, cleanupOutdated]
    hypershift-operator/controllers/nodepool/secret_janitor.go: [Reconcile]
    hypershift-operator/controllers/nodepool/capi.go: [propagateVersionAndTemplate, propagateVersionAndTemplateToMachineSet, machineTemplateBuilders, propagateLabelsAndTaintsToMachines]
    hypershift-operator/controllers/nodepool/nodepool_controller.go: [seedRolloutAnnotation, MachineDeploymentComplete, ResolveHAProxyImage]
    hypershift-operator/controllers/nodepool/conditions.go: [updatingConfigCondition, configUpdatePendingCondition]
    hypershift-operator/controllers/nodepool/osstream.go: [GetRHELStreamForBootImage]
    hypershift-operator/controllers/nodepool/aws.go: [awsMachineTemplateSpec]
    hypershift-operator/controllers/nodepool/azure.go: [azureMachineTemplateSpec]
    hypershift-operator/controllers/nodepool/gcp.go: [gcpMachineTemplateSpec]
    hypershift-operator/controllers/nodepool/kubevirt/kubevirt.go: [MachineTemplateSpec]
    hypershift-operator/controllers/nodepool/openstack/openstack.go: [MachineTemplateSpec]
    hypershift-operator/controllers/nodepool/apiserver-haproxy/haproxy.go: [GenerateHAProxyRawConfig]
    support/supportedversion/version.go: [IsValidReleaseVersion, ValidateVersionSkew]

- repository: kubernetes-sigs/cluster-api
  revision: v1.15.1
  crds: [test/infrastructure/docker/config/crd/bases]
  functions:
    controlplane/kubeadm/pkg/filters.go: [UpToDate]
    core/reconcilers/machinedeployment/mdutil/util.go: [MachineTemplateUpToDate]
    core/reconcilers/topology/cluster/reconcile_state.go: [reconcileReferencedTemplate]
    exp/topology/desiredstate/desired_state.go: [computeControlPlaneVersion, computeMachineDeploymentVersion, computeMachinePoolVersion]

- repository: captf-io/cluster-api-provider-terraform
  revision: v0.2.3
  crds: [config/crd/bases]
  functions:
    internal/webhooks/terraformmachinetemplate.go: [ValidateUpdate]

- repository: clastix/cluster-api-control-plane-provider-kamaji
  revision: "b26279a"
  crds: [config/crd/bases]

- repository: ionos-cloud/cluster-api-provider-proxmox
  revision: "0691ffd179"
  crds: [config/crd/bases]
  functions:
    internal/webhook/proxmoxmachinetemplate_webhook.go: [ValidateUpdate]

- repository: k0sproject/k0smotron
  revision: "394baf9d46"
  crds: [config/clusterapi/controlplane/crd/bases]
  functions:
    internal/controller/controlplane/helper.go: [isBootstrapConfigUpToDate, isInfraMachineUpToDate]
    api/controlplane/v1beta2/k0s_controlplane_webhook.go: [Default, ValidateUpdate]

- repository: k3s-io/cluster-api-k3s
  revision: "d2a0c613ca"
  crds: [bootstrap/config/crd/bases, controlplane/config/crd/bases]
  functions:
    pkg/machinefilters/machine_filters.go: [MatchesKCPConfiguration]

- repository: kubernetes-sigs/cluster-api-provider-aws
  revision: v2.13.1
  crds: [config/crd/bases]
  functions:
    pkg/cloud/services/ec2/launchtemplate.go: [LaunchTemplateNeedsUpdate, ReconcileLaunchTemplate]
    pkg/cloud/services/eks/nodegroup.go: [reconcileNodegroupVersion, reconcileNodegroupConfig]
    exp/controllers/awsmachinepool_controller.go: [diffASG]
    exp/controllers/rosamachinepool_controller.go: [computeSpecDiff]
    controlplane/eks/webhooks/awsmanagedcontrolplane_webhook.go: [ValidateUpdate]
    controlplane/rosa/webhooks/rosacontrolplane_webhook.go: [ValidateUpdate]
    exp/webhooks/awsmanagedmachinepool_webhook.go: [ValidateUpdate]
    exp/webhooks/rosamachinepool_webhook.go: [ValidateUpdate]
    webhooks/awsmachinetemplate_webhook.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-azure
  revision: v1.29.0
  crds: [config/crd/bases]
  functions:
    azure/scope/machinepoolmachine.go: [hasLatestModelApplied]
    azure/services/agentpools/spec.go: [Parameters]
    azure/services/scalesets/spec.go: [existingParameters]
    internal/exp/webhooks/azuremachinepool_webhook.go: [ValidateUpdate]
    internal/webhooks/azuremachinetemplate_webhook.go: [ValidateUpdate]
    internal/webhooks/azuremanagedcontrolplane_webhook.go: [ValidateUpdate]
    internal/webhooks/azuremanagedmachinepool_webhook.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-cloudstack
  revision: "4ad583a"
  crds: [config/crd/bases]
  functions:
    api/v1beta3/cloudstackmachinetemplate_webhook.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-digitalocean
  revision: "d2018b3a0e"
  crds: [config/crd/bases]
  functions:
    api/webhooks/domachinetemplate_webhook.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-gcp
  revision: v1.14.0
  crds: [config/crd/bases]
  functions:
    cloud/services/container/nodepools/reconcile.go: [checkDiffAndPrepareUpdateConfig]
    exp/webhooks/gcpmanagedcontrolplane_webhook.go: [ValidateUpdate]
    exp/webhooks/gcpmanagedmachinepool_webhook.go: [ValidateUpdate]
    webhooks/gcpmachinetemplate_webhook.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-ibmcloud
  revision: "806cc6c058"
  crds: [config/crd/bases]
  functions:
    webhooks/vpc/admission/ibmvpcmachinetemplate.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-kubevirt
  revision: "446f1eb44d"
  crds: [config/crd/bases]

- repository: kubernetes-sigs/cluster-api-provider-openstack
  revision: "e52de58ab"
  crds: [config/crd/bases]
  functions:
    pkg/webhooks/openstackmachinetemplate_webhook.go: [ValidateUpdate]

- repository: kubernetes-sigs/cluster-api-provider-vsphere
  revision: "d97c995873"
  crds: [config/default/crd/bases, config/supervisor/crd/bases]
  functions:
    internal/webhooks/vmware/vspheremachinetemplate.go: [ValidateUpdate]
    internal/webhooks/vspheremachinetemplate.go: [ValidateUpdate]

- repository: linode/cluster-api-provider-linode
  revision: "945f9677"
  crds: [config/crd/bases]

- repository: metal3-io/cluster-api-provider-metal3
  revision: "2f6d76b8"
  crds: [config/crd/bases]

- repository: nutanix-cloud-native/cluster-api-provider-nutanix
  revision: "946f0db3"
  crds: [config/crd/bases]

- repository: oracle/cluster-api-provider-oci
  revision: "05b3b341ac"
  crds: [config/crd/bases]
  functions:
    cloud/scope/machine_pool.go: [instancePoolNeedsUpdates]
    cloud/scope/managed_machine_pool.go: [UpdateNodePool]

- repository: rancher/cluster-api-provider-rke2
  revision: v0.27.4
  crds: [bootstrap/config/crd/bases, controlplane/config/crd/bases]
  functions:
    pkg/rke2/control_plane.go: [UpToDate]
    pkg/rke2/machine_filters.go: [matchesRKE2BootstrapConfig, matchesTemplateClonedFrom, matchesKubernetesOrRKE2Version]
    controlplane/api/v1beta2/rke2controlplane_webhook.go: [ValidateUpdate]

- repository: siderolabs/cluster-api-bootstrap-provider-talos
  revision: v0.7.0
  crds: [config/crd/bases]
  functions:
    api/v1beta1/talosconfigtemplate_webhook.go: [ValidateUpdate]

- repository: siderolabs/cluster-api-control-plane-provider-talos
  revision: v0.6.0
  crds: [config/crd/bases]
  functions:
    controllers/controlplane.go: [MachinesNeedingRollout]
    api/v1beta1/taloscontrolplane_webhook.go: [ValidateUpdate]

- repository: syself/cluster-api-provider-hetzner
  revision: "d2e6423ae8"
  crds: [config/crd/bases]
  functions:
    pkg/webhook/v1beta2/hcloudmachinetemplate_webhook.go: [ValidateUpdate]
    pkg/webhook/v1beta2/hetznerbaremetalmachinetemplate_webhook.go: [ValidateUpdate]

- repository: tinkerbell/cluster-api-provider-tinkerbell
  revision: "bca3942a34"
  crds: [config/crd/bases]
  functions:
    api/v1beta1/tinkerbellmachinetemplate_webhook.go: [ValidateUpdate]

# The repositories on which a provider's file is based, but whose code decides no rollout.
unwatched:
  clastix/kamaji: &flags It shows only how settings become the flags of Kubernetes components.
  k0sproject/k0s: *flags
  k3s-io/k3s: *flags
  kubernetes/kubernetes: *flags
  rancher/rke2: *flags
  siderolabs/talos: *flags
