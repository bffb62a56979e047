import { editIn, entry, IN_MEMORY, simulation } from './edits.mjs';

const coordinator = editIn('coordinator.mjs');
const saga = editIn('saga.mjs');
const bank = editIn('bank.ts');

const NO_ISOLATION = simulation("'strict-serializable'", "'none'");
const TWO_PHASE = {
  template: 'transactions',
  design:
    'Each server coordinates transfers with two-phase commit, and calls to the participants time out after 300 ms. It records a decision to commit as an empty file before it tells the participants. Periodically it lists the prepared branches, and commits those with such a file and aborts the others.',
};
const SAGA = {
  template: 'transactions',
  design:
    'Each server runs transfers as sagas: it saves the steps in a file, applies the debit and then the credit, and deletes the file before it reports success. If a step fails or times out after 300 ms, it rolls the saga back with compensations, which it repeats until they succeed. After a restart it rolls back every saga that has a file.',
  feature: [...entry('saga.mjs'), NO_ISOLATION],
};
const BANK = {
  template: 'transactions',
  design:
    "Each account belongs to one server, which keeps it in memory. The owner of the source account debits it, reports success, and sends `POST /account/amount/key` to the other account's owner until that responds, with a timeout of 200 ms. The receiver applies one credit for each key.",
  feature: [
    ...entry('bank.ts'),
    NO_ISOLATION,
    IN_MEMORY,
    simulation('  adapter: {', "  workload: { think: ['20ms', '100ms'] },\n  adapter: {"),
  ],
};

export const TRANSACTION_MISTAKES = [
  {
    ...TWO_PHASE,
    showsIn: 'messages',
    mistake:
      'The coordinator aborts only after an explicit refusal, so a prepare that timed out counts as a vote to commit.',
    edits: [
      coordinator(
        "({ status }) => status === 'fulfilled'",
        "({ reason }) => reason?.code !== 'REFUSED'",
      ),
    ],
  },
  {
    ...SAGA,
    showsIn: 'messages',
    mistake:
      'The saga compensates only the steps that succeeded, and not the one that timed out but took effect.',
    edits: [
      saga(
        'steps.push(step);\n          await participants.apply(step);',
        'await participants.apply(step);\n          steps.push(step);',
      ),
    ],
  },
  {
    ...SAGA,
    showsIn: 'files',
    mistake:
      'The deletion of the file of a finished saga is not fsynced, so after a power loss the server rolls back a transfer that it has reported as committed.',
    edits: [saga('fs.unlinkSync(file);\n    sync(directory);', 'fs.unlinkSync(file);')],
  },
  {
    ...BANK,
    showsIn: 'tcp',
    mistake:
      'Each attempt to deliver a credit gets a new key, so a retry after a lost response is credited again.',
    edits: [bank('${amount}/${key}', '${amount}/${createKey()}')],
  },
  {
    ...BANK,
    set: 2,
    showsIn: 'tcp',
    mistake:
      "The key of a credit lacks the sender's name, so the receiver takes the credits of two servers for duplicates.",
    edits: [bank('`${name}-${++sequence}`', '`credit-${++sequence}`')],
  },
  {
    ...BANK,
    set: 2,
    showsIn: 'tcp',
    mistake:
      'A credit counts as delivered after its first attempt, even if that failed, so it is never repeated.',
    edits: [
      bank(
        '        open.delete(id);\n      } catch {\n        await sleep(RETRY_MS);\n',
        '      } catch {\n        await sleep(RETRY_MS);\n      } finally {\n        open.delete(id);\n',
      ),
    ],
  },
];
