import { describe, expect, it } from 'vitest';

import { RandomStream } from '../../../src/sim/engine/random.ts';
import { FileSystem, type FileSystemOptions } from '../../../src/sim/files/file-system.ts';
import type { OpenFlags } from '../../../src/sim/files/open-file.ts';
import { NO_PROJECT, type ProjectFiles } from '../../../src/sim/files/project-files.ts';

const SEEDS = 100;
const PAGE = 4096;
const READING: OpenFlags = {
  reads: true,
  writes: false,
  appends: false,
  creates: false,
  isExclusive: false,
  truncates: false,
  isFolder: false,
  followsLink: true,
  syncs: null,
};
const WRITING: OpenFlags = { ...READING, writes: true, creates: true };

/** A convenience wrapper around a file system. */
class Disk {
  readonly system: FileSystem;
  nowUs = 0;

  constructor(options: Partial<FileSystemOptions>) {
    const clock = (): number => this.nowUs;
    const all = { capacityBytes: 1e9, autoDaAlloc: false, project: NO_PROJECT, ...options };
    this.system = new FileSystem(all, { wallUs: clock, trueUs: clock });
  }

  write(path: string, text: string, flags: Partial<OpenFlags> = { truncates: true }): void {
    const file = this.system.open(path, { ...WRITING, ...flags }, 0o644);
    this.system.write(file, Buffer.from(text), null);
  }

  sync(path: string, scope: 'all' | 'data' = 'all'): void {
    this.system.endSync(this.system.beginSync(this.system.inodeOf(path), scope), false);
  }

  /** Returns null if the file does not exist. */
  read(path: string): string | null {
    const { inode } = this.system.find(path);
    return inode?.kind === 'file' ? Buffer.from(inode.bytes.read()).toString() : null;
  }
}

/** Returns the distinct results of `inspect` after `setup` and a power loss, over many seeds. */
function listOutcomes(
  setup: (disk: Disk) => void,
  inspect: (disk: Disk) => string | null,
  options: Partial<FileSystemOptions> = {},
  tornPpm = 0,
  drawsSizes = false,
): (string | null)[] {
  const outcomes = new Set<string | null>();
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const disk = new Disk(options);
    setup(disk);
    const stream = new RandomStream(String(seed), 'disk');
    disk.system.losePower({ stream, tornPpm, sizeStream: drawsSizes ? stream : null });
    outcomes.add(inspect(disk));
  }
  return [...outcomes].sort((one, other) => (String(one) < String(other) ? -1 : 1));
}

const readA = (disk: Disk): string | null => disk.read('/a');

