import { createFileSystemLayer } from 'typescript-native/fs';

/**
 * Returns the `program` and `checker` of files that exist only in memory, as `[path, text]`. They can
 * import the real files around them.
 */
export function compileVirtualFiles(api, files, compilerOptions) {
  const snapshot = api.createSnapshot({
    fileSystem: createFileSystemLayer(files),
    createPrograms: [{ rootFiles: files.map(([path]) => path), compilerOptions }],
  });
  const [program] = snapshot.operation.createdPrograms;
  return { program, checker: program.getProject().checker };
}
