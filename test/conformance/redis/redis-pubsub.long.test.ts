import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { runPubSubSession, type PubSubTranscript } from './redis-pubsub.ts';
import { createSimulatedServer, GOLDEN } from './simulated-pubsub.ts';

it('a subscriber receives the same bytes as from the recorded server', async () => {
  const recorded = JSON.parse(readFileSync(GOLDEN, 'utf8')) as PubSubTranscript;
  expect(recorded.heard).toContain('message');
  expect(await runPubSubSession(createSimulatedServer())).toEqual(recorded);
});
