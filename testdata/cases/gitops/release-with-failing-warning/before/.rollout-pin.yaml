ignorePaths: [copies/**]
failOn: warning
