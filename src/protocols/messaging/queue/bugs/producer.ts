// Overview: Planted messaging bugs for mutation testing, grouped by component. Each is a subclass
// that overrides a rule.

import type { Verdict } from '../messages.ts';
import type { Content } from '../records.ts';
import type { ServerClasses } from '../node.ts';
import { Producer } from '../producer.ts';
import { type Running, TransactionFlow } from '../transaction-flow.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class PlainSend extends TransactionFlow {
  protected override start(running: Running): void {
    this.beginLocal(running);
  }
  protected override endTx(key: string, _half: string | null, verdict: Verdict): void {
    // Sends one message after the commit, with no check-back if it is lost.
    const running = this.running.get(key);
    if (verdict === 'commit' && running !== undefined)
      this.host.toBroker({ type: 'Send', content: this.contentOf(running) });
  }
}

class ReportsUnsyncedBarrier extends TransactionFlow {
  protected override readOutcome(key: string, then: (committed: boolean) => void): void {
    then(this.host.known(key) !== 'barred');
  }
}

class EndsBeforeCommit extends TransactionFlow {
  protected override localTransaction(running: Running): void {
    this.endTx(running.transfer.key, running.half, 'commit');
    super.localTransaction(running);
  }
}

class NaiveCheck extends TransactionFlow {
  override check(messageKey: string, half: string): void {
    const key = this.transactionOf(messageKey);
    // This treats a missing row as a rollback, but a running transaction has no row yet.
    this.host.select(key, (committed) => {
      this.endTx(key, half, committed ? 'commit' : 'rollback');
    });
  }
}

class CheckAssumesCommit extends TransactionFlow {
  protected override resolve(key: string, half: string): void {
    this.endTx(key, half, 'commit');
  }
}

class SendsBeforeFsync extends TransactionFlow {
  protected override localTransaction(running: Running): void {
    super.localTransaction(running);
    // The database has the row, but this does not wait for the fsync.
    const state = this.host.known(running.transfer.key);
    if (state === 'debited') this.endTx(running.transfer.key, running.half, 'commit');
  }
}

class DebitsAgain extends Producer {
  override known(): undefined {
    // The idempotency key is ignored.
    return undefined;
  }
}

class ForgetsItsRejection extends TransactionFlow {
  protected override reject(running: Running, reason: string): void {
    this.ended(running, false, reason);
  }
}

const PERSIST_BEFORE_SEND = 'persist-before-send';

class KeyPerSend extends TransactionFlow {
  protected override contentOf(running: Running): Content {
    const content = super.contentOf(running);
    return running.sends <= 1 ? content : { ...content, key: `${content.key}#${running.sends}` };
  }
  protected override transactionOf(key: string): string {
    return key.replace(/#\d+$/, '');
  }
}

/** Bugs of service A in resolving half messages and responding to checks. */
export const producerBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'plain-send',
    mutation: 'A commits and then sends a plain message, without a half message or an outbox.',
    source: 'the dual write',
    caughtBy: ['no-loss'],
    needs: ['a crash or a lost message between the two'],
    rarity: 'easy',
    classes: { flow: PlainSend },
  },
  {
    id: 'ends-before-commit',
    mutation: 'A commits the half message before its local transaction.',
    source: 'classic',
    caughtBy: [PERSIST_BEFORE_SEND, 'no-phantom'],
    needs: ['nothing'],
    rarity: 'easy',
    classes: { flow: EndsBeforeCommit },
  },
  {
    id: 'naive-check',
    mutation: 'The check finds no row and rolls back while the transaction is still running.',
    source: 'dtm QueryPrepared',
    caughtBy: ['no-loss'],
    needs: ['a local transaction slower than immunity'],
    rarity: 'medium',
    classes: { flow: NaiveCheck },
    setup: {
      config: { immunity: '1ms', checkInterval: '5ms', localTx: '30ms', lateCommit: 'refused' },
    },
  },
  {
    id: 'check-says-commit',
    mutation: 'The check responds with commit when the outcome is unknown.',
    source: 'RocketMQ Example_Transaction.md',
    caughtBy: [PERSIST_BEFORE_SEND, 'no-phantom'],
    needs: ['producer restart'],
    rarity: 'easy',
    classes: { flow: CheckAssumesCommit },
  },
  {
    id: 'tells-before-force',
    mutation: 'A commits the half message before its local transaction is durable.',
    source: 'Gray 1978, §5.8.3.3',
    caughtBy: [PERSIST_BEFORE_SEND],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { flow: SendsBeforeFsync },
  },
  {
    id: 'debits-again',
    mutation: 'A repeats the transfer when a client retries after a lost response.',
    source: 'classic',
    caughtBy: ['effectively-once', 'consumed-in-the-end'],
    needs: ['a lost response to a client'],
    rarity: 'easy',
    classes: { producer: DebitsAgain },
  },
  {
    id: 'key-per-send',
    mutation:
      'Each retry of a half message gets a new key, so one transaction becomes several messages.',
    source: 'RocketMQ DefaultMQProducer, sendMsgTimeout and retries',
    caughtBy: ['no-phantom', 'conservation'],
    needs: ['a lost response to a half message'],
    rarity: 'medium',
    classes: { flow: KeyPerSend },
  },
  {
    id: 'forgets-its-refusal',
    mutation:
      'A rejects a transfer without recording that, so a delayed or rerouted duplicate is executed.',
    source: 'AC3 of Babaoglu and Toueg 1993',
    caughtBy: ['no-means-no'],
    needs: ['a duplicate request, and a broker that does not respond at first'],
    rarity: 'medium',
    classes: { flow: ForgetsItsRejection },
    setup: {
      serverNames: ['a', 'a1', 'a2', 'mq', 'b'],
      config: { instances: 2, attemptTimeout: '60ms', sendTimeout: '12ms', sendRetries: 0 },
    },
  },
  {
    id: 'reports-unsynced-barrier',
    mutation: 'A reports a transfer as rolled back before its barrier is durable.',
    source: 'a bug that this implementation had',
    caughtBy: ['no-means-no'],
    needs: ['a retry during the fsync of a barrier', 'a power loss', 'a late copy of the request'],
    rarity: 'medium',
    classes: { flow: ReportsUnsyncedBarrier },
    setup: {
      config: { immunity: '50ms', checkInterval: '100ms' },
      faults: [
        {
          id: 'copies',
          at: '0s',
          kind: 'late',
          from: 'clients',
          duplicate: '100%',
          delay: '2500ms',
          for: '600ms',
        },
        { id: 'crash', at: '500ms', kind: 'kill', target: 'a', for: '10ms' },
        { id: 'stall', at: '540ms', kind: 'stalled-disk', target: 'a', for: '1500ms' },
        { id: 'power', at: '2s', kind: 'power-loss', target: 'a', for: '100ms' },
      ],
    },
  },
];
