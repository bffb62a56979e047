import { count, delay, duration } from '../../kit/config/config-rows.ts';

/** What transactions move. */
export const bankRows = {
  balance: count(100, 'Money on each account at the start.'),
  stock: count(100, 'Pieces in the store at the start.'),
};

/** How long clients of a transaction service wait. */
export const clientRows = {
  operationTimeout: duration('4s', 'Time after which a client gives an operation up.'),
  attemptTimeout: delay(
    '500ms',
    'Time after which a client that has no answer asks again, with the same request id.',
  ),
};
