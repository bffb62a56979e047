// Preloaded into each thread of a command, so that the times it reports are CPU time of the process.
performance.now = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};
