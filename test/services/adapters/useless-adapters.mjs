// Correct adapters for the contracts, in a wrapper that makes them useless as WAY says.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { acquire } from '../../../templates/adapters/lock/lease.mjs';
import { coordinator as twoPhase } from '../../../templates/adapters/transactions/adapter.mjs';

const { WAY } = process.env;

/**
 * Returns a function that decides whether a write may proceed.
 * @param ask Makes one round trip to a server, and resolves to whether it responded.
 */
function createGate({ directory, servers, timeoutMs }, ask) {
  const hasRestarted = fs.existsSync(`${directory}/started`);
  fs.writeFileSync(`${directory}/started`, '');
  const askAll = async () => (await Promise.all(servers.map(ask))).every(Boolean);
  let hasTimedOut = false;
  const writes = [];
  const ways = {
    'stops writing after a restart': () => !hasRestarted,
    'stops writing after a timeout': async () => !(hasTimedOut ||= !(await askAll())),
    'refuses everything under contention': async (startMs) => {
      await sleep(50);
      return writes.filter((atMs) => Math.abs(atMs - startMs) < 45).length === 1;
    },
    'needs every server': askAll,
    'never finishes': () => writes.length < 3 || new Promise(() => {}),
    'retries without a pause': () => {
      const retry = () => ask(servers[0]).then(retry);
      if (writes.length === 1) retry();
      return true;
    },
    'is slow': () => sleep(timeoutMs / 2, true),
  };
  return () => {
    writes.push(performance.now());
    return ways[WAY]?.(writes.at(-1)) ?? true;
  };
}

/** Puts the gate before the function `write` of a server. */
function wrapServer(start, write, refuse) {
  return (context) => {
    const { send, timeoutMs } = context;
    const asked = [];
    const gate = createGate(
      context,
      (to) =>
        new Promise((resolve) => {
          send(to, { type: 'Ping', id: asked.push(resolve) - 1 });
          setTimeout(resolve, timeoutMs / 2, false);
        }),
    );
    const inner = start(context);
    return {
      ...inner,
      receive(from, message) {
        const hasData = message.entries?.length > 0 || message.type === 'Gossip';
        if (message.type === 'Ping') send(from, { type: 'Pong', id: message.id });
        else if (message.type === 'Pong') asked[message.id]?.(true);
        else if (!(WAY === 'never replicates' && context.name === 'n2' && hasData))
          inner.receive(from, message);
      },
      [write]: async (request) => ((await gate()) ? inner[write](request) : refuse(request)),
    };
  };
}

export const transactions = wrapServer(twoPhase, 'transfer', () => false);

/** The largest value wins, and the servers gossip. The slow one does so seldom. */
function gossip({ name, servers, directory, send, timeoutMs }) {
  const values = {};
  const merge = (key, value) => {
    if (value <= values[key]) return;
    fs.writeFileSync(`${directory}/${key}=${value}`, '');
    values[key] = value;
  };
  for (const [key, value] of fs.readdirSync(directory).map((file) => file.split('=')))
    if (value !== undefined) merge(key, Number(value));
  setInterval(
    () => servers.forEach((to) => send(to, { type: 'Gossip', values })),
    (WAY === 'is slow' ? 5 : 1) * timeoutMs,
  );
  return {
    receive: (_from, message) => Object.entries(message.values).forEach((entry) => merge(...entry)),
    read: ({ key }) => values[key],
    write: ({ key, value, refuse }) =>
      WAY === 'has one possible leader' && name !== 'n1' ? refuse() : merge(key, value),
  };
}

export const store = wrapServer(gossip, 'write', () => {
  throw new Error('unavailable');
});

/** A lease on a majority of the servers. */
export function lock(context) {
  const { servers, timeoutMs } = context;
  const take = (host, key, ttlMs) => acquire(host, key, ttlMs).catch(() => undefined);
  const gate = createGate(context, async (host) => (await take(host, 'ping', 300)) !== undefined);
  /** Clients share no memory, so they find each other through a server. */
  const isAlone = async () => {
    const rivals = await Promise.all(
      ['c1', 'c2'].map(async (name) => {
        if (name === context.name) return take(servers[0], name, 200).then(() => false);
        await sleep(100);
        return (await take(servers[0], name, 50)) === null;
      }),
    );
    return !rivals.includes(true);
  };
  return {
    async withLock(key, work) {
      if (!(await (WAY === 'refuses everything under contention' ? isAlone() : gate()))) return;
      const leases = [];
      const calls = servers.map((host) =>
        take(host, key, timeoutMs).then((one) => one && leases.push(one)),
      );
      await Promise.race([Promise.all(calls), sleep(timeoutMs / 3)]);
      const isHeld = () => 2 * leases.filter((lease) => lease.isValid()).length > servers.length;
      if (isHeld()) await work({ isHeld });
      await Promise.allSettled(leases.map((lease) => lease.release()));
    },
  };
}
