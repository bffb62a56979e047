import { getNamespace } from './command.ts';
import type { Call, Command } from './command.ts';
import { withExecutorError, MongoFailure } from './errors.ts';
import { compileProjection } from './projections.ts';
import { select } from './reading-commands.ts';
import { fromQuery, compileUpdate } from './updates.ts';
import type { Update } from './updates.ts';
import { validateFields } from './validation.ts';
import { toDocument, isDocument, isIdentical, toNumber } from './values.ts';
import type { Document, Value } from './values.ts';

const WRITE_CONFLICT = 112;

const failedToParse = (text: string): MongoFailure => new MongoFailure(9, 'FailedToParse', text);

/** Returns the operators or the pipeline of an update, or undefined for a replacement. */
function getModifiers(statement: Document): Value | undefined {
  const update = statement.get('u') ?? statement.get('update');
  return isDocument(update) && ![...update.keys()].some((name) => name.startsWith('$'))
    ? undefined
    : update;
}

/**
 * Executes the statements in order. A failure stops the remaining ones unless the command has
 * `ordered: false`.
 */
function runStatements(
  { body }: Call,
  all: readonly Document[],
  execute: (statement: Document, index: number) => void,
): Readonly<Record<string, Value>> {
  const writeErrors: Document[] = [];
  for (const [index, statement] of all.entries()) {
    try {
      execute(statement, index);
    } catch (error) {
      if (!(error instanceof MongoFailure) || error.code === WRITE_CONFLICT) throw error;
      const { code, message: errmsg, duplicate } = error;
      writeErrors.push(toDocument({ index, code, errmsg, ...duplicate }));
      if (body.get('ordered') !== false) break;
    }
  }
  return writeErrors.length === 0 ? {} : { writeErrors };
}

function updateFor({ context }: Call, statement: Document, query: Document): Update {
  const update = (statement.get('u') ?? statement.get('update')) as Document;
  const arrayFilters = (statement.get('arrayFilters') as readonly Document[] | undefined) ?? [];
  return compileUpdate({ query, update, arrayFilters, context: context });
}

/** Inserts the document for an upsert that matched nothing. */
function upsert({ store, newId, ...call }: Call, query: Document, update: Update): Document {
  const made = update(fromQuery(query), true);
  const document = new Map([['_id', made.get('_id') ?? newId()], ...made]);
  store.insert(getNamespace({ store, newId, ...call }), document);
  return document;
}

