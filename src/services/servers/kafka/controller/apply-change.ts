import type { BrokerSettings } from '../broker-context.ts';
import { OK, type Outcome } from '../errors.ts';
import { resolveTopicConfig } from '../topic-config.ts';
import {
  alterPartition,
  changeBroker,
  electLeaders,
  electPreferredLeaders,
  moveLeaders,
} from './elections.ts';
import type { Change, Metadata } from './metadata.ts';
import { configureTopic, createPartitions, createTopic, deleteTopic } from './topic-changes.ts';

/** Returns the metadata after the change at `index` in the log, and after the elections it causes. */
export function applyChange(
  metadata: Metadata,
  change: Change,
  index: number,
  settings: BrokerSettings,
): { readonly metadata: Metadata; readonly outcome: Outcome } {
  const result = dispatch(metadata, change, index);
  if ('errorCode' in result) return { metadata, outcome: result };
  const elected = electLeaders(
    result,
    ({ overrides }) => resolveTopicConfig(overrides, settings).allowsUncleanElection,
  );
  return { metadata: elected, outcome: OK };
}

function dispatch(metadata: Metadata, change: Change, index: number): Metadata | Outcome {
  switch (change.type) {
    case 'RegisterBroker':
    case 'UnfenceBroker':
    case 'FenceBroker':
    case 'StopBroker':
      return changeBroker(metadata, change, index);
    case 'AlterPartition':
      return alterPartition(metadata, change);
    case 'MoveLeaders':
      return moveLeaders(metadata, change.partitions);
    case 'ElectPreferredLeaders':
      return electPreferredLeaders(metadata);
    case 'CreateTopic':
      return createTopic(metadata, change);
    case 'CreatePartitions':
      return createPartitions(metadata, change);
    case 'ConfigureTopic':
      return configureTopic(metadata, change);
    case 'DeleteTopic':
      return deleteTopic(metadata, change.name);
  }
}
