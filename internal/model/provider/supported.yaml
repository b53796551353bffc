# The minors of Kubernetes v1 that the releases of a product support. supported.go documents the keys.

Cluster API:
  source: https://cluster-api.sigs.k8s.io/reference/versions
  releases:
  - {from: v1.0.0, oldest: 18, newest: 23}
  - {from: v1.1.0, oldest: 18, newest: 24}
  - {from: v1.2.0, oldest: 18, newest: 26}
  - {from: v1.3.0, oldest: 18, newest: 26}
  - {from: v1.4.0, oldest: 21, newest: 26}
  - {from: v1.4.2, oldest: 21, newest: 27}
  - {from: v1.5.0, oldest: 22, newest: 27}
  - {from: v1.5.1, oldest: 22, newest: 28}
  - {from: v1.6.0, oldest: 23, newest: 28}
  - {from: v1.6.1, oldest: 23, newest: 29}
  - {from: v1.7.0, oldest: 24, newest: 29}
  - {from: v1.7.1, oldest: 24, newest: 30}
  - {from: v1.8.0, oldest: 25, newest: 30}
  - {from: v1.8.1, oldest: 25, newest: 31}
  - {from: v1.9.0, oldest: 26, newest: 31}
  - {from: v1.9.1, oldest: 26, newest: 32}
  - {from: v1.10.0, oldest: 27, newest: 32}
  - {from: v1.10.1, oldest: 27, newest: 33}
  - {from: v1.11.0, oldest: 28, newest: 33}
  - {from: v1.11.1, oldest: 28, newest: 34}
  - {from: v1.12.0, oldest: 29, newest: 34}
  - {from: v1.12.1, oldest: 29, newest: 35}
  - {from: v1.12.8, oldest: 29, newest: 36}
  - {from: v1.13.0, oldest: 30, newest: 35}
  - {from: v1.13.1, oldest: 30, newest: 36}
  - {from: v1.13.6, oldest: 30, newest: 37}
  - {from: v1.14.0, oldest: 31, newest: 36}
  - {from: v1.14.1, oldest: 31, newest: 37}
  - {from: v1.14.6, oldest: 31, newest: 38}
  - {from: v1.15.0, oldest: 32, newest: 37}
  - {from: v1.15.1, oldest: 32, newest: 38}

Talos:
  source: https://github.com/siderolabs/talos/tree/ad8823176/pkg/machinery/compatibility
  releases:
  - {from: v1.2.0, oldest: 23, newest: 25}
  - {from: v1.3.0, oldest: 24, newest: 26}
  - {from: v1.4.0, oldest: 25, newest: 27}
  - {from: v1.5.0, oldest: 26, newest: 28}
  - {from: v1.6.0, oldest: 24, newest: 29}
  - {from: v1.7.0, oldest: 25, newest: 30}
  - {from: v1.8.0, oldest: 26, newest: 31}
  - {from: v1.9.0, oldest: 27, newest: 32}
  - {from: v1.10.0, oldest: 28, newest: 33}
  - {from: v1.11.0, oldest: 29, newest: 34}
  - {from: v1.12.0, oldest: 30, newest: 35}
  - {from: v1.13.0, oldest: 31, newest: 36}
  - {from: v1.14.0, oldest: 32, newest: 37}
  - {from: v1.15.0, oldest: 33, newest: 38}
