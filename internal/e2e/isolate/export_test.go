package isolate

const HomeVariable = homeVariable

var RunsTests = runsTests
