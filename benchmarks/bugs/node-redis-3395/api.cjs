const connected = require('../../common/redis-cluster.cjs')();

require('../../common/serve.cjs')({
  async 'POST /members'(name) {
    const cluster = await connected;
    return cluster.multi().sAdd('{lobby}:members', name).incr('{lobby}:version').exec();
  },
});
