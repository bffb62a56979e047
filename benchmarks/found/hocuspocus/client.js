import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { HocuspocusProvider } from '@hocuspocus/provider';

/** Opens one document through each server, edits it through the first, and compares 70 s later. */
export async function compareReplicas(urls, beforeEdit = () => undefined) {
  const providers = urls.map((url) => new HocuspocusProvider({ url, name: 'notes' }));
  await sleep(5000);
  await beforeEdit();
  providers[0].document.getText().insert(0, 'hello');
  await sleep(70_000);
  const states = providers.map(({ document, synced }) => ({
    text: `${document.getText()}`,
    synced,
  }));
  for (const provider of providers) provider.destroy();
  return states[0].text === states[1].text
    ? null
    : `the replicas differ: ${JSON.stringify(states)}`;
}

export async function client({ wait }) {
  await wait('1s');
  const symptom = await compareReplicas(['ws://editor1:3000', 'ws://editor2:3000']);
  assert.ok(symptom === null, symptom);
}
