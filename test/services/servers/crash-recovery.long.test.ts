import { it } from 'vitest';

import {
  PartitionLog,
  type Batch,
} from '../../../src/services/servers/kafka/replication/partition-log.ts';
import { Scheduler } from '../../../src/services/servers/kafka/scheduler.ts';
import { Journal as MongoJournal } from '../../../src/services/servers/mongodb/journal.ts';
import type { OplogEntry } from '../../../src/services/servers/mongodb/oplog.ts';
import { Journal as RabbitJournal } from '../../../src/services/servers/rabbitmq/journal.ts';
import {
  checkNumbers,
  createEnv,
  expectDurable,
  withoutRewrite,
  type Counter,
} from '../../support/counter-subject.ts';

const rabbitSubject: Counter = {
  model: { acknowledged: 0 },
  start(disk, model) {
    const journal = new RabbitJournal(createEnv(disk), () => []);
    let count = checkNumbers(
      journal.load().map((entry) => entry[2]!),
      model,
    );
    const write = (): void => {
      const number = (count += 1);
      journal.write(['gone', 'queue', number]);
      journal.whenSafe(() => (model.acknowledged = number));
      journal.flush();
    };
    return { steps: { write }, onSynced: journal.onSynced.bind(journal) };
  },
};

/** A replica also removes entries. These are negative, and may be recovered until they are replaced. */
function checkReplica(numbers: readonly number[], model: Counter['model']): number {
  return checkNumbers(numbers.at(-1) === -numbers.length ? numbers.slice(0, -1) : numbers, model);
}

const kafkaSubject: Counter = {
  model: { acknowledged: 0 },
  start(disk, model) {
    const scheduler = new Scheduler(createEnv(disk));
    const log = new PartitionLog(disk, 'log');
    let count = checkReplica(
      log.batches.map(({ entry }) => entry as number),
      model,
    );
    const append = (entry: number): void => {
      log.truncate(count);
      log.append([
        { firstOffset: count, count: 1, leaderEpoch: 0, producerId: -1, entry } as Batch,
      ]);
    };
    const write = (): void => {
      append(count + 1);
      const number = (count += 1);
      scheduler.whenSynced(() => (model.acknowledged = number));
    };
    const diverge = (): void => {
      append(-(count + 1));
    };
    return { steps: { write, diverge }, onSynced: scheduler.onSynced.bind(scheduler) };
  },
};

const mongoSubject: Counter = {
  model: { acknowledged: 0 },
  start(disk, model) {
    const journal = new MongoJournal(createEnv(disk));
    const terms = journal.load().map(({ term }) => term);
    let count = checkReplica(terms, model);
    let { length } = terms;
    const append = (term: number): void => {
      if (length > count) journal.truncate(count);
      length = count + 1;
      journal.write({ index: length, term } as OplogEntry);
      journal.flush();
    };
    return {
      steps: {
        write() {
          append(count + 1);
          count += 1;
        },
        diverge() {
          append(-(count + 1));
        },
      },
      onSynced(_token, error) {
        journal.onSynced(error);
        model.acknowledged = Math.max(model.acknowledged, Math.min(count, journal.durableIndex));
      },
    };
  },
};

it.each([
  ["RabbitMQ's journal", [3, 2, 1], rabbitSubject, [withoutRewrite(rabbitSubject)]],
  ["Kafka's partition log", [2, 2, 0], kafkaSubject, [withoutRewrite(kafkaSubject)]],
  ["MongoDB's journal", [2, 2, 0], mongoSubject, [withoutRewrite(mongoSubject)]],
])('%s keeps acknowledged writes over three restarts', (_name, processes, correct, bugs) => {
  expectDurable(correct, bugs, processes);
});
