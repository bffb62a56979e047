// Records histories from real etcd servers into test/histories: `node tools/histories/etcd.mjs`.
// Set ETCD to the binary if it is not on the PATH (Debian: apt-get install etcd-server).
import { setTimeout as pause } from 'node:timers/promises';

import {
  dataFolder,
  HOST,
  Recording,
  recordRegister,
  startServer,
  withServers,
} from './real-servers.mjs';

const BINARY = process.env['ETCD'] ?? 'etcd';
const MEMBERS = [0, 1, 2];
const clientUrl = (member) => `http://${HOST}:${19080 + 2 * member}`;
const peerUrl = (member) => `http://${HOST}:${19081 + 2 * member}`;

const encoded = (value) => Buffer.from(String(value)).toString('base64');
const KEY = encoded('x');

async function sendRequest(member, path, body, timeoutMs = 1_000) {
  const response = await fetch(`${clientUrl(member)}/v3/${path}`, {
    method: 'POST',
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(timeoutMs),
  });
  const reply = await response.json();
  if (!response.ok) throw new Error(reply.error);
  return reply;
}

async function cluster() {
  const members = MEMBERS.map((member) =>
    startServer(BINARY, [
      '--name',
      `m${member}`,
      '--data-dir',
      dataFolder(),
      '--listen-client-urls',
      clientUrl(member),
      '--advertise-client-urls',
      clientUrl(member),
      '--listen-peer-urls',
      peerUrl(member),
      '--initial-advertise-peer-urls',
      peerUrl(member),
      '--initial-cluster',
      MEMBERS.map((other) => `m${other}=${peerUrl(other)}`).join(),
    ]),
  );
  for (const member of MEMBERS)
    while ((await sendRequest(member, 'kv/range', { key: KEY }).catch(() => null)) === null)
      await pause(50);
  return members;
}

/** Creates a client that fails over to the next member after an error. */
const clientOf = (number) => {
  let member = number % MEMBERS.length;
  const request = async (path, body) => {
    try {
      return await sendRequest(member, path, body);
    } catch (error) {
      member = (member + 1) % MEMBERS.length;
      throw error;
    }
  };
  return {
    async read() {
      const { kvs } = await request('kv/range', { key: KEY });
      return kvs === undefined ? null : Number(Buffer.from(kvs[0].value, 'base64').toString());
    },
    write: (value) => request('kv/put', { key: KEY, value: encoded(value) }),
    async cas(from, to) {
      const compare = [{ key: KEY, target: 'VALUE', result: 'EQUAL', value: encoded(from) }];
      const success = [{ requestPut: { key: KEY, value: encoded(to) } }];
      return (await request('kv/txn', { compare, success })).succeeded === true;
    },
  };
};

/**
 * Reproduces etcd-io/etcd#11456: etcd 3.4 grants its lock to a waiter whose lease has expired, and
 * then also to the next client.
 */
async function recordLock() {
  const recording = new Recording();
  const act = async (process, f, work) => {
    recording.note({ process, type: 'invoke', f, value: null });
    const result = await work();
    recording.note({ process, type: 'ok', f, value: null });
    return result;
  };
  const acquire = async (process, seconds) => {
    const { ID: lease } = await sendRequest(1, 'lease/grant', { TTL: seconds });
    const name = encoded('lock');
    return act(process, 'acquire', () => sendRequest(1, 'lock/lock', { name, lease }, 60_000));
  };
  const { key } = await acquire(0, 60);
  const second = acquire(1, 2);
  await pause(6_000);
  await act(0, 'release', () => sendRequest(1, 'lock/unlock', { key }));
  await second;
  await acquire(2, 60);
  recording.save('etcd-lock-given-twice');
}

await withServers(async () => {
  const members = await cluster();
  await recordLock();
  await recordRegister('etcd-ok', clientOf, async () => {
    // Kill one member while the clients are still running.
    setTimeout(() => members[0].kill('SIGKILL'), 20);
  });
});
