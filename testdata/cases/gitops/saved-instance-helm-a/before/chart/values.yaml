version: v1.33.1
replicas: 3
motd: hello
