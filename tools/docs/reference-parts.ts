/** What `reference.mjs` writes its pages from. */
export { scenarioJsonSchema } from '../../src/scenario/spec/json-schema.ts';
export { createProgram } from '../../src/cli/program.ts';
export { BUILT_IN_MEANINGS } from '../../src/scenario/checks/property-names.ts';
export { PROTOCOLS } from '../../src/scenario/registry.ts';
export { PRESET_GROUPS } from '../../src/cli/search/presets.ts';
export { REDIS_COMMANDS } from '../../src/services/servers/redis/redis-server.ts';
export { MONGODB_COMMANDS } from '../../src/services/servers/mongodb/mongodb-server.ts';
