import { getNamespace } from './command.ts';
import type { Command } from './command.ts';
import { MongoFailure, notSimulated } from './errors.ts';
import { compileFilter } from './filters.ts';
import { toDocument, isDocument, isEqual, isTrue, formatValue } from './values.ts';
import type { Document } from './values.ts';

const INDEX_OPTIONS = new Set([
  'key',
  'name',
  'v',
  'unique',
  'sparse',
  'partialFilterExpression',
  'expireAfterSeconds',
  'background',
  'hidden',
  'weights',
  'default_language',
]);

const noNamespace = (namespace: string): MongoFailure =>
  new MongoFailure(26, 'NamespaceNotFound', `ns not found ${namespace}`);

/** Commands that manage databases, collections and indexes. */
export const catalogueCommands: Readonly<Record<string, Command>> = {
  create: {
    options: [],
    run: (call) => {
      const namespace = getNamespace(call);
      if (call.store.has(namespace))
        throw new MongoFailure(48, 'NamespaceExists', `namespace ${namespace} already exists`);
      call.store.run({ op: 'create', namespace });
      return toDocument({ ok: 1 });
    },
  },
  drop: {
    options: [],
    run: (call) => {
      const namespace = getNamespace(call);
      if (call.store.has(namespace)) call.store.run({ op: 'drop', namespace });
      return toDocument({ ns: namespace, ok: 1 });
    },
  },
  dropDatabase: {
    options: [],
    run: ({ store, database }) => {
      for (const namespace of store.namespaces)
        if (namespace.startsWith(`${database}.`)) store.run({ op: 'drop', namespace });
      return toDocument({ dropped: database, ok: 1 });
    },
  },
  listCollections: {
    options: ['filter', 'nameOnly', 'cursor', 'authorizedCollections'],
    run: ({ body, store, database, cursors }) => {
      const query = body.get('filter');
      const all = store.namespaces
        .filter((namespace) => namespace.startsWith(`${database}.`))
        .map((namespace) =>
          toDocument({
            name: namespace.slice(database.length + 1),
            type: 'collection',
            options: toDocument({}),
            info: toDocument({ readOnly: false }),
          }),
        );
      const found = isDocument(query) ? all.filter(compileFilter(query)) : all;
      return cursors.open(`${database}.$cmd.listCollections`, found, body.get('cursor'));
    },
  },
  listDatabases: {
    options: ['nameOnly', 'authorizedDatabases'],
    run: ({ store }) => {
      const names = new Set(store.namespaces.map((namespace) => namespace.split('.')[0]!));
      const databases = [...names].map((name) => toDocument({ name, empty: false }));
      return toDocument({ databases, ok: 1 });
    },
  },
  createIndexes: {
    options: ['indexes', 'commitQuorum'],
    run: (call) => {
      const { store, body } = call;
      const namespace = getNamespace(call);
      const createdCollectionAutomatically = !store.has(namespace);
      const numIndexesBefore = store.indexes(namespace).length;
      for (const spec of body.get('indexes') as readonly Document[]) {
        for (const [option, value] of spec)
          if (!INDEX_OPTIONS.has(option) && isTrue(value))
            throw notSimulated(`the option ${option} of an index`);
        const name = spec.get('name')!;
        const same = store
          .indexes(namespace)
          .find((one) => one.get('name') === name || isEqual(one.get('key'), spec.get('key')));
        if (same === undefined)
          store.run({ op: 'index', namespace, spec: normalizeIndexSpec(spec) });
        else if (!isSameIndex(same, spec))
          throw new MongoFailure(
            86,
            'IndexKeySpecsConflict',
            `An existing index has the same name as the requested index, or the same key and other options: ${name as string}`,
          );
      }
      return toDocument({
        numIndexesBefore,
        numIndexesAfter: store.indexes(namespace).length,
        createdCollectionAutomatically,
        ok: 1,
      });
    },
  },
  listIndexes: {
    options: ['cursor'],
    run: (call) => {
      const namespace = getNamespace(call);
      if (!call.store.has(namespace)) throw noNamespace(namespace);
      return call.cursors.open(namespace, call.store.indexes(namespace), call.body.get('cursor'));
    },
  },
  dropIndexes: {
    options: ['index'],
    run: (call) => {
      const { store, body } = call;
      const namespace = getNamespace(call);
      if (!store.has(namespace)) throw noNamespace(namespace);
      const indexes = store.indexes(namespace);
      const requested = body.get('index');
      const dropped = indexes.filter(
        (one) =>
          one.get('name') !== '_id_' &&
          (requested === '*' ||
            one.get('name') === requested ||
            isEqual(one.get('key'), requested)),
      );
      if (dropped.length === 0 && requested !== '*')
        throw new MongoFailure(
          27,
          'IndexNotFound',
          `index not found with name [${typeof requested === 'string' ? requested : formatValue(requested)}]`,
        );
      for (const one of dropped)
        store.run({ op: 'drop-index', namespace, name: one.get('name') as string });
      return toDocument({ nIndexesWas: indexes.length, ok: 1 });
    },
  },
};

/** Orders the fields as MongoDB lists them, with `v`, `key` and `name` first. */
const normalizeIndexSpec = (spec: Document): Document =>
  new Map([['v', 2], ['key', spec.get('key')!], ['name', spec.get('name')!], ...spec]);

const isSameIndex = (a: Document, b: Document): boolean =>
  ['name', 'key', 'unique', 'sparse', 'partialFilterExpression', 'expireAfterSeconds'].every(
    (option) => isEqual(a.get(option) || null, b.get(option) || null),
  );
