// `npm run lint` runs knip twice. The first run finds unused files and exports anywhere. The
// second follows only the entries marked with `!`, and finds source files that only tests import.
import type { KnipConfig } from 'knip';

import { PROGRAM_SOURCES, WORKER_SOURCES } from './src/util/package-paths.ts';
import { API_ENTRIES } from './tools/build/entries.mjs';

const productEntries = [
  ...API_ENTRIES.map((name) => `api/${name}.ts`),
  ...Object.values(WORKER_SOURCES),
  ...Object.values(PROGRAM_SOURCES),
  'cli/main.ts',
  'page/{main,live-boot,playground-main}.ts',
  'page/playground/engine/worker.ts',
];

export default {
  project: ['src/**/*.ts!', '{test,tools}/**/*.{ts,js,mjs}', 'site/{,.vitepress/**/}*.mjs'],
  entry: [
    ...productEntries.map((file) => `src/${file}!`),
    // Vitest loads these.
    'test/**/*.{test,browser,config}.ts',
    'test/support/{ci-reporter.ts,forget-secrets.ts,measure-file.ts,preload.cjs,register-hooks.ts,seed-fast-check.ts,source-hooks.mjs,unload-user-code.ts}',
    'test/entrances/project/*.mjs',
    'test/services/campaign/defaults/*.mjs',
    'test/services/checks/places/*.js',
    'test/browser/page-hooks.ts',
    // Tests run these by path, as programs or as simulated services.
    'test/**/{clients,programs,services,life,visits}/*.{js,mjs}',
    'test/{packages,renaming}/*.sim.js',
    'test/compat/*/files/*.mjs',
    'test/renaming/envelope.mjs',
    'test/e2e/cli-process.mjs',
    'test/services/discovery/projects/*/*.mjs',
    'test/packages/{correct,races}/**/*.js',
    'test/experiments/{correct/*.js,*.sim.js,{behaviour,differences,hidden-writes}/*.{js,mjs}}',
    'test/services/define/programs/verdicts/*.mjs',
    'test/services/project/compose/project/*/*.mjs',
    'test/services/runtime/{http2,net}/run-case.ts',
    'test/services/runtime/members/{call-members,simulation}.mjs',
    'test/conformance/programs/xa-faults.ts',
    // `npm run docs` runs these by path.
    'tools/docs/{config,consensus,gallery,locks,readme,reference,replication,scenario-index}.mjs',
    // VitePress loads these.
    'site/.vitepress/{config,theme/index}.mjs',
    // oxlint loads these.
    'tools/lint/*.js',
    // The build runs this by path.
    'tools/build/assets.mjs',
    // Scripts that have no npm script.
    'tools/release/gate.mjs',
    'tools/test/{bindings,nodes}.mjs',
    'test/browser/figures.mjs',
    'tools/bench/*.mjs',
    'tools/compat/record.mjs',
    'tools/compat/record-old-names.mjs',
    'tools/docs/store-scenarios.mjs',
    'tools/histories/{etcd,record,redis}.mjs',
    'tools/peers/measure.mjs',
    // Scripts bundle these and then import the bundle.
    'tools/docs/{*-tables,reference-parts,store-scenarios}.ts',
    'test/services/node-internals/gap-report.ts',
  ],
} satisfies KnipConfig;
