failOn: [
