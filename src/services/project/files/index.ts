// Readers of the files of a project, which the module loader shares.

export { readJson, readManifest, tryReadManifest, type Manifest } from './manifest.ts';
export {
  annotateErrors,
  getLine,
  ProjectError,
  showPath,
  type CommandKey,
} from './project-error.ts';
export {
  checkFolder,
  createNotFoundError,
  findPackage,
  getKind,
  locateValue,
  PROJECT_FILES,
  readText,
} from './project-files.ts';
export { findWorkspace, findWorkspaceRoot, listWorkspaces } from './workspaces.ts';