describe('after a power loss', () => {
  it('synced data always survives', () => {
    const setup = (disk: Disk): void => {
      disk.system.makeFolder('/data', 0o755);
      disk.write('/data/a', 'one');
      disk.sync('/data/a');
      disk.write('/data/b', 'two');
    };
    expect(listOutcomes(setup, (disk) => disk.read('/data/a'))).toEqual(['one']);
  });

  it('a new file is missing, empty or complete', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', 'text');
    };
    expect(listOutcomes(setup, readA)).toEqual(['', null, 'text']);
  });

  it('an appended log keeps any prefix of its unsynced lines', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', '1');
      disk.sync('/a');
      for (const line of ['2', '3', '4']) disk.write('/a', line, { appends: true });
    };
    expect(listOutcomes(setup, readA)).toEqual(['1', '12', '123', '1234']);
  });

  it('the size of a file may be ahead of its data, but synced data stays', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', '1');
      disk.sync('/a');
      for (const line of ['2', '3']) disk.write('/a', line, { appends: true });
    };
    const outcomes = ['1', '1\0', '1\0\0', '12', '12\0', '123'];
    expect(listOutcomes(setup, readA, {}, 0, true)).toEqual(outcomes);
  });

  it('a later page of an append may survive without an earlier one', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', '');
      disk.sync('/a');
      disk.write('/a', 'n'.repeat(2 * PAGE));
    };
    const pages = (disk: Disk): string => disk.read('/a')!.replaceAll(/(.)\1+/g, '$1');
    expect(listOutcomes(setup, pages, {}, 0, true)).toEqual(['', '\0', '\0n', 'n', 'n\0']);
  });

  it.each([
    ['fdatasync after an overwrite', '/other', 'data', {}, ['new', 'old']],
    ['fsync after an overwrite', '/other', 'all', {}, ['new']],
    ['fdatasync after an append', '/other', 'data', { appends: true }, ['new']],
    ['fsync of an unchanged file', '/other', 'all', null, ['new', 'old']],
    ['fsync of another directory', '/tmp', 'all', null, ['new', 'old']],
    ['fsync of its directory', '/', 'all', null, ['new']],
    ['fdatasync of its directory', '/', 'data', null, ['new']],
    ['fsync of the renamed file', '/a', 'all', null, ['new']],
    ['fdatasync of the renamed file', '/a', 'data', null, ['new', 'old']],
  ] as const)('a rename is followed by %s', (_, path, scope, flags, outcomes) => {
    const setup = (disk: Disk): void => {
      for (const [file, text] of [
        ['/other', 'x'],
        ['/a', 'old'],
        ['/a.tmp', 'new'],
      ] as const) {
        disk.write(file, text);
        disk.sync(file);
      }
      disk.nowUs += 10_000;
      disk.system.rename('/a.tmp', '/a');
      if (flags !== null) disk.write('/other', 'y', flags);
      disk.sync(path, scope);
    };
    expect(listOutcomes(setup, readA)).toEqual(outcomes);
  });

  it('a short append can be torn at any byte', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', '1');
      disk.sync('/a');
      disk.write('/a', '234', { appends: true });
    };
    expect(listOutcomes(setup, readA)).toEqual(['1', '1234']);
    expect(listOutcomes(setup, readA, {}, 1_000_000)).toEqual(['1', '12', '123', '1234']);
  });

  it('a truncated and rewritten file is old, empty or new', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', 'old');
      disk.sync('/a');
      disk.write('/a', 'new');
    };
    expect(listOutcomes(setup, readA)).toEqual(['', 'new', 'old']);
  });

  const replace = (disk: Disk): void => {
    disk.write('/a', 'old');
    disk.sync('/a');
    disk.write('/a.tmp', 'new');
    disk.system.rename('/a.tmp', '/a');
  };

  it('a file that was renamed over another without a sync may be empty', () => {
    expect(listOutcomes(replace, readA)).toEqual(['', 'new', 'old']);
  });

  it('a renamed file is never empty with auto_da_alloc', () => {
    expect(listOutcomes(replace, readA, { autoDaAlloc: true })).toEqual(['new', 'old']);
  });

  it('a file that was synced before the rename is complete', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', 'old');
      disk.sync('/a');
      disk.write('/a.tmp', 'new');
      disk.sync('/a.tmp');
      disk.system.rename('/a.tmp', '/a');
    };
    expect(listOutcomes(setup, readA)).toEqual(['new', 'old']);
  });

  it('each overwritten page is independently old or new', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', 'o'.repeat(2 * PAGE));
      disk.sync('/a');
      disk.write('/a', 'n'.repeat(2 * PAGE), {});
    };
    const ends = (disk: Disk): string => `${disk.read('/a')![0]}${disk.read('/a')!.at(-1)}`;
    expect(listOutcomes(setup, ends)).toEqual(['nn', 'no', 'on', 'oo']);
    const kinds = (disk: Disk): string =>
      new Set(disk.read('/a')!.slice(0, PAGE)).size === 1 ? 'whole' : 'torn';
    expect(listOutcomes(setup, kinds)).toEqual(['whole']);
    expect(listOutcomes(setup, kinds, {}, 500_000)).toEqual(['torn', 'whole']);
  });

  it('directory changes survive as a prefix', () => {
    const setup = (disk: Disk): void => {
      for (const path of ['/a', '/b', '/c']) disk.write(path, '');
    };
    const names = (disk: Disk): string =>
      [...disk.system.root.entries.keys()]
        .filter((name) => !['tmp', 'root'].includes(name))
        .join('');
    expect(listOutcomes(setup, names)).toEqual(['', 'a', 'ab', 'abc']);
  });

  it.each([
    [29, ['new', null]],
    [30, ['new']],
  ])('XFS can undo an unsynced rename for 30 s: after %d s', (seconds, outcomes) => {
    const setup = (disk: Disk): void => {
      disk.write('/a.tmp', 'new');
      disk.sync('/a.tmp');
      disk.system.rename('/a.tmp', '/a');
      disk.nowUs += seconds * 1_000_000;
    };
    expect(listOutcomes(setup, readA)).toEqual(outcomes);
  });

  it('old data survives without a sync', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', 'text');
      disk.nowUs += 60_000_000;
    };
    expect(listOutcomes(setup, readA)).toEqual(['text']);
  });

  it('the writes of a failed sync stay lost after a later sync', () => {
    const setup = (disk: Disk): void => {
      disk.write('/a', 'old');
      disk.sync('/a');
      disk.write('/a', 'new', {});
      disk.system.endSync(disk.system.beginSync(disk.system.inodeOf('/a')), true);
      expect(disk.read('/a')).toBe('new');
      disk.sync('/a');
    };
    expect(listOutcomes(setup, readA)).toEqual(['old']);
  });

  it('project files survive unless their removal was committed', () => {
    const project: ProjectFiles = {
      ...NO_PROJECT,
      folders: ['/app'],
      entriesOf: () => [{ name: 'main.js', kind: 'file' }],
      statOf: () => ({ sizeBytes: 4, isExecutable: false }),
      read: () => Buffer.from('main'),
    };
    const setup = (disk: Disk): void => {
      disk.system.removeFile('/app/main.js');
    };
    const inspect = (disk: Disk): string | null => disk.read('/app/main.js');
    expect(listOutcomes(setup, inspect, { project })).toEqual(['main', null]);
    expect(listOutcomes(() => undefined, inspect, { project })).toEqual(['main']);
  });

  it('an unsynced overwrite of a project file can be lost, and never reaches the real file', () => {
    const real = Buffer.from('old');
    const project: ProjectFiles = {
      ...NO_PROJECT,
      folders: ['/app'],
      entriesOf: () => [{ name: 'data', kind: 'file' }],
      statOf: () => ({ sizeBytes: 3, isExecutable: false }),
      read: () => real,
    };
    const setup = (disk: Disk): void => {
      disk.write('/app/data', 'new', {});
    };
    const inspect = (disk: Disk): string | null => disk.read('/app/data');
    expect(listOutcomes(setup, inspect, { project })).toEqual(['new', 'old']);
    expect(String(real)).toBe('old');
  });
});

it('the same seed gives the same result after a power loss', () => {
  const left = (): unknown => {
    const disk = new Disk({});
    for (let line = 0; line < 50; line += 1) disk.write(`/${line % 7}`, String(line), {});
    disk.system.losePower({ stream: new RandomStream('7', 'disk'), tornPpm: 0 });
    return [...disk.system.root.entries.keys()].map((name) => [name, disk.read(`/${name}`)]);
  };
  expect(left()).toEqual(left());
});
