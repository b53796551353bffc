# Controllers whose history has not been read. Any other provider is recognized by its
# label, and manages the kinds that begin with its name.
- {name: bootstrap-talos, aliases: [talos], manages: [Talos*]}
- {name: bootstrap-k3s, aliases: [k3s], manages: [KThrees*]}
- {name: control-plane-k3s, aliases: [k3s], manages: [KThreesControlPlane]}
- {name: infrastructure-docker, aliases: [docker], images: [capd-manager], manages: [Docker*, Dev*]}
- {name: infrastructure-gcp, aliases: [gcp], images: [cluster-api-gcp-controller], manages: [GCP*]}
- {name: infrastructure-hetzner, aliases: [hetzner], images: [caph], manages: [Hetzner*, HCloud*]}
- {name: infrastructure-kubevirt, aliases: [kubevirt], manages: [Kubevirt*]}
- {name: infrastructure-linode, aliases: [linode], labels: [infrastructure-linode-linode], manages: [Linode*]}
- {name: infrastructure-metal3, aliases: [metal3], manages: [Metal3*]}
- {name: infrastructure-nutanix, aliases: [nutanix], manages: [Nutanix*]}
- {name: infrastructure-oci, aliases: [oci], manages: [OCI*]}
- {name: infrastructure-openstack, aliases: [openstack], images: [capi-openstack-controller], manages: [OpenStack*]}
- {name: infrastructure-proxmox, aliases: [proxmox], manages: [Proxmox*]}
- {name: infrastructure-tinkerbell, aliases: [tinkerbell], labels: [infrastructure-tinkerbell-tinkerbell], manages: [Tinkerbell*]}
- {name: infrastructure-vsphere, aliases: [vsphere], images: [cluster-api-vsphere-controller], manages: [VSphere*]}
