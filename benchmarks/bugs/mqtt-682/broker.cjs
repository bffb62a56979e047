const { createServer } = require('node:net');
const broker = require('aedes')();

createServer(broker.handle).listen(1883);

require('../../common/shutdown.cjs')(() => new Promise((resolve) => broker.close(resolve)));
