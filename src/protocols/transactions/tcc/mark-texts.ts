import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  trying: ['starts the Try phase', 'starts the Try phase of transaction {gid}'],
  reserved: ['makes a reservation', 'makes a reservation for transaction {gid}'],
  confirmed: ['confirms a reservation', 'confirms its reservation for transaction {gid}'],
  released: ['releases a reservation', 'releases the amounts of transaction {gid}'],
  'duplicate-ignored': [
    'ignores a duplicate call',
    'ignores a duplicate {call} of transaction {gid}',
  ],
  rejected: ['rejects a call', 'rejects the {call} of transaction {gid}'],
  'database-error': [
    'gets a database error',
    'gets a database error in the {call} of transaction {gid}',
  ],
  'empty-rollback': [
    'performs an empty rollback',
    'has nothing to undo for transaction {gid}, and writes a fence row (empty rollback)',
  ],
  decided: ['decides a transaction', 'decides to {outcome} transaction {gid}'],
  alert: ['raises an alert', 'raises an alert for transaction {gid}: {reason}'],
};
