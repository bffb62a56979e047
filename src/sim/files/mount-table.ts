import type { FileSystem } from './file-system.ts';
import type { FolderInode, Inode } from './inode.ts';

/** Storage that several machines mount. */
export class Volume {
  readonly users = new Set<FileSystem>();
  isChanged = false;
  /** Only this file system can have changes to the volume's directories that are not yet durable. */
  lastUser: FileSystem | null = null;
}

/** A file or directory of a volume that covers an entry of one machine's tree. */
export interface Mount {
  readonly volume: Volume;
  readonly root: Inode;
  readonly isReadOnly: boolean;
  /** The absolute path of the mount point, without symbolic links. */
  readonly path: string;
  /** The directory that contains the mount point, and the mount that it belongs to. */
  readonly parent: FolderInode;
  readonly outer: Mount | undefined;
}

/** The mounts of one machine, by the inode that each one covers. */
export type MountTable = Map<Inode, Mount>;
