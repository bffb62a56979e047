// The source that `config.mjs` bundles and imports.
export { describeRow } from '../../src/protocols/kit/config/config-table.ts';
export { PROTOCOLS } from '../../src/scenario/model/registry.ts';
