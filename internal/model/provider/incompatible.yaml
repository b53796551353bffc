# Versions of Kubernetes that do not go together with a release of a controller, or with an image.
# incompatible.go documents the keys.

- rule: rollout/kubernetes-too-old
  kubernetes: [< 1.31.0]
  bootstrap: [Kubeadm*]
  controller: bootstrap-kubeadm
  releases: [">= 1.15.0"]
  because: bootstraps only Kubernetes v1.31 and later
  remedy: upgrade the pool to Kubernetes v1.31 or later first
  source: https://github.com/kubernetes-sigs/cluster-api/pull/14083

- rule: rollout/controller-too-old
  kubernetes: [">= 1.33.12, < 1.34.0", ">= 1.34.8, < 1.35.0", ">= 1.35.5, < 1.36.0", ">= 1.36.1"]
  bootstrap: [KubeadmControlPlane]
  controller: control-plane-kubeadm
  releases: [< 1.11.11, ">= 1.12.0, < 1.12.8", ">= 1.13.0, < 1.13.2"]
  fixed: [v1.11.11, v1.12.8, v1.13.2]
  stops: upgrade
  because: does not create the ClusterRoleBinding kubeadm:apiserver-kubelet-client, without which the new API server cannot reach a kubelet
  source: https://github.com/kubernetes-sigs/cluster-api/pull/13664

- rule: rollout/controller-too-old
  kubernetes: [">= 1.36.0"]
  bootstrap: [KubeadmControlPlane]
  controller: control-plane-kubeadm
  releases: [">= 1.8.0, < 1.12.2"]
  fixed: [v1.12.2]
  stops: init
  because: sets the feature gate ControlPlaneKubeletLocalMode, which kubeadm refuses since v1.36
  source: https://github.com/kubernetes-sigs/cluster-api/pull/13177

- rule: rollout/controller-too-old
  kubernetes: [">= 1.18.0, < 1.19.0"]
  bootstrap: [KubeadmControlPlane]
  controller: control-plane-kubeadm
  releases: [< 0.3.5]
  fixed: [v0.3.5]
  stops: upgrade
  because: does not let bootstrap tokens read Nodes, which `kubeadm join` needs since v1.18
  source: https://github.com/kubernetes-sigs/cluster-api/pull/2968

- rule: rollout/no-image-for-version
  kubernetes: &withoutAL2 [">= 1.33.0"]
  infrastructure: [AWSManagedMachinePool]
  when: '!has(self.awsLaunchTemplate) && self.?amiType.orValue("AL2_x86_64").startsWith("AL2_")'
  note: "`amiType` is `AL2_*` or absent, without a launch template"
  field: amiType
  because: selects Amazon Linux 2, for which EKS has no image since v1.33
  remedy: move to a new pool with an AL2023 or Bottlerocket amiType, because the field is immutable and defaults to AL2_x86_64
  source: https://awslabs.github.io/amazon-eks-ami/usage/al2/

- &lookup
  rule: rollout/no-image-for-version
  kubernetes: *withoutAL2
  infrastructure: [AWSManagedMachinePool]
  when: >-
    has(self.awsLaunchTemplate) && !has(self.?awsLaunchTemplate.ami.id)
    && self.?awsLaunchTemplate.ami.eksLookupType.orValue("AmazonLinux") in ["AmazonLinux", "AmazonLinuxGPU"]
    && !self.awsLaunchTemplate.exists(key, key.startsWith("imageLookup") && self.awsLaunchTemplate[key] != "")
    && !cluster.spec.exists(key, key.startsWith("imageLookup") && cluster.spec[key] != "")
  note: no `ami.id`, no `imageLookup` field here or in the control plane, and no `eksLookupType` of AL2023
  field: awsLaunchTemplate.ami.eksLookupType
  because: looks up Amazon Linux 2, for which EKS has no image since v1.33
  remedy: set awsLaunchTemplate.ami.eksLookupType to AmazonLinux2023 and bootstrap with a NodeadmConfig, or set awsLaunchTemplate.ami.id
  source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/blob/v2.11.1/pkg/cloud/services/ec2/ami.go

- <<: *lookup
  infrastructure: [AWSMachinePool]
  bootstrap: &ofEKS [EKSConfig*, NodeadmConfig*]

- <<: *lookup
  infrastructure: [AWSMachineTemplate]
  bootstrap: *ofEKS
  when: >-
    !has(self.?ami.id) && self.?ami.eksLookupType.orValue("AmazonLinux") in ["AmazonLinux", "AmazonLinuxGPU"]
    && !self.exists(key, key.startsWith("imageLookup") && self[key] != "")
    && !cluster.spec.exists(key, key.startsWith("imageLookup") && cluster.spec[key] != "")
  field: ami.eksLookupType
  remedy: set ami.eksLookupType to AmazonLinux2023 in a new AWSMachineTemplate and bootstrap with a NodeadmConfigTemplate, or set ami.id there