export const writingCommands: Readonly<Record<string, Command>> = {
  insert: {
    options: ['documents', 'ordered', 'bypassDocumentValidation'],
    run: (call) => {
      let n = 0;
      const failed = runStatements(
        call,
        call.body.get('documents') as readonly Document[],
        (one) => {
          const document = new Map([['_id', one.get('_id') ?? call.newId()], ...one]);
          call.store.insert(getNamespace(call), document);
          n += 1;
        },
      );
      return toDocument({ n, ...failed, ok: 1 });
    },
  },
  update: {
    options: ['updates', 'ordered', 'let', 'bypassDocumentValidation'],
    run: (call) => {
      const namespace = getNamespace(call);
      let [n, nModified] = [0, 0];
      const upserted: Document[] = [];
      const all = call.body.get('updates') as readonly Document[];
      for (const statement of all)
        validateFields('update.updates', statement, [
          'q',
          'u',
          'multi',
          'upsert',
          'arrayFilters',
          'hint',
          'sort',
        ]);
      const failed = runStatements(call, all, (statement, index) => {
        const query = statement.get('q') as Document;
        const update = updateFor(call, statement, query);
        const isMany = statement.get('multi') === true;
        const sort = statement.get('sort') ?? null;
        const modifiers = getModifiers(statement);
        if (isMany && modifiers === undefined)
          throw failedToParse('multi update is not supported for replacement-style update');
        if (isMany && sort !== null) throw failedToParse('Cannot specify sort with multi=true');
        const found = select(call, {
          query,
          sort,
          limit: isMany ? 0 : 1,
          hint: statement.get('hint'),
        });
        // MongoDB counts nothing for a statement that fails, although its earlier changes remain.
        let modified = 0;
        withExecutorError('update', () => {
          for (const document of found) {
            const after = update(document, false);
            if (!isIdentical(after, document)) {
              call.store.replace(namespace, after, modifiers);
              modified += 1;
            }
          }
        });
        n += found.length;
        nModified += modified;
        if (found.length > 0 || statement.get('upsert') !== true) return;
        const _id = withExecutorError('update', () => upsert(call, query, update)).get('_id')!;
        n += 1;
        upserted.push(toDocument({ index, _id }));
      });
      return toDocument({
        n,
        nModified,
        ...(upserted.length === 0 ? {} : { upserted }),
        ...failed,
        ok: 1,
      });
    },
  },
  delete: {
    options: ['deletes', 'ordered', 'let', 'bypassDocumentValidation'],
    run: (call) => {
      let n = 0;
      const all = call.body.get('deletes') as readonly Document[];
      for (const statement of all) {
        validateFields('delete.deletes', statement, ['q', 'limit', 'hint']);
        if (toNumber(statement.get('limit')) > 1)
          throw failedToParse('The limit field in delete objects must be 0 or 1.');
      }
      const failed = runStatements(call, all, (statement) => {
        const limit = statement.get('limit') ?? 0;
        for (const document of select(call, {
          query: statement.get('q'),
          limit,
          hint: statement.get('hint'),
        })) {
          call.store.remove(getNamespace(call), document);
          n += 1;
        }
      });
      return toDocument({ n, ...failed, ok: 1 });
    },
  },
  findAndModify: {
    options: [
      'query',
      'sort',
      'remove',
      'update',
      'new',
      'upsert',
      'fields',
      'arrayFilters',
      'let',
      'hint',
      'bypassDocumentValidation',
    ],
    run: (call) => {
      const { body, store, context } = call;
      const query = (body.get('query') as Document | undefined) ?? new Map();
      const [before] = select(call, {
        query,
        sort: body.get('sort') ?? null,
        limit: 1,
        hint: body.get('hint'),
      });
      const buildResponse = (
        value: Document | undefined,
        about: Readonly<Record<string, Value>>,
      ) => {
        const fields = body.get('fields');
        const shown =
          value !== undefined && isDocument(fields) && fields.size > 0
            ? compileProjection(fields)(value, context.variables)
            : value;
        return toDocument({ lastErrorObject: toDocument(about), value: shown ?? null, ok: 1 });
      };
      if (body.get('remove') === true) {
        const other = ['update', 'new', 'upsert'].find(
          (name) => (body.get(name) ?? false) !== false,
        );
        if (other !== undefined)
          throw failedToParse(`Cannot specify both '${other}' and 'remove'=true`);
        if (before !== undefined) store.remove(getNamespace(call), before);
        return buildResponse(before, { n: before === undefined ? 0 : 1 });
      }
      if (!body.has('update'))
        throw failedToParse('Either an update or remove=true must be specified');
      const update = updateFor(call, body, query);
      if (before === undefined) {
        if (body.get('upsert') !== true)
          return buildResponse(undefined, { n: 0, updatedExisting: false });
        const made = withExecutorError('findAndModify', () => upsert(call, query, update));
        return buildResponse(body.get('new') === true ? made : undefined, {
          n: 1,
          updatedExisting: false,
          upserted: made.get('_id')!,
        });
      }
      const after = withExecutorError('findAndModify', () => {
        const changed = update(before, false);
        if (!isIdentical(changed, before))
          store.replace(getNamespace(call), changed, getModifiers(body));
        return changed;
      });
      return buildResponse(body.get('new') === true ? after : before, {
        n: 1,
        updatedExisting: true,
      });
    },
  },
};
