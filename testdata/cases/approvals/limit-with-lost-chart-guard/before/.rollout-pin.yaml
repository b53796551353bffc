maxMachines: 10
ignorePaths: [charts]
