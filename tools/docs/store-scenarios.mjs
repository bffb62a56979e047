// Writes scenarios/stores: a minimal failing scenario for each consistency level that a store in
// docs/protocols/replication.md violates. An optional regular expression selects the stores.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { importSource } from '../build/bundle.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const { writeStoreScenarios } = await importSource(
  root,
  join(root, 'tools', 'docs', 'store-scenarios.ts'),
);
writeStoreScenarios(root, new RegExp(process.argv[2] ?? ''));
