# Controllers whose history has not been read. Any other provider is recognized by its
# label, and manages the kinds that begin with its name.
- {name: bootstrap-k3s, aliases: [k3s], manages: [KThrees*]}
- {name: control-plane-k3s, aliases: [k3s], manages: [KThreesControlPlane]}
- {name: control-plane-kamaji, aliases: [kamaji], manages: [Kamaji*]}
- {name: infrastructure-cloudstack, aliases: [cloudstack], manages: [CloudStack*], noMachinePools: true}
- {name: infrastructure-digitalocean, aliases: [digitalocean], manages: [DOCluster*, DOMachine*], noMachinePools: true}
- {name: infrastructure-docker, aliases: [docker], images: [capd-manager], manages: [Docker*, Dev*]}
- {name: infrastructure-gcp, aliases: [gcp], images: [cluster-api-gcp-controller], manages: [GCP*]}
- {name: infrastructure-hetzner, aliases: [hetzner], images: [caph], manages: [Hetzner*, HCloud*], noMachinePools: true}
- {name: infrastructure-ibmcloud, aliases: [ibmcloud], manages: [IBM*], noMachinePools: true}
- {name: infrastructure-kubevirt, aliases: [kubevirt], manages: [Kubevirt*], noMachinePools: true}
- {name: infrastructure-linode, aliases: [linode], labels: [infrastructure-linode-linode], manages: [Linode*], noMachinePools: true}
- {name: infrastructure-metal3, aliases: [metal3], manages: [Metal3*], noMachinePools: true}
- {name: infrastructure-nutanix, aliases: [nutanix], manages: [Nutanix*], noMachinePools: true}
- {name: infrastructure-oci, aliases: [oci], manages: [OCI*]}
- {name: infrastructure-openstack, aliases: [openstack], images: [capi-openstack-controller], manages: [OpenStack*], noMachinePools: true}
- {name: infrastructure-proxmox, aliases: [proxmox], manages: [Proxmox*], noMachinePools: true}
- {name: infrastructure-tinkerbell, aliases: [tinkerbell], labels: [infrastructure-tinkerbell-tinkerbell], manages: [Tinkerbell*], noMachinePools: true}
- {name: infrastructure-vsphere, aliases: [vsphere], images: [cluster-api-vsphere-controller], manages: [VSphere*], noMachinePools: true}
