import { expect, it } from 'vitest';

import { describeExternalHost } from '../../../src/services/runtime/external-hosts.ts';
import { matchMessage } from '../../message.ts';

const env = {
  DATABASE_URL: 'postgres://me:secret@10.0.0.5:5432/db',
  PAYMENTS: 'https://api.stripe.com/v1',
  QUEUE_HOST: 'queue.internal:5672',
};

it.each([
  ['10.0.0.5', 'DATABASE_URL', 'such as postgres('],
  ['api.stripe.com', 'PAYMENTS', 'such as http('],
  ['queue.internal', 'QUEUE_HOST', 'splitbrain/services, and'],
])(
  'names the variable that points to %s, and suggests a simulated server',
  (host, variable, server) => {
    const advice = describeExternalHost('shop', host, env);
    expect(advice).toEqual(matchMessage('shop', host, variable));
    expect(advice).toContain(server);
    expect(advice).not.toContain('secret');
  },
);

it('gives no advice for a host that no variable mentions', () => {
  expect(describeExternalHost('shop', 'stripe.com', env)).toBeNull();
});
