resources: ["https://git.example.com/a/b"]
