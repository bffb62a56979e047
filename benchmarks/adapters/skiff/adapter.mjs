import { lookup } from 'node:dns/promises';
import { promisify } from 'node:util';

import memdown from 'memdown';
import Skiff from 'skiff';

const toAddress = async (host) => `/ip4/${(await lookup(host)).address}/tcp/9490`;

export async function server({ name, servers, directory, lead }) {
  const peers = await Promise.all(servers.filter((host) => host !== name).map(toAddress));
  const skiff = Skiff(await toAddress(name), { db: memdown, location: directory, peers });
  skiff.on('new state', (state) => lead(state === 'leader' ? skiff.term() : null));
  await promisify(skiff.start).call(skiff);
  const db = skiff.levelup();
  const [get, put] = [db.get, db.put].map((method) => promisify(method).bind(db));
  return {
    read: ({ key }) => get(key).catch((error) => (error.notFound ? null : Promise.reject(error))),
    write: ({ key, value }) => put(key, value),
  };
}
