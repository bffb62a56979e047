import { setTimeout as sleep } from 'node:timers/promises';
import { describe, test } from 'vitest';

import { RETRY_AFTER_STALL } from '../mode.ts';
import * as curator from './curator.ts';
import { expectAmongSeeds, recordOutcome } from './situations.ts';
import { Ensemble, type Client, type Party } from './zookeeper-ensemble.ts';
import { probeSimulated, runSimulated, simulateLock } from './zookeeper-simulated.ts';
import {
  AFTER_MS,
  createEnv,
  describeOutcome,
  dropTime,
  MAX_SEEDS,
  PROBES,
  SITUATIONS,
  type Member,
  type Situation,
} from './zookeeper.ts';

const OPTIONS = { ...RETRY_AFTER_STALL, timeout: 600_000 };
/** The number of ensembles that run at once. They mostly sleep. */
const WAVE = 5;

async function withEnsemble<T>(use: (ensemble: Ensemble) => Promise<T>): Promise<T> {
  const ensemble = new Ensemble();
  try {
    await ensemble.start();
    return await use(ensemble);
  } finally {
    await ensemble.stop();
  }
}

const locateIn = (ensemble: Ensemble) => (member: Member) =>
  `127.0.0.1:${ensemble.members.get(member)!.clientPort}`;

async function startHolder(
  ensemble: Ensemble,
  client: Client,
  { holderAt, sessionMs }: Situation,
): Promise<Party> {
  const relays = new Map();
  for (const [member, { clientPort }] of ensemble.members)
    relays.set(member, await ensemble.openLink(clientPort));
  const locate = (member: Member): string => `127.0.0.1:${relays.get(member).port}`;
  const process = await ensemble.startClient(
    client,
    createEnv('holder', locate, holderAt, sessionMs),
  );
  return { process, links: [...relays.values()].map(({ link }) => link) };
}

const runReal = (client: Client, situation: Situation): Promise<string> =>
  withEnsemble(async (ensemble) => {
    const { fault, targets, forMs } = situation;
    const holder = await startHolder(ensemble, client, situation);
    // The clients of `protocol: zookeeper` share one session timeout.
    const sessionMs = client === 'curator' ? situation.sessionMs : undefined;
    await ensemble.startClient(
      client,
      createEnv('waiter', locateIn(ensemble), undefined, sessionMs),
    );
    await sleep(3_000);
    const parties = targets.map((target) =>
      target === 'holder' ? holder : ensemble.members.get(target)!,
    );
    const faultMs = Date.now();
    for (const { process, links } of parties)
      if (fault === 'isolate') for (const link of links) link.cut();
      else process.kill(fault === 'pause' ? 'SIGSTOP' : 'SIGKILL');
    await sleep(forMs);
    for (const { process, links } of parties)
      if (fault === 'isolate') for (const link of links) link.heal();
      else if (fault === 'pause') process.kill('SIGCONT');
    await sleep(AFTER_MS);
    const { lines } = ensemble;
    if (client === 'node') return describeOutcome(lines, faultMs, Date.now());
    const findMs = (text: string): number => {
      const line = lines.find((one) => dropTime(one) === text);
      return line === undefined ? Infinity : Number.parseInt(line) - faultMs;
    };
    return curator.describeLock(findMs('SUSPENDED'), findMs('acquired'));
  });

const NAMES = Object.keys(SITUATIONS);

describe.each([
  ['node', 'zookeeper', runSimulated, MAX_SEEDS],
  ['curator', curator.SYSTEM, simulateLock, curator.MAX_SEEDS],
] as const)('with a %s client', (client, system, simulate, maxSeeds) => {
  const started = new Map<string, Promise<string>>();

  // A simulation blocks the links, so it waits until the whole wave has ended.
  test.for(NAMES)('%s', OPTIONS, async (name, { task }) => {
    const isRetry = task.result!.retryCount! > 0;
    if (isRetry || !started.has(name)) {
      const at = NAMES.indexOf(name);
      const wave = NAMES.slice(at, at + (isRetry ? 1 : WAVE));
      for (const one of wave) started.set(one, runReal(client, SITUATIONS[one]!));
      await Promise.allSettled(started.values());
    }
    const outcome = await started.get(name)!;
    recordOutcome(system, name, outcome);
    await expectAmongSeeds([outcome], (seed) => simulate(SITUATIONS[name]!, seed), maxSeeds);
  });
});

test.for(Object.entries(PROBES))('%s', OPTIONS, async ([name, role]) => {
  const outcome = await withEnsemble(async (ensemble) => {
    await ensemble.startClient('node', createEnv(role, locateIn(ensemble)));
    return dropTime(ensemble.lines[0]!);
  });
  recordOutcome('zookeeper', name, outcome);
  await expectAmongSeeds([outcome], (seed) => probeSimulated(role, seed), MAX_SEEDS);
});
