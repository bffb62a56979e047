import { createServer } from 'node:net';
import { Aedes } from 'aedes';
import persistence from 'aedes-persistence-redis';

const { REDIS_HOST, REDIS_PORT = 6379, HOST, PORT = 1883 } = process.env;
const broker = await Aedes.createBroker({
  persistence: persistence({ host: REDIS_HOST, port: Number(REDIS_PORT) }),
});
createServer(broker.handle).listen(PORT, HOST);
