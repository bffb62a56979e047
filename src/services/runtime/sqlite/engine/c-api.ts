// The parts of SQLite's C API that the drivers use. See https://sqlite.org/c3ref/intro.html.

type Call<Result> = (...args: (number | bigint)[]) => Result;

type NumberFunction =
  | `backup_${'init' | 'step' | 'finish' | 'remaining' | 'pagecount'}`
  | `bind_${'blob' | 'double' | 'int64' | 'null' | 'text'}`
  | `bind_parameter_${'count' | 'name'}`
  | `column_${'count' | 'decltype' | 'name' | `${'database' | 'origin' | 'table'}_name`}`
  | `${'column' | 'value'}_${'blob' | 'bytes' | 'double' | 'text' | 'type'}`
  | `create_${'function_v2' | 'module_v2' | 'window_function'}`
  | `db_${'filename' | 'name'}`
  | `result_${'blob' | 'double' | 'error' | 'int64' | 'null' | 'text'}`
  | 'stmt_readonly'
  | '_wasm_db_config_ip'
  | '_wasm_vtab_config'
  | 'aggregate_context'
  | 'busy_timeout'
  | 'changes'
  | 'clear_bindings'
  | 'close_v2'
  | 'declare_vtab'
  | 'deserialize'
  | 'errmsg'
  | 'errstr'
  | 'expanded_sql'
  | 'extended_errcode'
  | 'finalize'
  | 'free'
  | 'get_autocommit'
  | 'interrupt'
  | 'libversion'
  | 'libversion_number'
  | 'limit'
  | 'malloc'
  | 'open_v2'
  | 'prepare_v2'
  | 'reset'
  | 'serialize'
  | 'set_authorizer'
  | 'sourceid'
  | 'sql'
  | 'step'
  | 'total_changes'
  | 'trace_v2'
  | 'update_hook'
  | 'vfs_register';

type SessionFunction = 'attach' | 'changeset' | 'create' | 'delete' | 'patchset';

export type CApi = Readonly<
  Record<`sqlite3_${NumberFunction}`, Call<number>> &
    Record<`sqlite3session_${SessionFunction}` | 'sqlite3changeset_apply', Call<number>> &
    Record<`sqlite3_${'column_int64' | 'value_int64' | 'last_insert_rowid'}`, Call<bigint>>
>;

/** A value as SQLite stores it. A bigint is an INTEGER, and a number is a REAL. */
export type SqlValue = bigint | number | string | Uint8Array | null;

export const OPEN = {
  READONLY: 0x1,
  READWRITE: 0x2,
  CREATE: 0x4,
  DELETEONCLOSE: 0x8,
  URI: 0x40,
  MAIN_DB: 0x100,
  MAIN_JOURNAL: 0x800,
  SUPER_JOURNAL: 0x4000,
  FULLMUTEX: 0x10000,
  SHAREDCACHE: 0x20000,
  PRIVATECACHE: 0x40000,
  WAL: 0x80000,
} as const;

export const DB_CONFIG = {
  FOREIGN_KEYS: 1002,
  DEFENSIVE: 1010,
  DQS_DML: 1013,
  DQS_DDL: 1014,
} as const;

/** The run-time limits, in the order of their ids. */
export const LIMIT_NAMES: readonly string[] = (
  'LENGTH SQL_LENGTH COLUMN EXPR_DEPTH COMPOUND_SELECT VDBE_OP FUNCTION_ARG ATTACHED ' +
  'LIKE_PATTERN_LENGTH VARIABLE_NUMBER TRIGGER_DEPTH WORKER_THREADS'
).split(' ');

/** The actions that authorizers and update hooks receive, in the order of their codes. */
export const ACTION_NAMES: readonly string[] = (
  'COPY CREATE_INDEX CREATE_TABLE CREATE_TEMP_INDEX CREATE_TEMP_TABLE CREATE_TEMP_TRIGGER ' +
  'CREATE_TEMP_VIEW CREATE_TRIGGER CREATE_VIEW DELETE DROP_INDEX DROP_TABLE DROP_TEMP_INDEX ' +
  'DROP_TEMP_TABLE DROP_TEMP_TRIGGER DROP_TEMP_VIEW DROP_TRIGGER DROP_VIEW INSERT PRAGMA READ ' +
  'SELECT TRANSACTION UPDATE ATTACH DETACH ALTER_TABLE REINDEX ANALYZE CREATE_VTABLE DROP_VTABLE ' +
  'FUNCTION SAVEPOINT RECURSIVE'
).split(' ');
