provider: libvirt
sources: [dmacvicar/libvirt]
majors: [0]
read: 0.8.3

resources:
# Version 0.9 describes a domain in other words.
- type: libvirt_domain
  source: 0.8.3 libvirt/resource_libvirt_domain.go
  kind: machine
  unverified: true
  mayReplace: ["*"]
