machineDeployments: {web: {replicas: 3}}
