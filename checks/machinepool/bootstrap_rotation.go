package machinepool

const tokenHarm = "its token is renewed about every 7.5 minutes, so the instances are replaced endlessly, without a drain"
