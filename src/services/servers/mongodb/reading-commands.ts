import { namespaceOf } from './command.ts';
import type { Call, Command } from './command.ts';
import { notSimulated } from './errors.ts';
import { distinct } from './expressions.ts';
import { filterOf } from './filters.ts';
import { candidates, partsOf } from './paths.ts';
import { projectionOf } from './projections.ts';
import { orderOf } from './sorting.ts';
import { pipelineOf } from './stages.ts';
import { documentOf, isDocument, isList } from './values.ts';
import type { Document, Value } from './values.ts';

/** Returns the documents that match a query, after sorting, `skip` and `limit`. */
export function select(
  { store, surroundings, ...call }: Call,
  {
    query = null,
    sort = null,
    skip = 0,
    limit = 0,
  }: { query?: Value; sort?: Value; skip?: Value; limit?: Value },
): readonly Document[] {
  const all = store.documents(namespaceOf({ store, surroundings, ...call }));
  let documents = isDocument(query) ? all.filter(filterOf(query, surroundings.variables)) : all;
  if (isDocument(sort) && sort.size > 0) documents = [...documents].sort(orderOf(sort));
  const first = Number(skip);
  const count = Math.abs(Number(limit));
  return documents.slice(first, count === 0 ? undefined : first + count);
}

const optional = (body: Document, name: string): Value => body.get(name) ?? null;

export const readingCommands: Readonly<Record<string, Command>> = {
  find: {
    options: ['filter', 'sort', 'projection', 'skip', 'limit', 'batchSize', 'singleBatch', 'let'],
    run: (call) => {
      const { body, surroundings } = call;
      const found = select(call, {
        query: optional(body, 'filter'),
        sort: optional(body, 'sort'),
        skip: optional(body, 'skip'),
        limit: optional(body, 'limit'),
      });
      const fields = body.get('projection');
      const project = isDocument(fields) && fields.size > 0 ? projectionOf(fields) : null;
      const documents =
        project === null ? found : found.map((one) => project(one, surroundings.variables));
      return call.cursors.answer(namespaceOf(call), documents, body);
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
      return documentOf({ cursorsKilled: killed, cursorsNotFound: notFound, ok: 1 });
    },
  },
  count: {
    options: ['query', 'skip', 'limit'],
    run: (call) => {
      const [query, skip, limit] = ['query', 'skip', 'limit'].map((name) =>
        optional(call.body, name),
      );
      return documentOf({
        n: select(call, { query: query!, skip: skip!, limit: limit! }).length,
        ok: 1,
      });
    },
  },
  distinct: {
    options: ['key', 'query'],
    run: (call) => {
      const parts = partsOf(call.body.get('key') as string);
      const values = select(call, { query: optional(call.body, 'query') }).flatMap((document) =>
        candidates(document, parts).filter((value) => !isList(value)),
      );
      return documentOf({ values: distinct(values), ok: 1 });
    },
  },
  aggregate: {
    options: ['pipeline', 'cursor', 'let'],
    run: (call) => {
      const { body, store, surroundings, cursors } = call;
      if (typeof body.get('aggregate') !== 'string')
        throw notSimulated('an aggregation without a collection');
      const run = pipelineOf(body.get('pipeline') as readonly Document[], surroundings);
      const namespace = namespaceOf(call);
      return cursors.answer(namespace, run(store.documents(namespace)), body.get('cursor'));
    },
  },
};
