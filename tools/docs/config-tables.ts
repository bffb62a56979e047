/** What `config.mjs` writes the page from. */
export { meaningOf } from '../../src/protocols/kit/config/config-table.ts';
export { PROTOCOLS } from '../../src/scenario/registry.ts';
