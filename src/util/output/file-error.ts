import { isFolder } from './make-folder.ts';

/** An error from node:fs. */
type SystemError = NodeJS.ErrnoException & { readonly path?: string };

export function isSystemError(error: unknown): error is SystemError {
  return error instanceof Error && 'syscall' in error && 'code' in error;
}

const MESSAGES: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOTDIR: 'part of the path is a file, not a folder',
  ENAMETOOLONG: 'the name is too long for this file system',
  ENOSPC: 'the disk is full (ENOSPC)',
  ELOOP: 'too many levels of symbolic links',
};

/** Explains to the user why a file cannot be read or written. */
export function describeFileError(path: string, error: unknown): string {
  if (!isSystemError(error)) return error instanceof Error ? error.message : String(error);
  if (isFolder(path)) return 'it is a folder, not a file';
  if (error.code === 'ENOENT' && /[*?]/.test(path)) return 'no file matches this pattern';
  if (error.code === 'ENOENT')
    return error.syscall === 'open' && error.path === path
      ? 'no such file'
      : 'its folder does not exist';
  return MESSAGES[error.code ?? ''] ?? error.message;
}

/** Returns the fix for a failed write, without a full stop. */
export function adviseOnWriteError(error: unknown, place = 'path'): string {
  const isFull = isSystemError(error) && ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(error.code ?? '');
  return `${isFull ? 'Free some space or choose' : 'Choose'} another ${place}`;
}
