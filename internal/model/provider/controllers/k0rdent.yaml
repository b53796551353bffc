# The versions are the appVersion of the charts in templates/provider, at the tags of k0rdent/kcm. Only
# controllers with advisories are listed.
- name: k0rdent
  aliases: [kcm]
  manages: [MachineDeployment, MachinePool, ClusterClass, "*ControlPlane"]
  repository: k0rdent/kcm
  reviewed: v1.13.4
  patchesMayRoll: true
  bundles:
  - controller: cluster-api
    versions: {v1.0: v1.10.1, v1.1: v1.10.3, v1.2: v1.10.4, v1.3: v1.10.4, v1.4: v1.10.5, v1.5: v1.11.2, v1.6: v1.11.3,
      v1.7: v1.12.2, v1.8: v1.12.3, v1.9: v1.12.5, v1.10: v1.13.2, v1.11: v1.13.4, v1.12: v1.14.2,
      v1.13.0: v1.14.3, v1.13.1: v1.14.4, v1.13.2: v1.14.4, v1.13: v1.15.0}
  - controller: infrastructure-aws
    component: cluster-api-provider-aws
    versions: {v1.0: v2.8.2, v1.1: v2.8.3, v1.2: v2.8.4, v1.3: v2.8.4, v1.4: v2.9.1, v1.5: v2.9.1, v1.6: v2.10.0,
      v1.7: v2.10.0, v1.8: v2.10.0, v1.9: v2.11.0, v1.10: v2.11.1, v1.11: v2.12.1, v1.12: v2.13.0, v1.13: v2.13.0}
  - controller: infrastructure-azure
    component: cluster-api-provider-azure
    versions: {v1.0: v1.19.4, v1.1: v1.19.4, v1.2: v1.20.1, v1.3: v1.20.2, v1.4: v1.21.0, v1.5: v1.21.0, v1.6: v1.21.1,
      v1.7: v1.21.1, v1.8: v1.22.0, v1.9: v1.23.0, v1.10: v1.24.1, v1.11: v1.26.0, v1.12: v1.26.0, v1.13: v1.26.0}
  - controller: control-plane-k0smotron
    component: cluster-api-provider-k0sproject-k0smotron
    versions: {v1.0: v1.5.2, v1.1: v1.5.4, v1.2: v1.6.0, v1.3: v1.6.2, v1.4: v1.6.2, v1.5: v1.9.0, v1.6: v1.10.1,
      v1.7: v1.10.1, v1.8: v1.10.1, v1.9: v1.10.6, v1.10: v1.10.6, v1.11: v2.0.4, v1.12: v2.1.1,
      v1.13.0: v2.3.1, v1.13.1: v2.3.3, v1.13.2: v2.3.3, v1.13.3: v2.3.4, v1.13: v2.3.5}
