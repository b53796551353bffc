# What `explain` knows about the status of providers' objects. status_facts.go documents the keys.

# The objects behind an infrastructure machine, in which it looks for the cause of a failure.
# In a dump, owner references between Cluster API kinds need no entry. A cluster is asked only
# for what is listed here.
links:
- {from: AgentMachine, to: Agent.agent-install.openshift.io, ref: [status, agentRef]}
- {from: HetznerBareMetalMachine, to: HetznerBareMetalHost.infrastructure.cluster.x-k8s.io, ref: [metadata, annotations, infrastructure.cluster.x-k8s.io/HetznerBareMetalHost]}
- {from: KubevirtMachine, to: VirtualMachine.kubevirt.io}
- {from: VirtualMachine, to: DataVolume.cdi.kubevirt.io, owned: true}
- {from: VirtualMachine, to: VirtualMachineInstance.kubevirt.io}
- {from: Metal3Machine, to: BareMetalHost.metal3.io, ref: [metadata, annotations, metal3.io/BareMetalHost]}
- {from: Metal3Machine, to: Metal3DataClaim.infrastructure.cluster.x-k8s.io}
- {from: Metal3DataClaim, to: Metal3Data.infrastructure.cluster.x-k8s.io, ref: [status, renderedData]}
- {from: Metal3Data, to: IPClaim.ipam.metal3.io, owned: true}
- {from: OpenStackMachine, to: OpenStackServer.infrastructure.cluster.x-k8s.io}
- {from: OpenStackServer, to: IPAddressClaim.ipam.cluster.x-k8s.io, owned: true}
- {from: ProxmoxMachine, to: IPAddressClaim.ipam.cluster.x-k8s.io, owned: true}
- {from: TinkerbellMachine, to: Workflow.tinkerbell.org}
- {from: VSphereMachine, to: VSphereVM.infrastructure.cluster.x-k8s.io}
- {from: VSphereVM, to: IPAddressClaim.ipam.cluster.x-k8s.io, owned: true}

# Infrastructure machines whose instance is a physical host, or as slow. It takes up to an hour.
bareMetal:
- AgentMachine
- ByoMachine
- ElementalMachine
- HetznerBareMetalMachine
- HivelocityMachine
- IBMPowerVSMachine
- MaasMachine
- Metal3Machine
- MetalMachine
- MetalStackMachine
- PacketMachine
- TinkerbellMachine

# Deletion hooks that providers set and remove themselves, by the last part of the annotation.
providerHooks:
- agentmachine # Agent: the host reboots into discovery
- k3s
- kcp-cleanup  # kubeadm and k0s
- rke-bootstrap-cleanup # Rancher: until the member has left etcd
- rke2-cleanup
- rke2-lb-exclusion
- tcp-cleanup  # Talos

# Types of conditions with severity Error, and values of a host's errorType, that record a normal
# part of provisioning. They get the limit of their step, not that of a fault.
routineErrors:
- KubernetesNodeReady # Metal3 up to v1.10: until the Node registers
- VMAddressesAssigned # Nutanix: until the VM reports an address
- connection refused error of SSH command # Hetzner, like the next three
- hardware reboot triggered
- software reboot triggered
- ssh reboot triggered

# Conditions that name an activity, and are False with a message only if it could not start.
refusableActivities:
- ROSAControlPlaneUpgrading

# Fields of a pool's status that have this value while the provider updates it, where no condition tells.
updatingStates:
- {field: nodepoolLifecycleState, value: UPDATING} # OKE

# The condition that changes when an update of a machine pool begins or ends. InfrastructureReady is the
# MachinePool's copy of the provider's readiness. The instances of these kinds may keep their names.
updateConditions:
  AzureASOManagedMachinePool: InfrastructureReady
  AzureMachinePool: InfrastructureReady
  AzureManagedMachinePool: InfrastructureReady
  GCPManagedMachinePool: GKEMachinePoolUpdating
  ROSAMachinePool: RosaMachinePoolUpgrading

# Machine pools whose cloud refuses an update while it updates their control plane, with the control plane's condition
# that changes when such an update begins or ends.
awaitControlPlane:
  AWSManagedMachinePool: EKSControlPlaneUpdating
  AzureManagedMachinePool: Ready

# Reasons of a control plane's errors that a running update causes, with the condition that is True meanwhile.
errorsOfUpdates:
  EKSControlPlaneReconciliationFailed: EKSControlPlaneUpdating

# Machine pools whose controller blocks during an update. It lists the new instances only at the end, and
# reports a refusal in a condition. The patterns match the errors that a running update causes, which therefore
# stay until it ends.
blockDuringUpdates:
  AWSManagedMachinePool:
  - failed to wait for nodegroup to be active # The provider waits 30 minutes at a time.
  - "nodegroup config: .*ResourceInUseException" # EKS refuses a second update while one runs.

