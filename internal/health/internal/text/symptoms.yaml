# Kinds of error, with what they mean and what to do. symptoms.go documents the keys.
# No fix may advise deleting a Machine, which only cause.DecideDeletion can allow.
# The first match wins. Errors wrap each other, so what names the failing part goes before transport errors.

- phrases: [failed calling webhook, conversion webhook for]
  means: a webhook cannot be called
  fix: repair the pods, Service and certificate of the webhook that the message names, or remove its configuration if its controller was uninstalled for good
- phrases: [field is immutable, spec is immutable, value is immutable, cannot be modified]
  means: an edit changes an immutable field
  fix: revert the field that the message names; to change a template, create one with a new name and refer to that
- phrases: [denied the request, violates podsecurity]
  means: an admission rule refuses the request
  fix: correct what the message names, or exempt the object from that webhook or policy if its owner agrees

# etcd and the control plane
- phrases: [does not have a corresponding machine, etcd members does not match the list of machines]
  means: the members of etcd and the Machines differ
  # The numbered steps for a failed Machine may follow, and only they may remove its member.
  fix: compare the members of the workload cluster's etcd with the Machines, and keep the members of all Machines for now; back up etcd, then remove a member whose host is gone and that has no Machine (etcdctl member remove), and its Node
- phrases: [have an etcd member for node, missing etcd member]
  means: a machine is not a member of etcd
  fix: check etcd's flags and its log on that machine
- phrases: [database space exceeded]
  codes: [NOSPACE]
  means: the database of etcd is full
  fix: compact and defragment etcd, or raise its quota-backend-bytes; then run etcdctl alarm disarm
- phrases: [remote connection probe failed, last successful probe at, connection to the workload cluster is down]
  codes: [ConnectionDown]
  # Only these steps need the workload cluster. Deleting a cluster ends the connection, which then explains no other wait.
  steps: [UpdateMachines, InitializeControlPlane, CreateMachine, BootstrapData, JoinNode, MachineConditions, Remediate,
    Drain, DetachVolumes, DeleteNode, PoolConditions, CountMachines]
  means: Cluster API cannot reach the workload cluster
  fix: "try the kubeconfig in Secret {cluster}-kubeconfig: if the API server's certificates have expired (status.certificatesExpiryDate of the control plane's Machines), renew those on the hosts; if the kubeconfig is refused, renew it if it has expired{quorum}; else repair the API server or its endpoint; the error is in the logs{core logs}"

# Addresses and hosts
- phrases: [no ip addresses available in range set]
  means: the Node has no address left for a pod
  fix: release the addresses that the network plugin holds for pods that are gone, or give Nodes a larger pod CIDR
- phrases: [no free address, no address available, exhausted ip pool, no more ip addresses, not enough free addresses]
  codes: [PoolExhausted, InsufficientFreeAddressesInSubnet, SubnetIsFull, IpAddressGenerationFailure, IP_SPACE_EXHAUSTED]
  onlyCreation: true
  means: the address pool is full
  fix: add addresses to the IP pool or subnet, or release those of machines that are gone; a rollout needs a spare one for each surge machine
- phrases: [no available host, no hosts found, no hardware available, no available machine]
  codes: [NoAvailableHost, BYOHostsUnavailable]
  steps: &provider [ClusterInfrastructure, InitializeControlPlane, CreateMachine, CreateInstance, DeleteInstance, RemoveFinalizers, PoolConditions, CountMachines, JoinNode]
  onlyCreation: true
  means: no free host matches
  fix: add a host, release one whose disks may be erased, or correct the host selector; without a spare host, a rollout needs maxSurge 0
- phrases: [registration error, power management error, failed to get power state]
  steps: *provider
  means: the host's BMC cannot be used
  fix: check the host's BMC address and credentials, and that the provider reaches it

# The provider's API
# "rate limit" alone would match client-go's "client rate limiter", which reports any timeout.
- phrases: ["rate limit ", rate limited, rate_limit_exceeded, rate exceeded, too many requests]
  codes: [RateLimitExceeded, RequestLimitExceeded, TooManyRequests, Throttling]
  steps: *provider
  means: a rate limit is reached
  fix: find what else uses the same credentials, or raise the limit; if the error outlasts the limit, restart the controller
- phrases: [quota exceeded, exceeded quota, "quota '", exceeding approved, exceeds quota, insufficient quota]
  codes: [QuotaExceeded, LimitExceeded, QUOTA_EXCEEDED, OverQuota]
  onlyCreation: true
  means: a quota is used up
  fix: raise the quota or free up capacity; a rollout needs room for its surge machines
- phrases: [no valid host was found, resource_unavailable, out of host capacity, insufficient resources, insufficient capacity, not have enough resources, not have sufficient capacity, not enough free memory]
  codes: [InsufficientInstanceCapacity, ZonalAllocationFailed, OverconstrainedAllocationRequest, SkuNotAvailable, ZONE_RESOURCE_POOL_EXHAUSTED]
  steps: *provider
  onlyCreation: true
  means: the provider has no capacity for it
  fix: choose another instance type or zone, or add capacity there
