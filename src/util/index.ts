// Text decoding, escaping, masking of secrets, tables, package paths and the writer of files.

export { listAncestors } from './ancestors.ts';
export { checkKeys, describeValue, type KeySet } from './check-keys.ts';
export { copyBytes } from './copy-bytes.ts';
export { cpuTimeMs, processCpuSeconds } from './cpu-time.ts';
export { toHex32 } from './hex.ts';
export { ignoredAssertions } from './ignored-assertions.ts';
export { isRecord } from './is-record.ts';
export {
  addUnique,
  compareNumbers,
  countLeading,
  firstAtLeast,
  isPair,
  median,
  removeItem,
} from './lists.ts';
export { loadBuiltIn } from './load-built-in.ts';
export { addToGroup, getOrCreate } from './maps.ts';
export { findNearest, suggest } from './nearest.ts';
export { mapValues, omit, omitUndefined } from './objects.ts';
export {
  addInputs,
  checkOutput,
  checkOutputFolder,
  checkOutputs,
  forgetInputs,
  isInput,
} from './output/check-output.ts';
export { adviseOnWriteError, describeFileError, isSystemError } from './output/file-error.ts';
export { isFolder, makeFolder } from './output/make-folder.ts';
export {
  addMemoryFiles,
  isNoFiles,
  listMemoryFiles,
  readMemoryFile,
  setNoFiles,
} from './output/no-files.ts';
export {
  EDITED_FILE,
  NEW_FILE,
  OutputError,
  OWN_FILE,
  type OutputKind,
} from './output/output-kind.ts';
export { isStream } from './output/output-target.ts';
export { OutputLog, writeCacheFile, writeOutput } from './output/write-output.ts';
export {
  isInternalFile,
  isInternalFrame,
  packagePath,
  packageUrl,
  programPath,
  RUNS_FROM_SOURCE,
  sqliteWasmPath,
  workerPath,
  workerUrl,
} from './package-paths.ts';
export { reportPhase, runPhase, setPhaseListener } from './phases.ts';
export { Replacements } from './replacements.ts';
export {
  findSecrets,
  isOrdinaryText,
  isSecretName,
  listUrlPasswords,
  SECRET_REFERENCE,
} from './secrets/find-secrets.ts';
export { listGenerated } from './secrets/generated-text.ts';
export {
  addCredential,
  addMaskingRules,
  addPublicNames,
  addSecrets,
  addVariables,
  isMasked,
  keepReadable,
  listKnownVariables,
  listMaskingRules,
  MASK,
  maskData,
  maskSecrets,
  takeNewMaskingRules,
  type EnvEntry,
  type MaskingRule,
} from './secrets/mask-secrets.ts';
export { fingerprintSecret, hasSecret } from './secrets/fingerprint.ts';
export { listArguments, listValues, toVariableName } from './secrets/list-variables.ts';
export { isWrittenInSource, listNamedLiterals } from './secrets/scan-text.ts';
export { maskYaml } from './secrets/mask-yaml.ts';
export { addShellSecrets, listShellSecrets } from './secrets/shell-secrets.ts';
export { addFileSecrets, addFolderSecrets, addTestFileSecrets } from './secrets/secret-files.ts';
export { hashFnv, hashKey, hashWithSeed, mixFnv, rehash, sortByHash } from './seeded-hash.ts';
export { compareText } from './text/compare.ts';
export { decodeLeniently, decodeText, readTextFile, TextError } from './text/decode-text.ts';
export { escapePattern } from './text/escape-pattern.ts';
export { fromPosixPath, isInside, nodePath, realPath, toPosixPath } from './text/paths.ts';
export {
  capitalizeUnlessName,
  escapeForSpreadsheet,
  escapeForTerminal,
  escapeMarkdown,
  escapeWorkflowMessage,
  escapeWorkflowParameter,
  formatMarkdownCode,
} from './text/plain-text.ts';
export { slugify } from './text/slugify.ts';
export {
  alignLeft,
  formatTable,
  measureWidest,
  measureWidth,
  truncateToWidth,
} from './text/table.ts';
export { visible } from './text/visible.ts';
export { isError, toError } from './to-error.ts';
export { TimeZone } from './time-zone.ts';
export { byteLength, compareBytes, truncateToBytes } from './utf8.ts';
export { formatProblem, ScenarioError, type ScenarioProblem } from './yaml/scenario-error.ts';
export {
  describeSyntaxError,
  formatPath,
  getValueAt,
  isMapping,
  YamlSource,
  type Path,
} from './yaml/yaml-source.ts';
export {
  fact,
  factText,
  phrase,
  toFact,
  toTexts,
  cite,
  inline,
  listCitations,
  joinFacts,
  listFactValues,
  type Fact,
  type FactOrText,
  type Parameter,
} from './text/fact.ts';
export { MARK_FACT, markSummary, markText } from './text/mark-text.ts';
export { HostProgramError } from './host-program-error.ts';

export { getRequestFailure, tagRequestFailure, type RequestFailure } from './request-failure.ts';
export { toOneLine, cutToLine } from './text/one-line.ts';
export { formatWithVariables, quoteShellArgument } from './text/shell.ts';
export { parseFramePlace } from './frame-place.ts';
export { addSeal } from './output/seal.ts';
export {
  HANDLER_KINDS,
  type BranchKind,
  type BranchShape,
  type BranchSite,
  type HandlerKind,
  type RunBranches,
} from './code-branch.ts';