# How the Terraform provider reports the Jobs that apply a module. Its Ready stays True while they run.
applies:
  kinds: [TerraformCluster, TerraformMachinePool]
  # These are not True from an edit, or a new join token, until its apply has succeeded.
  conditions: [InputsApplied, ApplyJobSucceeded]
  running: {type: InputsApplied, reason: ApplyRunning}
  # The last apply has failed, or has stopped before a plan that needs an approval. Only the status False counts.
  failed:
  - {type: ApplyJobSucceeded}
  # No apply can start.
  blocked:
  - {type: DependenciesReady, reason: VariablesSourceNotFound}
  - {type: DependenciesReady, reason: VariablesInvalid}

# Kinds whose objects stay as a record of the past, with the values of status.phase in which they still matter.
currentPhases:
  TerraformPlan: [Pending, Approved]

# Messages of Warning Events that report no problem.
harmlessEvents:
- "Reconciling: False/Reconciled" # Terraform, after each apply

# Conditions that may be open on an object that is in order. Without a reason, any will do.
harmlessConditions:
- {type: AgentConnected}           # KubeVirt: the guest agent is optional
- {type: LiveMigratable}           # KubeVirt
- {type: StorageLiveMigratable}    # KubeVirt
- {type: VMLiveMigratable}         # KubeVirt provider
- {type: RestartRequired}          # KubeVirt
- {type: Running, reason: Completed} # DataVolume: False once the import is done
- {type: AvailableForProvisioning} # BareMetalHost: False once a machine has it
- {type: Healthy, reason: Unknown} # BareMetalHost: not every BMC reports its health
- {type: BastionHostReady, reason: Deleted} # AWS: stays False after the bastion is disabled
- {type: AutoscalingActive, reason: AutoscalingDisabled} # Terraform, like the next five
- {type: DeletionBlocked, reason: NotBlocked}
- {type: DriftDetected, reason: NoDrift}
- {type: DriftDetected, reason: DriftNotChecked}
- {type: DriftJobSucceeded, reason: DriftNotChecked}
- {type: Reconciling, reason: InputsNotApplied} # It repeats InputsApplied.

# Machine pools that set status.infrastructureMachineKind, but create no machines of that kind.
announceAbsentMachines:
- GCPManagedMachinePool # since v1.11

# Reasons with which the providers of HyperShift report that an instance has failed. A NodePool's
# AllMachinesReady repeats the reason, but not its severity.
instanceFailures:
- Failed                  # Azure
- VMProvisionFailed       # Azure, in older releases
- InstanceProvisionFailed # AWS, IBM PowerVS
- InstanceStopped         # AWS
- InstanceTerminated      # AWS
- InstanceErrored         # IBM PowerVS
- InstanceCreateFailed    # OpenStack
- InstanceDeleted         # OpenStack
- InstanceStateError      # OpenStack
- InvalidMachineSpec      # OpenStack
- VMCreateFailed          # KubeVirt

# Those among them that mean an instance which was stopped or deleted at the provider. They choose the advice.
lostInstances:
- InstanceDeleted
- InstanceStopped
- InstanceTerminated

# Reasons after which a provider never reconciles an infrastructure machine again, by its kind. They choose the advice.
terminalReasons:
  ProxmoxMachine: [VMProvisionFailed]

# Reasons with which a MachinePool repeats a failure of its provider, although the severity is Info.
poolFailures:
- ScaleSetProvisionFailed # Azure

# Conditions that all others of their object wait for. While one is False, it is quoted first.
firstConditions:
- AgentReserved
# An API server crashes whenever its etcd is down.
- EtcdPodHealthy
- EtcdMemberHealthy
- EtcdClusterHealthy
- EtcdClusterHealthyCondition

# Conditions of an infrastructure machine that report the bootstrap script on its host. They choose the advice.
bootConditions:
- BootstrapCompleted     # Docker
- BootstrapExecSucceeded # Docker, KubeVirt
- BootstrapSucceeded     # Azure

# Infrastructure machines that become ready only when the operating system reports in, or when
# the cloud gives up waiting for that after so many minutes.
bootLeadMinutes:
  AzureMachine: 20

# The controllers in a default installation, for `kubectl logs`, where controllers/ names none.
defaultDeployments:
- {kinds: ["AzureStackHCI*"], deployment: caph-system/caph-controller-manager}
- {kinds: [BareMetalHost], deployment: baremetal-operator-system/baremetal-operator-controller-manager}
- {kinds: ["Docker*", DevCluster, DevMachine], deployment: capd-system/capd-controller-manager}
- {kinds: ["GCP*"], deployment: capg-system/capg-controller-manager}
- {kinds: ["HCloud*", "Hetzner*"], deployment: caph-system/caph-controller-manager}
- {kinds: ["Kubevirt*"], deployment: capk-system/capk-controller-manager}
- {kinds: ["Metal3*"], deployment: capm3-system/capm3-controller-manager}
- {kinds: ["OpenStack*"], deployment: capo-system/capo-controller-manager}
- {kinds: ["VSphere*"], deployment: capv-system/capv-controller-manager}
