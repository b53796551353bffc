# Settings that admission accepts, and with which a machine does not become a node.
# obstacles.go documents the keys.

# References

- name: infrastructureRef
  infrastructure: ["*Machine"]
  because: infrastructureRef names a single machine instead of a template, so Cluster API finds no spec.template to copy
  remedy: refer to a kind that ends in MachineTemplate
  source: https://github.com/k8s-proxmox/cluster-api-provider-proxmox/issues/8

- name: configRef
  owner: [MachineDeployment]
  bootstrap: ["*Config"]
  because: bootstrap.configRef names the configuration of a single machine instead of a template, so Cluster API finds no spec.template to copy
  remedy: refer to a kind that ends in ConfigTemplate
  source: https://github.com/kubernetes-sigs/cluster-api/blob/v1.14.2/controllers/external/util.go

# Images and bootstrap formats

- &al2023
  name: bootstrap.sh
  bootstrap: [EKSConfig*]
  infrastructure: [AWSMachineTemplate]
  unlessMentions: [nodeadm, bootstrap.sh]
  # The API spells the override so.
  when: >-
    self.?boostrapCommandOverride.orValue("") == ""
    && [infrastructure.?awsLaunchTemplate.orValue(infrastructure)].all(machine,
      !has(machine.?ami.id) && machine.?ami.eksLookupType.orValue("").startsWith("AmazonLinux2023")
      && [machine, cluster.?spec.orValue({})].all(o, !o.exists(key, key.startsWith("imageLookup") && o[key] != "")))
  certain: scripts == "" && has(cluster.spec)
  because: an EKSConfig runs /etc/eks/bootstrap.sh, which Amazon Linux 2023 does not have
  remedy: bootstrap with a NodeadmConfigTemplate
  source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/issues/5546

- <<: *al2023
  infrastructure: [AWSMachinePool, AWSManagedMachinePool]
  remedy: bootstrap with a NodeadmConfig

- name: nodeadm
  bootstrap: [NodeadmConfig*]
  infrastructure: [AWSMachineTemplate, AWSMachinePool]
  kubernetes: [< 1.33.0] # rollout/no-image-for-version reports the later ones
  when: >-
    [infrastructure.?awsLaunchTemplate.orValue(infrastructure)].all(machine,
      !has(machine.?ami.id) && machine.?ami.eksLookupType.orValue("AmazonLinux") in ["AmazonLinux", "AmazonLinuxGPU"]
      && [machine, cluster.spec].all(o, !o.exists(key, key.startsWith("imageLookup") && o[key] != "")))
  because: a NodeadmConfig needs nodeadm, but the provider looks up Amazon Linux 2, which does not have nodeadm
  remedy: set ami.eksLookupType to AmazonLinux2023; in an AWSMachinePool, that field is below awsLaunchTemplate
  source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/blob/main/docs/book/src/topics/eks/creating-a-cluster.md

- name: format
  bootstrap: [Kubeadm*]
  image: flatcar
  when: self.?format.orValue("") != "ignition"
  because: the image's name suggests Flatcar, which needs Ignition, but the bootstrap data is cloud-config
  remedy: "set format: ignition in the kubeadm configuration"
  source: https://github.com/nutanix-cloud-native/cluster-api-provider-nutanix/issues/580

- name: format
  bootstrap: [Kubeadm*]
  field: format
  image: ubuntu
  when: self.format == "ignition"
  because: the image's name suggests Ubuntu, which runs cloud-init, but the bootstrap data is for Ignition
  remedy: "remove format: ignition, or use an image with Ignition"
  source: https://github.com/kubernetes-sigs/cluster-api/blob/v1.14.2/docs/book/src/tasks/experimental-features/ignition.md

- name: s3Bucket
  bootstrap: [Kubeadm*]
  infrastructure: [AWSMachineTemplate]
  field: format
  when: self.format == "ignition" && infrastructure.?ignition.storageType.orValue("") in ["", "ClusterObjectStore"] && !has(cluster.spec.s3Bucket)
  certain: "true"
  because: the AWS provider stores the data for Ignition in S3, but the AWSCluster has no s3Bucket
  remedy: set s3Bucket in the AWSCluster, or ignition.storageType to UnencryptedUserData in a new machine template
  source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/blob/main/controllers/awsmachine_controller.go

