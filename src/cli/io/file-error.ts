import { isFolder } from '../../search/campaign/make-folder.ts';

/** An error of node:fs. */
export type SystemError = NodeJS.ErrnoException & { readonly path?: string };

export function isSystemError(error: unknown): error is SystemError {
  return error instanceof Error && 'syscall' in error && 'code' in error;
}

const WORDS: Readonly<Record<string, string>> = {
  EACCES: 'this user may not',
  EPERM: 'this user may not',
  EROFS: 'the file system is read-only',
  ENOTDIR: 'a part of the path is a file, where a folder was expected',
  ENAMETOOLONG: 'the name is too long for this file system',
  ELOOP: 'its links lead back to themselves',
};

/** Why a file cannot be read or written, in words for the person who named it. */
export function fileProblem(path: string, error: unknown): string {
  if (!isSystemError(error)) return error instanceof Error ? error.message : String(error);
  if (isFolder(path)) return 'it is a folder; expected a file';
  if (error.code === 'ENOENT')
    return error.syscall === 'open' && error.path === path
      ? 'there is no such file'
      : 'its folder does not exist';
  return WORDS[error.code ?? ''] ?? error.message;
}
