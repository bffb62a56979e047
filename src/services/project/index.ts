// Reads a project: files in, service definitions out.

export { resolveCommand, type StartOptions } from './command/resolve-command.ts';
export { describeOmissions, resolveServiceCommand } from './command/service-command.ts';
export type { ComposeProblem } from './compose/findings.ts';
export {
  composeOptionsSchema,
  composeSchema,
  mapComposePaths,
  type ComposeOptions,
} from './compose/options.ts';
export { findCommandError } from './compose/program.ts';
export { readCompose, type ComposeInput, type ComposeProject } from './compose/read-compose.ts';
export { parseOpenApi, readOpenApi } from './inspect/api/openapi.ts';
export {
  JSON_TYPE,
  METHODS,
  type Api,
  type Authentication,
  type Method,
  type Operation,
} from './inspect/api/operation.ts';
export { LargeInteger, RecordedValue, Reference, UniqueText } from './inspect/api/placeholders.ts';
export { findRecordingFiles } from './inspect/api/recordings/find-recordings.ts';
export { readRecordedRequests, readSession } from './inspect/api/recordings/read-requests.ts';
export {
  hasCredentials,
  mergeSessions,
  replaySession,
  type Replay,
  type ReplayedSession,
} from './inspect/api/recordings/replay.ts';
export type { RecordedApi } from './inspect/api/recordings/to-api.ts';
export { guessValue, replaceUniqueText, sampleJsonSchema } from './inspect/api/sample-values.ts';
export { findSeedUsers, type SeedUser } from './inspect/api/seed-user.ts';
export {
  Call,
  Code,
  formatAccess,
  formatComment,
  formatKey,
  formatValue,
  joinText,
  quote,
} from './inspect/code.ts';
export { Deployment, type Findings, type Program } from './inspect/deployment/deployment.ts';
export { findReplicaGroup, type ReplicaGroup } from './inspect/deployment/replicas.ts';
export {
  findSources,
  inspectProject,
  type ChosenFiles,
  type ProjectSources,
} from './inspect/inspect-project.ts';
export { readCheckedManifest, type CheckedManifest } from './inspect/packages.ts';
export {
  LIFECYCLE_KEYS,
  MAX_SERVERS,
  type DependencyCondition,
  type LifecycleOptions,
  type ReadyCheck,
  type RestartPolicy,
  type Service,
  type ServiceOrigin,
  type VolumeSource,
} from './service.ts';
