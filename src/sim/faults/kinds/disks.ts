import type { DiskTrouble } from '../../storage/disk-array.ts';
import { defineFault, ONE } from '../fault-definition.ts';
import { needed, optional } from '../fault-keys.ts';
import { keepDown, NOTHING, onEach, takeDown, type HitNode } from '../node-endings.ts';

const TARGET = needed('target', 'target', 'the nodes whose disks are affected');

export const DISKS = {
  'disk-loss': defineFault({
    says: 'the machine goes down and restarts with an empty disk',
    on: 'disk',
    keys: { target: TARGET },
    atOnce: true,
    takesDown: true,
    seenInLane: true,
    begin: ({ target }, site) =>
      onEach(target, site, (hit) =>
        takeDown(hit, () => {
          site.world.disks.loseDisk(hit.node);
        }),
      ),
    words: ({ target }) => `wipe the disk of ${target}`,
    describePast: ({ target }) => `wiped the disk of ${target}`,
    holdsTargets: true,
  }),
  'disk-restore': defineFault({
    says: 'the machine goes down and its disk is restored from a backup',
    on: 'disk',
    keys: {
      target: TARGET,
      to: needed('earlier time', 'copiedAtUs', 'the time at which the backup is taken, such as 2s'),
    },
    atOnce: true,
    takesDown: true,
    seenInLane: true,
    before: ({ copiedAtUs }) => ({
      atUs: copiedAtUs,
      label: 'every disk is copied',
      act: ({ disks }) => {
        disks.copyDisks(copiedAtUs);
      },
    }),
    begin: ({ target, copiedAtUs }, site) =>
      onEach(target, site, (hit) => {
        // The server stays up if the backup does not exist yet or is identical to the disk.
        if (!site.world.disks.restoreDisk(hit.node, copiedAtUs)) return NOTHING;
        hit.effect.count += 1;
        return keepDown(hit);
      }),
    words: ({ target, to }) => `restore the disk of ${target} to its state at ${to}`,
    describePast: ({ target, to }) => `restored the disk of ${target} to its state at ${to}`,
  }),
  'slow-disk': defineFault({
    says: 'fsync takes longer',
    on: 'disk',
    keys: { target: TARGET, factor: needed('factor', 'factor', 'the slowdown factor') },
    begin: ({ target, factor }, site) =>
      onEach(target, site, (hit) => trouble(hit, { slowdown: factor })),
    words: ({ target, factor }) => `slow down the disk of ${target} ${factor}x`,
    describePast: ({ target, factor }) => `slowed down the disk of ${target} ${factor}x`,
    effectUnit: () => ['fsync', 'delayed'],
    nemesisEntries: {
      'slow-disk': {
        says: 'the disk of one server is 5 to 50 times slower',
        draw: (stream) => ({ target: ONE, factor: stream.between(5, 50) }),
      },
    },
  }),
  'stalled-disk': defineFault({
    says: 'no fsync completes until the fault ends',
    on: 'disk',
    keys: { target: TARGET },
    begin: ({ target }, site) => onEach(target, site, (hit) => trouble(hit, { stalled: true })),
    words: ({ target }) => `stall the disk of ${target}`,
    describePast: ({ target }) => `stalled the disk of ${target}`,
    effectUnit: () => ['fsync', 'blocked'],
    nemesisEntries: {
      'stalled-disk': {
        says: 'no fsync completes on one server',
        draw: () => ({ target: ONE }),
      },
    },
  }),
  'failed-sync': defineFault({
    says: 'fsync fails; a process that exits as a result restarts when the fault ends',
    on: 'disk',
    keys: {
      target: TARGET,
      share: optional('chance', 'failPpm', 'the fraction of fsync calls that fail', 1_000_000),
    },
    takesDown: true,
    begin: ({ target, failPpm }, site) =>
      onEach(target, site, (hit) => {
        const end = trouble(hit, { failSyncPpm: failPpm });
        return () => {
          end();
          if (hit.host.status === 'down' && !hit.holds.down.isHeld(hit.node))
            site.world.simulation.start(hit.node);
        };
      }),
    words: ({ target }) => `fail fsync calls on ${target}`,
    describePast: ({ target }) => `injected disk errors on ${target}`,
    effectUnit: () => ['fsync', 'failed'],
  }),
};

function trouble({ world, node, effect }: HitNode, what: Partial<DiskTrouble>): () => void {
  const added = { slowdown: 1, failSyncPpm: 0, stalled: false, ...what, effect };
  world.disks.addTrouble(node, added);
  return () => {
    world.disks.removeTrouble(node, added);
  };
}
