import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';

import { attempt, listen, print } from '../support/helpers.mjs';

const describe = (socket) => [socket.localAddress, socket.remoteAddress, socket.remoteFamily];

async function connectTo(server, options) {
  const accepting = once(server, 'connection');
  const client = connect({ port: server.address().port, ...options });
  await once(client, 'connect');
  const [accepted] = await accepting;
  const seen = [describe(client), describe(accepted), accepted.remotePort === client.localPort];
  if (options.localPort) seen.push(client.localPort === options.localPort);
  accepted.destroy();
  client.resetAndDestroy();
  return seen;
}

for (const options of [{}, { host: '0.0.0.0' }, { host: '127.0.0.1' }, { host: '::' }]) {
  const server = createServer();
  await listen(server, options);
  print(options, server.address().address, server.address().family);
  for (const host of ['127.0.0.1', '0.0.0.0', '::ffff:127.0.0.1'])
    print(host, await attempt(() => connectTo(server, { host })));
  server.close();
}

const [server, spare] = [createServer(), createServer()];
const [port, localPort] = [await listen(server), await listen(spare)];
const host = '127.0.0.1';
print('local port in use', await attempt(() => connectTo(server, { host, localPort })));
await once(spare.close(), 'close');
print('local port', await attempt(() => connectTo(server, { host, localPort })));
print('local address', await connectTo(server, { host, localAddress: '127.0.0.2' }));
print('same port', await attempt(() => listen(createServer(), { port })));
server.close();

const shared = [createServer(), createServer(), createServer()];
const sharedPort = await listen(shared[0], { host, reusePort: true });
for (const [index, reusePort] of [true, false].entries()) {
  const options = { host, port: sharedPort, reusePort };
  print('reusePort', await attempt(async () => (await listen(shared[index + 1], options)) > 0));
}
for (const one of shared) one.close();

const [only6, only4] = [createServer(), createServer()];
const port6 = await listen(only6, { host: '::', ipv6Only: true });
print('ipv6Only', await attempt(() => connectTo(only6, { host })));
print((await listen(only4, { host: '0.0.0.0', port: port6 })) === port6);
only6.close();
only4.close();

print(networkInterfaces().lo[0].cidr);
const order = [];
const probe = connect('missing.sock').on('error', ({ code, syscall }) => order.push(code, syscall));
await new Promise((resolve) => probe.on('close', resolve));
print(order);