- name: Jinja
  bootstrap: [Kubeadm*]
  # Others, such as the Packet provider, render Go templates themselves.
  infrastructure: [AWS*, Azure*, GCP*, HCloud*, Metal3*, Nutanix*, OpenStack*, Proxmox*, VSphere*]
  mentions: ["{{ .", "{{.", "{{- .", "${#"]
  unlessMentions: [endraw, "#}", "'{{", '"{{" }}']
  when: self.?format.orValue("") != "ignition"
  because: cloud-init renders all files and commands with Jinja, which fails on Go template syntax and on the shell's ${#name}
  remedy: put that text between {% raw %} and {% endraw %}, or encode the file in base64
  source: https://github.com/kubernetes-sigs/cluster-api/blob/v1.14.2/bootstrap/kubeadm/pkg/cloudinit/cloudinit.go

# kubeadm

- name: imageRepository
  bootstrap: [KubeadmControlPlane]
  # In these releases the default became registry.k8s.io. Only there does kubeadm look for CoreDNS in a folder.
  kubernetes: [">= 1.22.17, < 1.23.0", ">= 1.23.15, < 1.24.0", ">= 1.24.9"]
  field: clusterConfiguration.imageRepository
  when: self.clusterConfiguration.imageRepository == "k8s.gcr.io" && self.clusterConfiguration.?dns.imageRepository.orValue("") == ""
  because: with imageRepository k8s.gcr.io, kubeadm of this version pulls k8s.gcr.io/coredns, which does not exist
  remedy: remove imageRepository, or set it to registry.k8s.io
  source: https://github.com/kubernetes/kubernetes/pull/114978

- name: kube-vip
  bootstrap: [KubeadmControlPlane]
  kubernetes: [">= 1.29.0"]
  mentions: [vip_leaderelection]
  unlessMentions: [super-admin]
  when: 'scripts.contains("path: /etc/kubernetes/admin.conf")'
  stops: init
  because: kube-vip elects its leader with admin.conf, which since Kubernetes v1.29 has no permissions until `kubeadm init` has reached the API server; running clusters are not affected
  remedy: mount /etc/kubernetes/super-admin.conf on the machine that runs `kubeadm init`
  source: https://github.com/kube-vip/kube-vip/issues/684

- name: patches.directory
  bootstrap: [Kubeadm*]
  kubernetes: [">= 1.25.0"]
  field: joinConfiguration.patches.directory
  unlessMentions: &unpacks [tar -, tar x, unzip, git clone]
  when: '!scripts.contains(baseName(self.joinConfiguration.patches.directory))'
  because: kubeadm fails if patches.directory does not exist, and nothing in the bootstrap configuration creates that directory
  remedy: add the patch files under `files` in the bootstrap configuration, or remove patches.directory
  source: https://github.com/kubernetes/kubeadm/pull/2706

- name: criSocket
  bootstrap: [Kubeadm*]
  kubernetes: [">= 1.24.0"]
  field: joinConfiguration.nodeRegistration.criSocket
  unlessMentions: [dockershim, cri-dockerd]
  when: self.joinConfiguration.nodeRegistration.criSocket.endsWith("/dockershim.sock")
  because: criSocket names the dockershim, which the kubelet lacks since v1.24
  remedy: set criSocket to the socket of containerd, CRI-O or cri-dockerd
  source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md

- name: nodeRegistration.name
  bootstrap: [Kubeadm*]
  field: ignition
  unlessMentions: [kubeadm.yml]
  when: self.?format.orValue("") == "ignition" && self.?joinConfiguration.nodeRegistration.name.orValue("").contains("{{")
  because: the name of the Node is a Jinja template, which Ignition does not render
  remedy: remove nodeRegistration.name, or write the name into /etc/kubeadm.yml with a command
  source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/pull/4746

