// Read-only virtual tables whose rows come from a generator. See https://sqlite.org/vtab.html.

import type { SqlValue } from './c-api.ts';
import type { Connection } from './connection.ts';
import type { Engine } from './engine.ts';
import { runInContext } from './functions.ts';
import { CONSTRAINT, ERROR, OK } from './result-codes.ts';
import { readArguments, writeValue } from './values.ts';

export interface VirtualTable {
  /** A `CREATE TABLE` statement whose first columns are the hidden parameters. */
  readonly schema: string;
  readonly parameters: readonly string[];
  readonly isDirectOnly: boolean;
  /** A parameter that the query does not set is undefined. */
  readonly listRows: (args: (SqlValue | undefined)[]) => Iterator<readonly unknown[]>;
  readonly convertResult: (value: unknown) => SqlValue;
}

interface Cursor {
  readonly table: VirtualTable;
  rows: Iterator<readonly unknown[]>;
  row: readonly unknown[] | null;
  rowid: bigint;
}

/** Sizes and field offsets of the C structs, in bytes. */
const TABLE = { size: 12, errorMessage: 8 };
const INDEX_INFO = { count: 0, constraints: 4, usages: 16, plan: 20, cost: 40, rows: 48 };
const INDEX_CONSTRAINT = { size: 12, column: 0, operator: 4, isUsable: 5 };
const INDEX_USAGE = { size: 8, argument: 0, omit: 4 };
const MODULE_FIELD_COUNT = 20;

const [EQUALS, LIMIT, OFFSET] = [2, 73, 74];
const CONFIG_DIRECT_ONLY = 3;
/** Keeps SQLite from running the generator in an inner loop. */
const SCAN_COST = 1_000_000_000;

/**
 * @param isEponymous If true, the module is the table, and `CREATE VIRTUAL TABLE` cannot use it.
 * @param createTable Receives the names of the module, database and table, and then the arguments.
 */
export function defineModule(
  connection: Connection,
  name: string,
  isEponymous: boolean,
  createTable: (args: string[]) => VirtualTable,
): void {
  const { engine, c, pointer } = connection;
  const tables = new Map<number, VirtualTable>();
  const cursors = new Map<number, Cursor>();
  const connect = (_: number, __: number, count: number, values: number, out: number): number =>
    engine.runCallback(() => {
      const table = createTable(
        Array.from({ length: count }, (_, n) => engine.readText(engine.readInt(values + 4 * n))),
      );
      connection.check(
        engine.withCopy(table.schema, (sql) => c.sqlite3_declare_vtab(pointer, sql)),
      );
      if (table.isDirectOnly) c.sqlite3__wasm_vtab_config(pointer, CONFIG_DIRECT_ONLY, 0);
      const address = engine.allocate(TABLE.size);
      tables.set(address, table);
      engine.writeInt(out, address);
      return OK;
    }, ERROR);
  const addRelease = (objects: Map<number, unknown>): number =>
    engine.addFunction('ii', (address: number) => {
      objects.delete(address);
      c.sqlite3_free(address);
    });
  const open = (table: number, out: number): void => {
    const address = engine.allocate(4);
    cursors.set(address, { table: tables.get(table)!, rows: [].values(), row: null, rowid: 0n });
    engine.writeInt(out, address);
  };
  const advance = (address: number): number =>
    engine.runCallback(() => {
      const cursor = cursors.get(address)!;
      const next = cursor.rows.next();
      cursor.row = next.done === true ? null : next.value;
      cursor.rowid += 1n;
      return OK;
    }, ERROR);
  const filter = (
    address: number,
    plan: number,
    _: number,
    count: number,
    values: number,
  ): number => {
    const cursor = cursors.get(address)!;
    const given = readArguments(engine, count, values);
    const args = cursor.table.parameters.map((_, n) =>
      plan & (1 << n) ? given.shift() : undefined,
    );
    // No value equals NULL.
    cursor.rows = args.includes(null) ? [].values() : cursor.table.listRows(args);
    cursor.rowid = 0n;
    return advance(address);
  };
  const readColumn = (address: number, context: number, column: number): void => {
    const { table, row } = cursors.get(address)!;
    runInContext(engine, context, () => {
      writeValue(engine, 'result', table.convertResult(row![column]), context);
    });
  };
  const readRowid = (address: number, out: number): void => {
    engine.bytes.writeBigInt64LE(cursors.get(address)!.rowid, out);
  };
  const disconnect = addRelease(tables);
  const fields = [
    0,
    isEponymous ? 0 : engine.addFunction('iiiiiii', connect),
    engine.addFunction('iiiiiii', connect),
    engine.addFunction('iii', (table: number, info: number) =>
      planQuery(engine, tables.get(table)!, table, info),
    ),
    disconnect,
    disconnect,
    engine.addFunction('iii', open),
    addRelease(cursors),
    engine.addFunction('iiiiii', filter),
    engine.addFunction('ii', advance),
    engine.addFunction('ii', (address: number) => Number(cursors.get(address)!.row === null)),
    engine.addFunction('iiii', readColumn),
    engine.addFunction('iii', readRowid),
  ];
  const module = engine.createStruct(
    Array.from({ length: MODULE_FIELD_COUNT }, (_, index) => fields[index] ?? 0),
  );
  connection.check(
    engine.withCopy(name, (text) => c.sqlite3_create_module_v2(pointer, text, module, 0, 0)),
  );
}

/** Asks SQLite for the parameters that the query sets. The plan is a bit mask of them. */
function planQuery(engine: Engine, table: VirtualTable, address: number, info: number): number {
  const constraintByColumn = new Map<number, number>();
  for (let index = 0; index < engine.readInt(info + INDEX_INFO.count); index += 1) {
    const at = engine.readInt(info + INDEX_INFO.constraints) + index * INDEX_CONSTRAINT.size;
    const column = engine.readInt(at + INDEX_CONSTRAINT.column);
    const operator = engine.bytes[at + INDEX_CONSTRAINT.operator];
    const parameter = table.parameters[column];
    if (parameter === undefined || operator === LIMIT || operator === OFFSET) continue;
    if (operator !== EQUALS) {
      const message = `virtual table parameter "${parameter}" can only be constrained by the '=' operator`;
      engine.writeInt(address + TABLE.errorMessage, engine.copyIn(message));
      return ERROR;
    }
    if (engine.bytes[at + INDEX_CONSTRAINT.isUsable] === 0) return CONSTRAINT;
    if (!constraintByColumn.has(column)) constraintByColumn.set(column, index);
  }
  let plan = 0;
  const used = [...constraintByColumn].sort(([one], [other]) => one - other);
  for (const [position, [column, index]] of used.entries()) {
    const usage = engine.readInt(info + INDEX_INFO.usages) + index * INDEX_USAGE.size;
    engine.writeInt(usage + INDEX_USAGE.argument, position + 1);
    engine.bytes[usage + INDEX_USAGE.omit] = 1;
    plan |= 1 << column;
  }
  const cost = Math.floor(SCAN_COST / (used.length + 1));
  engine.writeInt(info + INDEX_INFO.plan, plan);
  engine.bytes.writeDoubleLE(cost, info + INDEX_INFO.cost);
  engine.bytes.writeBigInt64LE(BigInt(cost), info + INDEX_INFO.rows);
  return OK;
}
