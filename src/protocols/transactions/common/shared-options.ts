import { count, delay, duration } from '../../kit/config/config-rows.ts';

/** Configuration keys for the bank's initial state. */
export const bankOptions = {
  balance: count(100, 'Initial balance of each account.'),
  stock: count(100, 'Initial number of items in stock.'),
};

/** Configuration keys for client timeouts. */
export const clientOptions = {
  operationTimeout: duration('4s', 'Time after which a client abandons an operation.'),
  attemptTimeout: delay(
    '500ms',
    'Time that a client waits for a response before it retries with the same request id.',
  ),
};