- &tooSmall
  name: size
  bootstrap: [KubeadmControlPlane]
  infrastructure: [AWSMachineTemplate]
  when: >-
    infrastructure.instanceType.matches("^t[234][ag]?[.](nano|micro)$|^t2[.]small$|^[acmr][0-9][a-z]*[.]medium$")
    && !has(self.?joinConfiguration.nodeRegistration.ignorePreflightErrors)
  because: kubeadm refuses a control plane machine with fewer than 2 CPUs or 1700 MB of memory
  remedy: use a larger machine
  source: https://github.com/kubernetes-sigs/cluster-api-provider-openstack/issues/1450

# The vSphere provider gives every machine at least 2 CPUs.
- <<: *tooSmall
  infrastructure: [VSphereMachineTemplate, ProxmoxMachineTemplate]
  when: >-
    (infrastructure.?memoryMiB.orValue(0.0) > 0.0 && infrastructure.memoryMiB < 1700.0
      || infrastructure.?numSockets.orValue(0.0) * infrastructure.?numCores.orValue(0.0) == 1.0)
    && !has(self.?joinConfiguration.nodeRegistration.ignorePreflightErrors)

# etcd

- name: etcd imageTag
  bootstrap: [KubeadmControlPlane]
  kubernetes: [">= 1.36.0"]
  field: clusterConfiguration.etcd.local.imageTag
  unlessMentions: [etcd]
  when: self.clusterConfiguration.etcd.local.imageTag.matches("^v?3[.][0-5][.]")
  certain: "true"
  because: since v1.36 kubeadm starts etcd with --feature-gates, which etcd lacks before v3.6
  remedy: remove the imageTag of etcd, or raise it to v3.6 first
  source: https://github.com/kubernetes/kubernetes/pull/135701

- name: etcd extraArgs
  bootstrap: [KubeadmControlPlane]
  kubernetes: [">= 1.34.0"]
  field: clusterConfiguration.etcd.local.extraArgs
  when: >-
    !self.clusterConfiguration.etcd.local.?imageTag.orValue("").matches("^v?3[.][0-5][.]")
    && self.clusterConfiguration.etcd.local.extraArgs.exists(a, (type(a) == string ? a : a.name).matches("^(enable-v2|proxy(-.*)?)$"))
  because: etcd v3.6, the default since Kubernetes v1.34, has no --enable-v2 and no --proxy flags
  remedy: remove --enable-v2 and the --proxy flags from the extraArgs of etcd
  source: https://github.com/kubernetes/minikube/pull/21278

- name: etcd experimental flags
  bootstrap: [KubeadmControlPlane]
  kubernetes: [">= 1.37.0"]
  field: clusterConfiguration.etcd.local.extraArgs
  when: >-
    !self.clusterConfiguration.etcd.local.?imageTag.orValue("").matches("^v?3[.][0-6][.]")
    && self.clusterConfiguration.etcd.local.extraArgs.exists(a, (type(a) == string ? a : a.name).startsWith("experimental-"))
  because: etcd v3.7, the default since Kubernetes v1.37, has no flags that begin with --experimental
  remedy: replace each --experimental flag of etcd with the flag or feature gate that succeeds it
  source: https://github.com/kubernetes/kubernetes/pull/132838

# kube-apiserver

- &fileFlags
  bootstrap: [KubeadmControlPlane]
  component: kube-apiserver
  flags: [admission-control-config-file, audit-policy-file, audit-webhook-config-file, authentication-config, authorization-config,
    authentication-token-webhook-config-file, authorization-webhook-config-file, egress-selector-config-file, encryption-provider-config,
    oidc-ca-file, token-auth-file, tracing-config-file]
  unlessMentions: [kube-apiserver]
  when: >-
    value.matches("^/[\\w./-]+$")
    && !value.matches("^(/etc/kubernetes/pki|/etc/ssl/certs|/etc/pki|/etc/ca-certificates|/usr/(local/)?share/ca-certificates)/")
    && !value.startsWith(self.clusterConfiguration.?certificatesDir.orValue("/etc/kubernetes/pki"))
    && !self.clusterConfiguration.apiServer.?extraVolumes.orValue([]).exists(v, value.startsWith(v.mountPath) || v.mountPath.contains("$"))
  because: kube-apiserver cannot read the file that {flag} names, because no volume mounts that file into the pod
  remedy: add the directory of the file to apiServer.extraVolumes
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.2/cmd/kubeadm/app/phases/controlplane/volumes.go

