import { namespaceOf } from './command.ts';
import type { Command } from './command.ts';
import { MongoFailure, notSimulated } from './errors.ts';
import { filterOf } from './filters.ts';
import { documentOf, isDocument, isEqual, isTrue, shown } from './values.ts';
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
      const namespace = namespaceOf(call);
      if (call.store.has(namespace))
        throw new MongoFailure(48, 'NamespaceExists', `namespace ${namespace} already exists`);
      call.store.run({ op: 'create', namespace });
      return documentOf({ ok: 1 });
    },
  },
  drop: {
    options: [],
    run: (call) => {
      const namespace = namespaceOf(call);
      if (call.store.has(namespace)) call.store.run({ op: 'drop', namespace });
      return documentOf({ ns: namespace, ok: 1 });
    },
  },
  dropDatabase: {
    options: [],
    run: ({ store, database }) => {
      for (const namespace of store.namespaces)
        if (namespace.startsWith(`${database}.`)) store.run({ op: 'drop', namespace });
      return documentOf({ dropped: database, ok: 1 });
    },
  },
  listCollections: {
    options: ['filter', 'nameOnly', 'cursor', 'authorizedCollections'],
    run: ({ body, store, database, cursors }) => {
      const query = body.get('filter');
      const all = store.namespaces
        .filter((namespace) => namespace.startsWith(`${database}.`))
        .map((namespace) =>
          documentOf({
            name: namespace.slice(database.length + 1),
            type: 'collection',
            options: documentOf({}),
            info: documentOf({ readOnly: false }),
          }),
        );
      const found = isDocument(query) ? all.filter(filterOf(query)) : all;
      return cursors.answer(`${database}.$cmd.listCollections`, found, body.get('cursor'));
    },
  },
  listDatabases: {
    options: ['nameOnly', 'authorizedDatabases'],
    run: ({ store }) => {
      const names = new Set(store.namespaces.map((namespace) => namespace.split('.')[0]!));
      const databases = [...names].map((name) => documentOf({ name, empty: false }));
      return documentOf({ databases, ok: 1 });
    },
  },
  createIndexes: {
    options: ['indexes', 'commitQuorum'],
    run: (call) => {
      const { store, body } = call;
      const namespace = namespaceOf(call);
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
        if (same === undefined) store.run({ op: 'index', namespace, spec: asListed(spec) });
        else if (!isSameIndex(same, spec))
          throw new MongoFailure(
            86,
            'IndexKeySpecsConflict',
            `An existing index has the same name as the requested index, or the same key and other options: ${name as string}`,
          );
      }
      return documentOf({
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
      const namespace = namespaceOf(call);
      if (!call.store.has(namespace)) throw noNamespace(namespace);
      return call.cursors.answer(namespace, call.store.indexes(namespace), call.body.get('cursor'));
    },
  },
  dropIndexes: {
    options: ['index'],
    run: (call) => {
      const { store, body } = call;
      const namespace = namespaceOf(call);
      if (!store.has(namespace)) throw noNamespace(namespace);
      const indexes = store.indexes(namespace);
      const asked = body.get('index');
      const gone = indexes.filter(
        (one) =>
          one.get('name') !== '_id_' &&
          (asked === '*' || one.get('name') === asked || isEqual(one.get('key'), asked)),
      );
      if (gone.length === 0 && asked !== '*')
        throw new MongoFailure(
          27,
          'IndexNotFound',
          `index not found with name [${typeof asked === 'string' ? asked : shown(asked)}]`,
        );
      for (const one of gone)
        store.run({ op: 'drop-index', namespace, name: one.get('name') as string });
      return documentOf({ nIndexesWas: indexes.length, ok: 1 });
    },
  },
};

/** Orders the fields as MongoDB lists them, with `v`, `key` and `name` first. */
const asListed = (spec: Document): Document =>
  new Map([['v', 2], ['key', spec.get('key')!], ['name', spec.get('name')!], ...spec]);

const isSameIndex = (a: Document, b: Document): boolean =>
  ['name', 'key', 'unique', 'sparse', 'partialFilterExpression', 'expireAfterSeconds'].every(
    (option) => isEqual(a.get(option) || null, b.get(option) || null),
  );
