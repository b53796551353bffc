ignorePaths: [copies/**]
maxMachines: 2