- phrases: [available memory left]
  onlyCreation: true
  means: the memory of the Proxmox node is reserved by other guests
  fix: free or add memory there, or allow overcommitment with spec.schedulerHints.memoryAdjustment of the ProxmoxCluster
- phrases: [insufficient cpu, insufficient memory, too many pods]
  means: no Node has room for a pod
  fix: add a Node or free up one, or lower what the pod requests
- phrases: [no space left on device, insufficient disk space, has disk pressure, diskpressure is true]
  means: a disk is full
  fix: free up or enlarge the disk or datastore; if new machines fill theirs too, enlarge it in the template
- phrases: [authentication failed, incorrect user name or password, invalid credentials, requires authentication, authentication required, 401 unauthorized, invalid_grant]
  codes: [AuthFailure, InvalidClientTokenId, ExpiredToken, NoCredentialProviders, AADSTS, CredentialsInvalid]
  means: the credentials are refused
  fix: renew or correct the credentials or identity that this request uses
- phrases: [not authorized to perform, permission to perform this operation was denied, "is forbidden: user"]
  codes: [UnauthorizedOperation, AccessDenied, AuthorizationFailed]
  means: a permission is missing
  fix: grant the refused action to the identity that the controller uses
- phrases: [does not match the architecture, exec format error]
  onlyCreation: true
  means: the image is for another CPU architecture
  fix: choose an image and an instance type of the same architecture
- phrases: [unable to find template, failed to find ami, found no amis, no image with the name, no images were found, no image found, image not found, manifest unknown]
  codes: [InvalidAMIID, ImageNotFound]
  onlyCreation: true
  means: the image is not found
  fix: publish the image under the name and in the place that the spec gives, or name one that exists

# Transport
- phrases: [certificate has expired or is not yet valid]
  means: a certificate has expired, or a clock is wrong
  fix: "compare the times in the message: renew the certificate, or correct the clock (NTP)"
- phrases: [certificate signed by unknown authority, thumbprint does not match]
  means: a server's certificate is not trusted
  fix: give the client the current CA certificate or thumbprint of the server that the message names, or of a proxy in between
- phrases: [certificate is valid for, contain any ip sans]
  means: a certificate lacks the name of its server
  fix: add that name or address to the certificate's SANs, or use one that it has
- phrases: [no such host, server misbehaving, failure in name resolution]
  means: a host name does not resolve
  fix: correct the name in the message, its DNS record or the client's DNS servers; a disconnected network needs a mirror or proxy
- phrases: [i/o timeout, "connect: connection refused", no route to host, network is unreachable, tls handshake timeout]
  means: a server does not answer
  fix: check that the address in the message is right and up, then the routes, firewalls and proxy settings on the way
- phrases: [failed to pull image, back-off pulling image]
  codes: [ErrImagePull, ImagePullBackOff]
  means: an image cannot be pulled
  fix: check that the registry or its mirror has that image and tag, and that the Node reaches it with valid credentials

# Waits that name what is missing
- phrases: [failed to resolve file source, secret not found]
  namesMissingObject: true
  means: a Secret that it needs is missing
  fix: create the Secret and key that the message names, or correct the reference
- phrases: [template does not exist, template do not exist]
  means: a template that it names is missing
  fix: restore the template, or correct the reference; old MachineSets need theirs until the rollout ends
- codes: [WaitingForIPAllocation]
  onlyCreation: true
  means: the VM reports no IP address
  fix: check that the VM is on the right network, that DHCP there answers and has free leases, and that the VM boots and runs VMware Tools
- phrases: [for an address]
  onlyCreation: true
  means: its claim for an IP address is not served
  fix: check that the IP pool exists and has a free address, and that its IPAM provider runs
- codes: [NodeNotFound, NodeDeleted]
  steps: [JoinNode]
  means: its Node was deleted
  fix: restart the kubelet so that it registers again; on a control plane, then restore the Node's label and taint node-role.kubernetes.io/control-plane
- phrases: [kubelet stopped posting node status, condition ready is unknown]
  steps: [JoinNode]
  means: its kubelet has stopped reporting
  fix: check that the host is up and reaches the API server, and that the kubelet runs with a valid certificate
- phrases: [container runtime is down, pleg is not healthy]
  means: its container runtime does not work
  fix: read the logs of containerd or CRI-O on the host, and check its configuration
- phrases: ['" not found']
  steps: ["", ApplyClass, OperatorPass, ClusterInfrastructure, CreateMachine, BootstrapData, CreateInstance, DeleteInstance] # "" is a pod
  namesMissingObject: true
  means: something that it refers to is missing
  fix: create or restore what the message names, or correct the reference
