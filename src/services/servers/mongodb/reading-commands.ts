import { getNamespace } from './command.ts';
import type { Call, Command } from './command.ts';
import { notSimulated } from './errors.ts';
import { distinct } from './expressions.ts';
import { compileFilter } from './filters.ts';
import { findCandidates, splitPath } from './paths.ts';
import { compileProjection } from './projections.ts';
import { compileSort } from './sorting.ts';
import { compilePipeline } from './stages.ts';
import { toDocument, isDocument, isList } from './values.ts';
import type { Document, Value } from './values.ts';

/** Returns the documents that match a query, after sorting, `skip` and `limit`. */
export function select(
  { store, context, ...call }: Call,
  {
    query = null,
    sort = null,
    skip = 0,
    limit = 0,
  }: { query?: Value; sort?: Value; skip?: Value; limit?: Value },
): readonly Document[] {
  const all = store.documents(getNamespace({ store, context, ...call }));
  let documents = isDocument(query) ? all.filter(compileFilter(query, context.variables)) : all;
  if (isDocument(sort) && sort.size > 0) documents = [...documents].sort(compileSort(sort));
  const first = Number(skip);
  const count = Math.abs(Number(limit));
  return documents.slice(first, count === 0 ? undefined : first + count);
}

const optional = (body: Document, name: string): Value => body.get(name) ?? null;

export const readingCommands: Readonly<Record<string, Command>> = {
  find: {
    options: ['filter', 'sort', 'projection', 'skip', 'limit', 'batchSize', 'singleBatch', 'let'],
    run: (call) => {
      const { body, context } = call;
      const found = select(call, {
        query: optional(body, 'filter'),
        sort: optional(body, 'sort'),
        skip: optional(body, 'skip'),
        limit: optional(body, 'limit'),
      });
      const fields = body.get('projection');
      const project = isDocument(fields) && fields.size > 0 ? compileProjection(fields) : null;
      const documents =
        project === null ? found : found.map((one) => project(one, context.variables));
      return call.cursors.open(getNamespace(call), documents, body);
    },
  },
  getMore: {
    options: ['collection', 'batchSize'],
    run: ({ body, database, cursors }) => {
      const size = body.get('batchSize');
      return cursors.more(
        body.get('getMore') as bigint,
        `${database}.${body.get('collection') as string}`,
        size === undefined || size === 0 ? undefined : Number(size),
      );
    },
  },
  killCursors: {
    options: ['cursors'],
    run: ({ body, cursors }) => {
      const ids = body.get('cursors') as readonly bigint[];
      const killed = ids.filter((id) => cursors.close(id));
      const notFound = ids.filter((id) => !killed.includes(id));
      return toDocument({ cursorsKilled: killed, cursorsNotFound: notFound, ok: 1 });
    },
  },
  count: {
    options: ['query', 'skip', 'limit'],
    run: (call) => {
      const [query, skip, limit] = ['query', 'skip', 'limit'].map((name) =>
        optional(call.body, name),
      );
      return toDocument({
        n: select(call, { query: query!, skip: skip!, limit: limit! }).length,
        ok: 1,
      });
    },
  },
  distinct: {
    options: ['key', 'query'],
    run: (call) => {
      const parts = splitPath(call.body.get('key') as string);
      const values = select(call, { query: optional(call.body, 'query') }).flatMap((document) =>
        findCandidates(document, parts).filter((value) => !isList(value)),
      );
      return toDocument({ values: distinct(values), ok: 1 });
    },
  },
  aggregate: {
    options: ['pipeline', 'cursor', 'let'],
    run: (call) => {
      const { body, store, context, cursors } = call;
      if (typeof body.get('aggregate') !== 'string')
        throw notSimulated('an aggregation without a collection');
      const run = compilePipeline(body.get('pipeline') as readonly Document[], context);
      const namespace = getNamespace(call);
      return cursors.open(namespace, run(store.documents(namespace)), body.get('cursor'));
    },
  },
};
