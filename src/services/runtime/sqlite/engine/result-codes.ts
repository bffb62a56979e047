// See https://sqlite.org/rescode.html. An extended code is `primary | (subcode << 8)`.

export const OK = 0;
export const ERROR = 1;
export const BUSY = 5;
export const LOCKED = 6;
export const NOTFOUND = 12;
export const FULL = 13;
export const CANTOPEN = 14;
export const CONSTRAINT = 19;
export const MISUSE = 21;
export const ROW = 100;
export const DONE = 101;

export const IOERR = {
  READ: 266,
  SHORT_READ: 522,
  WRITE: 778,
  FSYNC: 1034,
  TRUNCATE: 1546,
  DELETE: 2570,
  DELETE_NOENT: 5898,
} as const;

/** The primary codes, in order. */
export const CODE_NAMES: readonly string[] = (
  'OK ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT IOERR CORRUPT NOTFOUND FULL ' +
  'CANTOPEN PROTOCOL EMPTY SCHEMA TOOBIG CONSTRAINT MISMATCH MISUSE NOLFS AUTH FORMAT RANGE NOTADB'
).split(' ');

/** The subcodes that can occur in the simulation, in order from 1. */
const SUBCODE_NAMES: Readonly<Record<string, string>> = {
  ERROR: 'MISSING_COLLSEQ RETRY SNAPSHOT',
  ABORT: '- ROLLBACK',
  BUSY: 'RECOVERY SNAPSHOT TIMEOUT',
  LOCKED: 'SHAREDCACHE VTAB',
  READONLY: 'RECOVERY CANTLOCK ROLLBACK DBMOVED CANTINIT DIRECTORY',
  IOERR: 'READ SHORT_READ WRITE FSYNC DIR_FSYNC TRUNCATE FSTAT UNLOCK RDLOCK DELETE',
  CORRUPT: 'VTAB SEQUENCE INDEX',
  CONSTRAINT:
    'CHECK COMMITHOOK FOREIGNKEY FUNCTION NOTNULL PRIMARYKEY TRIGGER UNIQUE VTAB ROWID PINNED DATATYPE',
};

export function toPrimaryCode(code: number): number {
  return code & 0xff;
}

/** Returns a name such as `SQLITE_CONSTRAINT_UNIQUE`. */
export function nameCode(code: number): string {
  const primary = CODE_NAMES[toPrimaryCode(code)] ?? 'UNKNOWN';
  const subcode = SUBCODE_NAMES[primary]?.split(' ')[(code >> 8) - 1];
  return subcode === undefined ? `SQLITE_${primary}` : `SQLITE_${primary}_${subcode}`;
}
