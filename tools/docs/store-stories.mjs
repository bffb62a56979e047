// Writes scenarios/stores: the smallest story found of each level that a store of docs/protocols/replication.md breaks. An argument chooses stores.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { importSource } from '../build/bundle.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const { writeStoreStories } = await importSource(
  root,
  join(root, 'tools', 'docs', 'store-stories.ts'),
);
writeStoreStories(root, new RegExp(process.argv[2] ?? ''));
