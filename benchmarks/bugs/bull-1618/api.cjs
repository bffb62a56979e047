const queue = require('./queue.cjs');

require('../../common/serve.cjs')({
  'POST /jobs': async (job) =>
    (await queue.add(Math.random() < 0.5 ? 'welcome' : 'receipt', job)).id,
});
