name: Kamaji
sources:
- repository: clastix/cluster-api-control-plane-provider-kamaji
  revision: b26279a
  files: [config/crd]
- {repository: clastix/kamaji, revision: ddbabd8, files: [internal/builders/controlplane/deployment.go]}
kinds:
- kind: KamajiControlPlane
  group: controlplane
  role: hostedControlPlane
  versions: [v1alpha1, v1alpha2]
  note: >-
    You can lower the Kubernetes minor version or skip one in this object, but Kamaji then refuses that version on the
    TenantControlPlane, so expect the upgrade to stall.
  harmless: ["*"]
  immutable: &immutable
    whileSet: [dataStoreUsername, network.loadBalancerConfig.loadBalancerClass]
    pointers: {v1alpha1: [dataStoreUsername], v1alpha2: [dataStoreUsername]}
  refused: &refused
  - field: network.loadBalancerConfig.loadBalancerClass
    when: has(self.network.loadBalancerConfig.loadBalancerClass) != has(oldSelf.network.loadBalancerConfig.loadBalancerClass)
    message: cannot be added or removed

- {kind: KamajiControlPlaneTemplate, group: controlplane, role: template, immutable: *immutable, refused: *refused}

arguments:
- kinds: [KamajiControlPlane]
  components:
  - name: kube-apiserver
    from:
    - {field: apiServer.extraArgs, ignores: [enable-admission-plugins]}
    - {field: admissionControllers, flag: enable-admission-plugins}
  - {name: kube-controller-manager, from: [{field: controllerManager.extraArgs}]}
  - {name: kube-scheduler, from: [{field: scheduler.extraArgs}]}
