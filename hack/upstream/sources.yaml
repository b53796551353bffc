# The code that the rules describe, apart from the sources in internal/model/provider/data.
sources:
- repository: openshift/hypershift
  revision: 3ee9615567
  files:
  - api/hypershift/v1beta1
  - cmd/install
  - hypershift-operator/controllers/nodepool
  - ignition-server/controllers
  - support/globalconfig
  - support/supportedversion

# The repository of each controller that has a `reviewed` release in internal/model/provider/controllers.
controllers:
  bootstrap-k0smotron: k0sproject/k0smotron
  bootstrap-kubeadm: kubernetes-sigs/cluster-api
  bootstrap-rke2: rancher/cluster-api-provider-rke2
  cluster-api: kubernetes-sigs/cluster-api
  control-plane-k0smotron: k0sproject/k0smotron
  control-plane-kubeadm: kubernetes-sigs/cluster-api
  control-plane-rke2: rancher/cluster-api-provider-rke2
  control-plane-talos: siderolabs/cluster-api-control-plane-provider-talos
  hypershift: openshift/hypershift
  infrastructure-aws: kubernetes-sigs/cluster-api-provider-aws
  infrastructure-azure: kubernetes-sigs/cluster-api-provider-azure
  infrastructure-k0smotron: k0sproject/k0smotron
