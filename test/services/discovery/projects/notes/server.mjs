// An Apollo Server with a login, input types, payloads, pages and a union.

import { ApolloServer } from '@apollo/server';
import { startStandaloneServer } from '@apollo/server/standalone';

const typeDefs = `
  scalar DateTime
  enum Color { RED GREEN }
  type User { id: ID!, email: String! }
  type Session { token: String!, user: User! }
  type Folder { id: ID!, name: String! }
  type Note { id: ID!, text: String!, color: Color!, folder: Folder! }
  type NotePayload { note: Note }
  type NoteEdge { cursor: String!, node: Note! }
  type NotePage { edges: [NoteEdge!]! }
  union Match = Folder | Note
  input NoteInput { folderId: ID!, text: String!, color: Color!, due: DateTime! }
  type Query {
    me: User
    note(id: ID!): Note
    notes(after: String, first: Int! = 10): NotePage!
    search(text: String!): [Match!]!
  }
  type Mutation {
    deleteNote(id: ID!): Boolean!
    editNote(id: ID!, text: String): Note!
    writeNote(input: NoteInput!): NotePayload!
    createFolder(name: String!): Folder!
    exportNotes: String
    createUser(email: String!, password: String!): User!
    loginUser(email: String!, password: String!): Session
  }
  type Subscription { noteAdded: Note! }
`;

const [users, folders, notes] = [new Map(), new Map(), new Map()];
let lastId = 100;

function add(items, fields) {
  const item = { ...fields, id: String(++lastId) };
  items.set(item.id, item);
  return item;
}

const fail = (message) => {
  throw new Error(message);
};
const find = (items, id) => items.get(id) ?? fail('Not found');
const forUser =
  (resolve) =>
  (_, args, { user }) =>
    user ? resolve(args) : fail('Not authenticated');

const resolvers = {
  Match: { __resolveType: (item) => ('text' in item ? 'Note' : 'Folder') },
  Query: {
    me: (_, args, { user }) => user,
    note: forUser(({ id }) => notes.get(id)),
    notes: forUser(() => ({
      edges: [...notes.values()].map((node) => ({ cursor: node.id, node })),
    })),
    search: forUser(() => [...folders.values(), ...notes.values()]),
  },
  Mutation: {
    createUser: (_, fields) => add(users, fields),
    loginUser(_, { email, password }) {
      const user = [...users.values()].find(
        (one) => one.email === email && one.password === password,
      );
      return user && { token: `token-${user.id}`, user };
    },
    createFolder: forUser(({ name }) =>
      name.length < 12 ? fail('name must have at least 12 characters') : add(folders, { name }),
    ),
    writeNote: forUser(({ input }) => {
      if (Number.isNaN(Date.parse(input.due))) fail('Invalid time');
      return { note: add(notes, { ...input, folder: find(folders, input.folderId) }) };
    }),
    editNote: forUser(({ id, text }) => Object.assign(find(notes, id), { text })),
    deleteNote: forUser(({ id }) => notes.delete(find(notes, id).id)),
    exportNotes: forUser(() => fail('Exports need a paid plan')),
  },
};

await startStandaloneServer(new ApolloServer({ typeDefs, resolvers }), {
  listen: { port: 4000 },
  context: ({ req }) => ({
    user: users.get(req.headers.authorization?.replace('Bearer token-', '')),
  }),
});
