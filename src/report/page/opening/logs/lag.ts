import type { RunModel } from '../../model/run-model.ts';
import type { Moment } from './moment.ts';
import { getApplied, ReplicaReplay, type Replica } from './replicas.ts';

/** Returns how many applied writes a server is behind the most advanced one. */
function measureLag(replicas: readonly Replica[], replica: Replica): number {
  return replica.isDown ? 0 : Math.max(...replicas.map(getApplied)) - getApplied(replica);
}

export function describeLag(replicas: readonly Replica[], replica: Replica): string {
  const lag = measureLag(replicas, replica);
  return lag === 0 ? '' : `${lag} behind`;
}

/** Returns the moment at which a replica lags the most, or nothing if none ever does. */
export function findLargestLag(model: RunModel): Moment[] {
  const replay = new ReplicaReplay(model);
  let largest = 0;
  let found: Moment[] = [];
  replay.advanceTo(model.count, ({ row }) => {
    const { replicas } = replay;
    for (const replica of replicas) {
      const lag = measureLag(replicas, replica);
      if (lag <= largest) continue;
      largest = lag;
      found = [
        {
          kind: 'lag',
          row,
          caption: `Largest lag: ${model.names[replica.node]!} is ${lag} behind`,
        },
      ];
    }
  });
  return found;
}
