apiVersion: v2
name: ch
version: 1.0.0
dependencies: [{name: x, version: 1.0.0, repository: "https://c.example.com"}]
