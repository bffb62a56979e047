import { fact } from '../../../util/index.ts';
import type { DiskFault } from '../../storage/disk-array.ts';
import {
  defineFault,
  pickLeaderOrRandomServer,
  RANDOM_SERVER,
  SERVERS,
} from '../fault-definition.ts';
import { omittableKey, requiredKey, optionalKey } from '../fault-keys.ts';
import { keepDown, NO_OP, applyToTargets, takeDown, type TargetNode } from '../node-faults.ts';

const TARGET = requiredKey('target', 'target', 'the nodes whose disks are affected');

export const DISKS = {
  'disk-loss': defineFault({
    description: 'the machine goes down and restarts with an empty disk',
    on: 'disk',
    keys: { target: TARGET },
    atOnce: true,
    takesDown: true,
    seenInLane: true,
    traits: ['loses-unsynced-data', 'loses-synced-data', 'empties-disk'],
    begin: ({ target }, context) =>
      applyToTargets(target, context, (hit) =>
        takeDown(hit, () => {
          context.world.disks.loseDisk(hit.node);
        }),
      ),
    format: ({ target }) => fact`wipe the disk of ${target}`,
    describePast: ({ target }) => `wiped the disk of ${target}`,
    holdsTargets: true,
    nemesisEntries: {
      'disk-loss': {
        description: 'one server restarts with an empty disk',
        draw: (stream) => ({ target: pickLeaderOrRandomServer(stream) }),
      },
    },
  }),
  'disk-damage': defineFault({
    description:
      'the machine loses power, and one record that a protocol or a simulated server had synced becomes unreadable',
    on: 'disk',
    keys: {
      target: TARGET,
      file: omittableKey('text', 'file', 'the file to damage; default: a random one'),
      nth: omittableKey(
        'count',
        'nth',
        'the synced record to damage, counted from the end of the file; default: a random one that cannot be mistaken for a torn write',
      ),
    },
    atOnce: true,
    takesDown: true,
    seenInLane: true,
    traits: ['loses-unsynced-data', 'loses-synced-data'],
    begin: ({ target, file, nth }, context) =>
      applyToTargets(target, context, (hit) => damageRecord(hit, file, nth)),
    format: ({ target }) => fact`damage a synced record on ${target}`,
    describePast: ({ target }, _action, { targets, details }) =>
      `damaged ${(targets.length === 1 ? details : undefined) ?? 'a synced record'} on ${target}`,
    nemesisEntries: {
      'disk-damage': {
        description: 'one server restarts with a synced record that is unreadable',
        draw: () => ({ target: RANDOM_SERVER }),
      },
    },
  }),
  'disk-restore': defineFault({
    description:
      'the machine goes down and its disk is restored from a backup, unless the disk has not changed since',
    on: 'disk',
    keys: {
      target: TARGET,
      to: requiredKey(
        'earlier time',
        'copiedAtUs',
        'the time at which the backup is taken, such as 2s',
      ),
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
    traits: ['loses-unsynced-data', 'loses-synced-data'],
    begin: ({ target, copiedAtUs }, context) =>
      applyToTargets(target, context, (hit) => {
        // The server stays up if the backup does not exist yet or is identical to the disk.
        if (!context.world.disks.restoreDisk(hit.node, copiedAtUs)) return NO_OP;
        hit.effect.count += 1;
        return keepDown(hit);
      }),
    format: ({ target, to }) => fact`restore the disk of ${target} to its state at ${to}`,
    describePast: ({ target, to }) => `restored the disk of ${target} to its state at ${to}`,
  }),
  'slow-disk': defineFault({
    description: 'fsync takes longer',
    on: 'disk',
    keys: { target: TARGET, factor: requiredKey('factor', 'factor', 'the slowdown factor') },
    traits: ['delays-fsync'],
    begin: ({ target, factor }, context) =>
      applyToTargets(target, context, (hit) => addDiskFault(hit, { slowdown: factor })),
    format: ({ target, factor }) => fact`slow down the disk of ${target} ${factor}x`,
    describePast: ({ target, factor }) => `slowed down the disk of ${target} ${factor}x`,
    effectUnit: () => ['fsync', 'delayed'],
    nemesisEntries: {
      'slow-disk': {
        description: 'the disk of one server is 5 to 50 times slower',
        draw: (stream) => ({ target: RANDOM_SERVER, factor: stream.between(5, 50) }),
      },
    },
  }),
  'stalled-disk': defineFault({
    description: 'no fsync completes until the fault ends',
    on: 'disk',
    keys: { target: TARGET },
    traits: ['delays-fsync', 'blocks-fsync'],
    begin: ({ target }, context) =>
      applyToTargets(target, context, (hit) => addDiskFault(hit, { stalled: true })),
    format: ({ target }) => fact`stall the disk of ${target}`,
    describePast: ({ target }) => `stalled the disk of ${target}`,
    effectUnit: () => ['fsync', 'blocked'],
    nemesisEntries: {
      'stalled-disk': {
        description: 'no fsync completes on one server',
        draw: () => ({ target: RANDOM_SERVER }),
      },
    },
  }),
  'failed-sync': defineFault({
    description: 'fsync fails; a process that exits as a result restarts when the fault ends',
    on: 'disk',
    keys: {
      target: TARGET,
      share: optionalKey('chance', 'failPpm', 'the fraction of fsync calls that fail', 1_000_000),
    },
    takesDown: true,
    traits: ['fails-fsync', 'loses-unsynced-data'],
    begin: ({ target, failPpm }, context) =>
      applyToTargets(target, context, (hit) => {
        const fault = { hasEnded: false };
        const restart = (): void => {
          if (fault.hasEnded && hit.host.status === 'down' && !hit.holds.down.isHeld(hit.node))
            context.world.simulation.start(hit.node);
        };
        // An fsync that is in flight reports its error after the fault has ended.
        const end = addDiskFault(hit, { failSyncPpm: failPpm, onFailureHandled: restart });
        return () => {
          end();
          fault.hasEnded = true;
          restart();
        };
      }),
    format: ({ target }) => fact`fail fsync calls on ${target}`,
    describePast: ({ target }) => `injected disk errors on ${target}`,
    effectUnit: () => ['fsync', 'failed'],
    nemesisEntries: {
      'failed-sync': {
        description: 'some or all fsync calls fail, on one server or on all',
        draw: (stream) => ({
          target: stream.pick([RANDOM_SERVER, SERVERS]),
          failPpm: stream.pick([200_000, 1_000_000]),
        }),
      },
    },
  }),
  'full-disk': defineFault({
    description:
      'a service gets ENOSPC when it makes a file longer or creates a directory; it can still overwrite, truncate, rename and delete',
    on: 'disk',
    keys: { target: requiredKey('target', 'target', 'the services whose disks are full') },
    traits: [],
    begin: ({ target }, context) =>
      applyToTargets(target, context, (hit) => addDiskFault(hit, { isFull: true })),
    format: ({ target }) => fact`fill the disk of ${target}`,
    describePast: ({ target }) => `filled the disk of ${target}`,
    effectUnit: () => ['write', 'failed'],
  }),
};

/** The node stays up if it has no such record. */
function damageRecord(hit: TargetNode, onlyFile?: string, nthLast?: number): () => void {
  const { world, node, stream, effect } = hit;
  const disk = world.disks.diskOf(node);
  const files = (onlyFile === undefined ? disk.listDurable() : [onlyFile]).filter((file) =>
    nthLast === undefined
      ? disk.countProvenSynced(file) > 0
      : disk.readDurable(file).length >= nthLast,
  );
  if (files.length === 0) return NO_OP;
  const file = stream.pick(files);
  const index =
    nthLast === undefined
      ? stream.below(disk.countProvenSynced(file))
      : disk.readDurable(file).length - nthLast;
  disk.damage(file, index);
  effect.count += 1;
  effect.details = `record ${index + 1} of ${file}`;
  world.disks.powerLoss(node);
  return keepDown(hit);
}

function addDiskFault(
  { world, node, effect }: TargetNode,
  settings: Partial<DiskFault>,
): () => void {
  const added = { slowdown: 1, failSyncPpm: 0, stalled: false, ...settings, effect };
  world.disks.addTrouble(node, added);
  return () => {
    world.disks.removeTrouble(node, added);
  };
}