# An image may hold the file, so this is only for a control plane that exists and writes files itself.
- <<: *fileFlags
  unlessMentions: *unpacks
  when: >-
    value.matches("^/[\\w./-]+$") && !scripts.contains(baseName(value))
    && !self.clusterConfiguration.apiServer.?extraVolumes.orValue([]).exists(v, v.mountPath == value && scripts.contains(baseName(v.hostPath)))
  before: >-
    !(flag in flags["kube-apiserver"]) && has(self.files) || scripts.contains(baseName(flags["kube-apiserver"][flag]))
  because: kube-apiserver exits if the file that {flag} names is missing, and nothing in the bootstrap configuration creates that file
  remedy: add the file under `files` in the bootstrap configuration
  source: https://github.com/kubernetes/kops/issues/7503

- bootstrap: [KubeadmControlPlane]
  component: kube-apiserver
  flags: [anonymous-auth]
  unlessMentions: [kube-apiserver]
  when: value == "false"
  because: with --anonymous-auth=false, the probes of kube-apiserver fail, and so does the discovery of `kubeadm join`
  remedy: remove the flag; an authentication configuration can limit anonymous access to some paths
  source: https://github.com/kubernetes/kubeadm/issues/798

- component: kube-apiserver
  flags: [authentication-config]
  when: value != "" && flags["kube-apiserver"].exists(name, name.startsWith("oidc-"))
  # A variable may turn out empty, and a patch may edit the pod.
  certain: value.startsWith("/") && !scripts.contains("kube-apiserver")
  because: kube-apiserver refuses --authentication-config together with any --oidc flag
  remedy: move the OIDC settings into the file that --authentication-config names
  source: &authentication https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/kubeapiserver/options/authentication.go

- component: kube-apiserver
  flags: [oidc-issuer-url, oidc-client-id]
  unlessMentions: [oidc-, kube-apiserver]
  when: value != "" && !["oidc-issuer-url", "oidc-client-id"].all(name, name in flags["kube-apiserver"])
  certain: "true"
  because: kube-apiserver needs --oidc-issuer-url and --oidc-client-id together
  remedy: set both flags, or neither
  source: *authentication

- component: kube-apiserver
  flags: [authorization-config]
  when: value != "" && flags["kube-apiserver"].exists(name, name.startsWith("authorization-webhook-") || name == "authorization-mode")
  because: kube-apiserver refuses --authorization-config together with --authorization-mode or an --authorization-webhook flag
  remedy: move those settings into the file that --authorization-config names
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/kubeapiserver/options/authorization.go

# The Node and its providerID

- component: kubelet
  flags: [register-node]
  when: value == "false"
  because: if {flag} is false, the kubelet creates no Node, and Cluster API keeps waiting for that Node
  remedy: remove {flag}; to keep pods away, use a taint
  source: https://github.com/kubernetes-sigs/cluster-api/issues/6531

# These providers leave the providerID of a Node to a cloud-controller-manager.
- name: --cloud-provider
  bootstrap: [Kubeadm*]
  infrastructure: [AWS*, Azure*, GCP*, HCloud*, OpenStack*, VSphere*]
  unlessMentions: &providerID [cloud-provider, provider-id, providerID]
  when: flags.kubelet[?"cloud-provider"].orValue("") == "" && !("provider-id" in flags.kubelet)
  before: flags.kubelet[?"cloud-provider"].orValue("") != ""
  because: the kubelet no longer gets --cloud-provider, so its Node gets no providerID, and Cluster API cannot match the Node to its Machine
  remedy: keep --cloud-provider=external for the kubelet
  source: https://github.com/kubernetes-sigs/cluster-api-provider-vsphere/issues/808

