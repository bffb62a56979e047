// The source that `reference.mjs` bundles and imports.
export { createScenarioJsonSchema as createSchema } from '../../src/services/spec/json-schema.ts';
export { createProgram } from '../../src/cli/program.ts';
export { EXIT_MEANINGS } from '../../src/cli/io/exit-codes.ts';
export { BUILT_IN_DESCRIPTIONS as BUILT_IN_STATEMENTS } from '../../src/scenario/model/property-names.ts';
export { PROTOCOLS } from '../../src/scenario/model/registry.ts';
export { listPresetGroups } from '../../src/cli/search/presets.ts';
export { REDIS_COMMANDS } from '../../src/services/servers/redis/redis-server.ts';
export { MONGODB_COMMANDS } from '../../src/services/servers/mongodb/mongodb-server.ts';
