const { createCluster } = require('redis');

/** Resolves to a connected client for which `prepare` has succeeded. */
module.exports = async function connect(prepare = () => {}) {
  const cluster = createCluster({
    rootNodes: [1, 2, 3].map((n) => ({ url: `redis://redis${n}:6379` })),
  });
  cluster.on('error', require('./log-error.cjs'));
  try {
    await prepare(await cluster.connect());
    return cluster;
  } catch {
    cluster.destroy();
    await new Promise((resolve) => setTimeout(resolve, 1000));
    return connect(prepare);
  }
};