- name: --provider-id
  bootstrap: [Kubeadm*]
  infrastructure: [Tinkerbell*, Proxmox*, Microvm*, OCI*]
  unlessMentions: *providerID
  when: '!("cloud-provider" in flags.kubelet) && !("provider-id" in flags.kubelet)'
  before: '"provider-id" in flags.kubelet'
  because: the kubelet no longer gets --provider-id, which Cluster API needs to match the Node to its Machine
  remedy: keep --provider-id for the kubelet
  source: https://github.com/liquidmetal-dev/cluster-api-provider-microvm/issues/132

- name: joinConfiguration
  bootstrap: [KubeadmControlPlane]
  field: initConfiguration.nodeRegistration.kubeletExtraArgs
  unlessMentions: *providerID
  when: >-
    ["cloud-provider", "provider-id"].exists(name, name in flags["first kubelet"])
    && !["cloud-provider", "provider-id"].exists(name, name in flags.kubelet)
  # The two rows above report a flag that is lost.
  before: '!["cloud-provider", "provider-id"].exists(name, name in flags.kubelet)'
  because: only the first machine gets --cloud-provider or --provider-id, so the Nodes of later machines get no providerID
  remedy: set the flag in joinConfiguration too
  source: https://github.com/kubernetes-sigs/cluster-api-provider-vsphere/issues/808

- name: azure.json
  bootstrap: [Kubeadm*]
  infrastructure: [AzureMachineTemplate]
  mentions: [-azure-json]
  when: name != "" && !scripts.contains("name:" + name + "-azure-json")
  before: name != "" && scripts.contains("name:" + name + "-azure-json")
  because: the configuration still reads the azure.json Secret of the old AzureMachineTemplate, which is deleted with that template
  remedy: under `files`, read the Secret NAME-azure-json, where NAME is the name of the new AzureMachineTemplate
  source: https://github.com/kubernetes-sigs/cluster-api-provider-azure/issues/1268

# Settings of the kubelet that do not go together. Where a row needs a setting to be absent,
# the image or the configuration of the cluster may have it.

- component: kubelet
  flags: [maxParallelImagePulls]
  kubernetes: [">= 1.27.0"]
  when: int(value) > 1 && flags.kubelet[?"serialize-image-pulls"].orValue("") == "true"
  certain: &nothingOverrides >-
    !scripts.matches("KUBELET_EXTRA_ARGS|kubeadm-flags|/var/lib/kubelet/config|kubelet[.]conf[.]d|kubelet[.]service[.]d")
    && !("config-dir" in flags.kubelet)
  because: the kubelet refuses maxParallelImagePulls above 1 while serializeImagePulls is true
  remedy: set serializeImagePulls to false
  source: &kubelet https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/kubelet/apis/config/validation/validation.go

- component: kubelet
  flags: [image-gc-low-threshold]
  when: int(value) >= int(flags.kubelet["image-gc-high-threshold"])
  certain: *nothingOverrides
  because: the kubelet needs the low threshold of image garbage collection to be below the high threshold
  remedy: lower {flag}
  source: *kubelet

- bootstrap: [Kubeadm*]
  component: kubelet
  flags: [image-gc-high-threshold]
  when: int(value) <= 80 && !("image-gc-low-threshold" in flags.kubelet)
  because: the kubelet needs {flag} to be above the low threshold, which defaults to 80
  remedy: set --image-gc-low-threshold or imageGCLowThresholdPercent to a value below {flag}
  source: *kubelet

- component: kubelet
  flags: [container-log-max-files]
  kubernetes: [">= 1.24.0"] # with the dockershim, the kubelet did not rotate logs
  when: int(value) <= 1
  certain: *nothingOverrides
  because: the kubelet needs {flag} to be at least 2
  remedy: set {flag} to 2 or more
  source: *kubelet

