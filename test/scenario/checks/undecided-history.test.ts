import { expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import { toCheckResult } from '../../../src/scenario/checks/check-result.ts';

it('an inconclusive history check names the command that accepts a larger budget', () => {
  const builder = new HistoryBuilder();
  const clients = Array.from({ length: 12 }, (_, client) => client);
  for (const reader of ['a', 'b']) builder.invoke(reader, 'read', undefined, null);
  for (const client of clients) builder.invoke(client, 'add', undefined, client * client + 3);
  for (const client of clients) builder.complete(client, 'ok');
  for (const reader of ['a', 'b']) builder.complete(reader, 'ok', 1);
  const checked = check(builder.build(), { model: 'counter', budget: { configurations: 10 } });
  expect(checked.verdict).toBe('inconclusive');
  expect(toCheckResult(checked).because?.join(' ')).toMatch(/--budget .*`splitbrain check`/);
});
