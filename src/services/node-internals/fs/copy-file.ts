import { constants } from 'node:fs';

import { FileError } from '../../../sim/index.ts';
import { decodeOpenFlags } from './open-flags.ts';
import type { FilePath, SystemCalls } from './system-calls.ts';

const COPY_CHUNK_BYTES = 1 << 20;

/** Copies a file like `uv_fs_copyfile`. `mode` holds the `COPYFILE_*` flags. */
export function copyFile(calls: SystemCalls, from: FilePath, to: FilePath, mode: number): void {
  const copied = [from, to];
  const source = calls.call('copyfile', copied, () => calls.find(from).inode);
  const flags =
    constants.O_WRONLY |
    constants.O_CREAT |
    ((mode & constants.COPYFILE_EXCL) === 0 ? 0 : constants.O_EXCL);
  const target = calls.call('copyfile', copied, () =>
    calls.files.system.open(calls.absolute(to), decodeOpenFlags(flags), source.mode),
  );
  if (target.inode === source) return;
  const change = (): void => {
    calls.beforeChange('copy', calls.absolute(from), calls.absolute(to));
  };
  // Truncating and writing are separate steps, so the process can be killed in between.
  calls.call('copyfile', copied, () => {
    if (source.kind !== 'file') {
      // libuv deletes the destination when the copy fails, even if it existed before.
      calls.files.system.removeFile(calls.absolute(to));
      throw new FileError('EISDIR');
    }
    change();
    calls.files.system.resize(target.inode, 0, target.location);
    if (target.inode.mode !== source.mode)
      calls.files.system.change(target.inode, { mode: source.mode }, target.location);
  });
  const bytes = source.kind === 'file' ? source.bytes.read() : new Uint8Array(0);
  for (let at = 0; at < bytes.length; at += COPY_CHUNK_BYTES)
    calls.call('copyfile', copied, () => {
      change();
      calls.files.system.write(target, bytes.subarray(at, at + COPY_CHUNK_BYTES), at);
    });
}