- component: kubelet
  flags: [shutdownGracePeriodCriticalPods]
  when: duration(value) > duration(flags.kubelet.shutdownGracePeriod)
  certain: *nothingOverrides
  because: the kubelet refuses a shutdownGracePeriodCriticalPods above shutdownGracePeriod
  remedy: raise shutdownGracePeriod, which includes the time of critical pods
  source: *kubelet

- component: kubelet
  flags: [memorySwap]
  kubernetes: [">= 1.30.0"]
  when: value == "swapBehavior=UnlimitedSwap"
  certain: *nothingOverrides
  because: the kubelet refuses the swapBehavior UnlimitedSwap since v1.30
  remedy: use LimitedSwap or NoSwap
  source: *kubelet

- &gated
  component: kubelet
  flags: [imageMaximumGCAge]
  kubernetes: [">= 1.29.0, < 1.30.0"]
  when: duration(value) != duration("0s") && !flags.kubelet[?"feature-gates"].orValue("").matches("ImageMaximumGCAge|AllAlpha")
  because: at this version the kubelet refuses {flag} unless its feature gate is on
  remedy: turn on the kubelet's feature gate ImageMaximumGCAge, or remove the field until v1.30
  source: *kubelet

- <<: *gated
  flags: [crashLoopBackOff]
  kubernetes: [">= 1.32.0, < 1.35.0"]
  when: value != "" && !flags.kubelet[?"feature-gates"].orValue("").matches("KubeletCrashLoopBackOffMax=true|AllAlpha")
  remedy: turn on the kubelet's feature gate KubeletCrashLoopBackOffMax, or remove the field until v1.35

- bootstrap: [Kubeadm*, KThrees*, RKE2*]
  component: kubelet
  flags: [enforce-node-allocatable]
  when: '["kube-reserved", "system-reserved"].exists(name, value.contains(name) && !(name + "-cgroup" in flags.kubelet))'
  because: the kubelet needs a cgroup to be configured for each reservation that {flag} names
  remedy: set --kube-reserved-cgroup or --system-reserved-cgroup, or enforce only pods
  source: *kubelet

- bootstrap: [Kubeadm*, KThrees*, RKE2*]
  component: kubelet
  flags: [eviction-soft]
  when: value.contains("<") && !("eviction-soft-grace-period" in flags.kubelet)
  because: the kubelet needs a grace period for each threshold of {flag}
  remedy: set --eviction-soft-grace-period or evictionSoftGracePeriod
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/kubelet/eviction/helpers.go

- bootstrap: [Kubeadm*, KThrees*, RKE2*]
  component: kubelet
  flags: [cpu-manager-policy]
  unlessMentions: [eserved]
  when: value == "static" && !["kube-reserved", "system-reserved", "reserved-cpus"].exists(name, name in flags.kubelet)
  because: the static policy of the CPU manager needs reserved CPUs
  remedy: set --reserved-cpus, or cpu in --kube-reserved or --system-reserved
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/kubelet/cm/cpumanager/cpu_manager.go

# RKE2

- name: cisProfile
  bootstrap: [RKE2*]
  kubernetes: [">= 1.25.0"]
  field: agentConfig.cisProfile
  when: self.agentConfig.cisProfile in ["cis-1.5", "cis-1.6"]
  certain: "true"
  because: the RKE2 provider refuses the profiles cis-1.5 and cis-1.6 since v1.25
  remedy: set cisProfile to cis
  source: https://github.com/rancher/cluster-api-provider-rke2/blob/main/pkg/util/util.go

- name: cisProfile
  bootstrap: [RKE2*]
  kubernetes: [">= 1.30.0"]
  field: agentConfig.cisProfile
  unlessMentions: ["profile:"]
  when: self.agentConfig.cisProfile == "cis-1.23"
  certain: "true"
  because: RKE2 exits on the profile cis-1.23 since v1.30
  remedy: set cisProfile to cis
  source: https://github.com/rancher/rke2/pull/5781

# Talos

