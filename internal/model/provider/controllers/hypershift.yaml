- name: hypershift
  aliases: [hypershift-operator]
  images: [hypershift-operator, hypershift-rhel*-operator]
  deployment: hypershift/operator
  subscriptions: [multicluster-engine, advanced-cluster-management]
  manages: [NodePool]
  repository: openshift/hypershift
  reviewed: v0.1.89
  patchesMayRoll: true # every release is v0.1.N
  advisories:
  - id: hypershift-haproxy
    summary: the new operator uses another HAProxy image for hosted clusters that share an ingress, and that image is part of the nodes' boot configuration
    from: < 0.1.66
    to: [">= 0.1.66"]
    alsoOnDowngrade: true
    when: &shared haproxy == "operator"
    note: &sharedNote the hosted cluster uses HyperShift's shared ingress, and the NodePool has no `haproxy-image` annotation
    effect: replace
    managementSide: true
    workaround: &pause to keep the NodePools from rolling all at once, pause them before you change the operator, and resume them one at a time afterwards
    source: https://github.com/openshift/hypershift/commit/58a1171ef6

  - id: hypershift-haproxy-build
    summary: each build of the HyperShift operator chooses the HAProxy image for hosted clusters that share an ingress, so a new build may change the nodes' boot configuration
    when: haproxy == "operator" && !("IMAGE_SHARED_INGRESS_HAPROXY" in settings)
    note: the hosted cluster uses HyperShift's shared ingress, the NodePool has no `haproxy-image` annotation, and the operator has no variable `IMAGE_SHARED_INGRESS_HAPROXY`
    effect: unknown
    managementSide: true
    workaround: *pause
    source: &resolve https://github.com/openshift/hypershift/blob/3ee9615567/hypershift-operator/controllers/nodepool/nodepool_controller.go

  - id: hypershift-haproxy-variable
    summary: this environment variable sets the HAProxy image for hosted clusters that share an ingress, and that image is part of the nodes' boot configuration
    setting: IMAGE_SHARED_INGRESS_HAPROXY
    when: *shared
    note: *sharedNote
    effect: unknown
    managementSide: true
    workaround: *pause
    source: *resolve

  - id: hypershift-registry-overrides
    summary: the operator's registry overrides also change the name of the HAProxy image in the nodes' boot configuration
    setting: --registry-overrides
    when: >-
      haproxy == "release"
      && self.?metadata.annotations[?"hypershift.openshift.io/canonical-data-plane-images"] != optional.of("true")
    note: the NodePool gets its HAProxy image from its OpenShift release, and has no `canonical-data-plane-images` annotation
    effect: unknown
    managementSide: true
    workaround: *pause
    source: https://github.com/openshift/hypershift/commit/b12120c8de

  - id: hypershift-no-proxy
    summary: "from v0.1.76 on, the operator also matches `noProxy` entries by domain suffix and CIDR, which changes whether the nodes are configured to reach the API server through the proxy"
    from: < 0.1.76
    to: [">= 0.1.76"]
    alsoOnDowngrade: true
    when: proxyRoute == "changes"
    note: "the old and the new operator disagree on whether the HostedCluster's `noProxy` covers the API server"
    effect: replace
    managementSide: true
    workaround: *pause
    source: https://github.com/openshift/hypershift/commit/613a429115

  - id: hypershift-ibm-health-check
    summary: the new operator changes HAProxy's health check on IBM Cloud, and that health check is part of the nodes' boot configuration
    from: < 0.1.63
    to: [">= 0.1.63"]
    alsoOnDowngrade: true
    when: self.spec.?platform.type == optional.of("IBMCloud") && haproxy != "none"
    note: the NodePool's platform is `IBMCloud`
    effect: unknown
    managementSide: true
    workaround: *pause
    source: https://github.com/openshift/hypershift/commit/5c5e49f97b

  - id: hypershift-leftover-baseline
    summary: the new operator reads a hash that an earlier build has left on the NodePool, and replaces the nodes if that hash is outdated, as it is after an edit under an operator before v0.1.87
    when: leftoverBaseline
    note: the NodePool has the annotation `nodePoolCurrentRolloutConfig`, and the input does not show that the running operator keeps it up to date
    effect: unknown
    managementSide: true
    workaround: *pause
    source: https://github.com/openshift/hypershift/pull/9818

  - id: hypershift-feature-set
    summary: the operator's feature set turns feature gates on or off, and some of those gates, such as OSStreams, change the nodes' boot configuration
    setting: HYPERSHIFT_FEATURESET
    effect: unknown
    workaround: *pause
    source: *resolve

  - id: hypershift-tls-profile
    summary: from v0.1.82 on, the cluster's TLS profile is part of the hash of the nodes' boot configuration, even if it is not set
    from: < 0.1.82
    to: [">= 0.1.82"]
    alsoOnDowngrade: true
    when: '!newer("4.23.0", release)'
    note: the NodePool runs OpenShift 4.23 or later
    effect: replace
    managementSide: true
    workaround: *pause
    source: https://github.com/openshift/hypershift/commit/3e8168992c

  - id: hypershift-os-stream
    summary: the new operator chooses the boot image by the OpenShift release and no longer by what the nodes run, so the machine template may move from RHEL 9 to RHEL 10
    from: < 0.1.83
    to: [">= 0.1.83"]
    when: >-
      !newer("5.0.0", release) && !has(self.spec.?osImageStream.name)
      && self.?status.osImageStream.name != optional.of("rhel-10")
      && self.spec.?platform.type != optional.of("Agent")
      && self.spec.?management.upgradeType != optional.of("InPlace")
    note: a NodePool with the upgrade type `Replace` runs OpenShift 5.0 or later, names no `osImageStream`, and is not known to run RHEL 10
    effect: unknown
    workaround: *pause
    source: https://github.com/openshift/hypershift/commit/8af09e3602

  - id: hypershift-openstack-template
    summary: from v0.1.88 on, the operator writes OpenStack's machine template in v1beta2, which changes the hash in the template's name
    from: < 0.1.88
    to: [">= 0.1.88"]
    alsoOnDowngrade: true
    when: >-
      self.spec.?platform.type == optional.of("OpenStack")
      && self.spec.?management.upgradeType != optional.of("InPlace")
    note: the NodePool's platform is `OpenStack`, and its upgrade type is `Replace`
    effect: replace
    workaround: *pause
    source: https://github.com/openshift/hypershift/pull/10018

  - id: hypershift-downgrade
    summary: an operator before v0.1.87 generates another configuration of HAProxy, and rolls it out at once
    from: ">= 0.1.87"
    to: ["< 0.1.87"]
    when: payloadOrigin == "runningOperator"
    note: the NodePool was created or has rolled under v0.1.87 or later, which shows in its condition `ConfigUpdatePending` being False
    effect: replace
    workaround: *pause
    source: &migration https://github.com/openshift/hypershift/commit/e86270f784

  - id: hypershift-downgrade-postponed
    summary: an operator before v0.1.87 postpones nothing, so it replaces the nodes unless it generates exactly the boot configuration that they have
    from: ">= 0.1.87"
    to: ["< 0.1.87"]
    when: payloadOrigin == "earlierOperator"
    note: the NodePool's condition `ConfigUpdatePending` is True
    effect: unknown
    workaround: *pause
    source: *migration