# Not certain: a provider before v0.6.11 accepts this talosVersion, and still writes one document.
- name: configPatches
  bootstrap: [Talos*]
  field: configPatches
  when: self.generateType != "none" && minor(self.talosVersion) >= 12
  because: from talosVersion v1.12 the configuration has several documents, to which Talos applies no JSON patch
  remedy: rewrite configPatches as strategicPatches, or keep the talosVersion with which the cluster was created
  source: https://github.com/siderolabs/cluster-api-bootstrap-provider-talos/blob/e21a01e/README.md

# Not certain either: without a talosVersion, the release of the provider decides.
- name: talosVersion
  bootstrap: [Talos*]
  field: strategicPatches
  when: >-
    self.generateType != "none" && (self.?talosVersion.orValue("") == "" || minor(self.talosVersion) >= 12)
    && self.strategicPatches.exists(patch, patch.matches("image: .*installer[^ ]*:v1[.]([0-9]|1[01])[.]"))
  because: the patches install a Talos before v1.12, which refuses the newer keys that the bootstrap provider writes if talosVersion is later (or, since provider v0.6.11, unset)
  remedy: set talosVersion to the version that is installed
  source: https://github.com/siderolabs/cluster-api-bootstrap-provider-talos/issues/241

- &deniedByTalos
  bootstrap: [Talos*]
  component: kubelet
  flags: [bootstrap-kubeconfig, cert-dir, config, container-runtime-endpoint, kubeconfig]
  because: Talos reserves {flag}, and does not start the component if extraArgs has it
  remedy: remove {flag} from extraArgs
  source: https://github.com/siderolabs/talos/blob/main/internal/app/machined/pkg/controllers/k8s/kubelet_spec.go

- <<: *deniedByTalos
  component: kube-apiserver
  flags: [client-ca-file, encryption-provider-config, etcd-servers, service-account-key-file, service-account-signing-key-file,
    tls-cert-file, tls-private-key-file]
  source: https://github.com/siderolabs/talos/blob/main/internal/app/machined/pkg/controllers/k8s/control_plane_final.go

# Replacing the machines of a control plane

# The provider deletes the floating IP with the machine that has it, unless the spec names the address.
- name: apiServerLoadBalancer
  owner: ["*ControlPlane"]
  infrastructure: [OpenStackMachineTemplate]
  onReplacement: true
  when: >-
    cel.bind(spec, cluster.spec,
      !spec.?apiServer.managedLoadBalancer.or(spec.?apiServerLoadBalancer).optMap(b, b.?enabled.orValue(true)).orValue(false)
      && spec.?apiServer.enableFloatingIP.orValue(true) && !spec.?disableAPIServerFloatingIP.orValue(false)
      && spec.?enableExternalNetwork.orValue(true) && !spec.?disableExternalNetwork.orValue(false)
      && spec.?apiServer.floatingIP.or(spec.?apiServerFloatingIP).orValue("") == "")
  because: the OpenStackCluster has no load balancer, so the API's address is a floating IP, which the provider deletes with the old machine
  remedy: undo the edit, or first make sure that you can allocate the same floating IP again; the provider does not let you add a load balancer to an existing cluster
  source: https://github.com/kubernetes-sigs/cluster-api-provider-openstack/blob/e52de58ab/controllers/openstackmachine_controller.go

- name: talosVersion
  bootstrap: [TalosControlPlane]
  field: talosVersion
  onReplacement: true
  before: self.generateType != "none" && minor(self.talosVersion) < minor(newSelf.talosVersion)
  because: a higher talosVersion generates another configuration, which has cost clusters the key of etcd's encrypted Secrets
  remedy: keep the talosVersion with which the cluster was created, and upgrade Talos through the machine image
  source: https://github.com/siderolabs/cluster-api-bootstrap-provider-talos/issues/170

- name: empty list
  bootstrap: [TalosControlPlane]
  onReplacement: true
  when: '["configPatches", "strategicPatches"].exists(name, name in self && self[name] == [])'
  because: if the API server stores an empty configPatches or strategicPatches, no new Machine matches it, and the provider replaces the machines without end
  remedy: omit the empty list
  source: https://github.com/siderolabs/cluster-api-control-plane-provider-talos/blob/97b33e7/controllers/controlplane.go
