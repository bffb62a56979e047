import { expect, it } from 'vitest';

import { mongodb } from '../../../../src/api/services.ts';
import { createExpressService, observeRequests } from './observe-requests.ts';

const ROUTES = `for (const [name, action] of Object.entries(actions))
  app.post('/' + name, (req, res, next) => action(req.body).then(() => res.json('ok'), next));`;

/** Checks a service whose `actions` create, update and list its version of the model `Post`. */
async function observePosts(code: string, servers = {}) {
  const [empty, created, updated, listed] = await observeRequests(
    createExpressService(code + ROUTES),
    [['/create'], ['/create', { title: 'Hi' }], ['/update', { title: 'Ho' }], ['/list']],
    servers,
  );
  expect([empty, created, updated, listed].map(({ status }) => status)).toEqual([
    400, 200, 200, 200,
  ]);
  expect(empty.models).toMatchObject([
    {
      title: 'Post',
      properties: {
        title: { type: 'string', maxLength: 40 },
        state: { enum: ['draft', 'live'], default: 'draft' },
        author: { 'x-references': 'User' },
      },
      required: ['title'],
    },
  ]);
  const names = ['title', 'state', 'author'];
  expect(Object.keys(empty.models[0]['properties'])).toEqual(names);
  for (const { reads } of [empty, created, updated]) {
    expect(reads).toContain('body');
    expect(['body', ...names.map((name) => `body.${name}`)]).toEqual(expect.arrayContaining(reads));
  }
  expect(updated.models).toEqual(empty.models);
  expect(listed.models).toEqual([]);
  return empty;
}

it('observes Mongoose', async () => {
  const { errors } = await observePosts(
    `import mongoose from 'mongoose';
    await mongoose.connect('mongodb://db/blog');
    const Post = mongoose.model('Post', new mongoose.Schema({
      title: { type: String, required: [true, 'needs a title'], maxlength: 40 },
      state: { type: String, required: true, enum: ['draft', 'live'], default: 'draft' },
      author: { type: mongoose.Schema.Types.ObjectId, ref: 'User' },
    }, { timestamps: true }));
    const actions = {
      create: (body) => Post.create(body),
      update: (body) => Post.findOneAndUpdate({}, body).exec(),
      list: () => Post.find().exec(),
    };`,
    { db: mongodb() },
  );
  expect(errors).toContain('title: needs a title');
});

it('converts the nested paths, subdocuments and arrays of a Mongoose model', async () => {
  const service = createExpressService(`import mongoose from 'mongoose';
    const Order = mongoose.model('Order', new mongoose.Schema({
      address: { city: { type: String, required: true } },
      lines: [{ count: { type: Number, min: 1, required: true } }],
      watchers: [{ type: mongoose.Schema.Types.ObjectId, ref: 'User' }],
    }));
    app.post('/', (req, res) => res.json(new Order({ lines: req.body.lines })));`);
  const [{ models }] = await observeRequests(service, [['/']]);
  expect(models).toEqual([
    {
      title: 'Order',
      type: 'object',
      properties: {
        address: { type: 'object', properties: { city: { type: 'string' } }, required: ['city'] },
        lines: {
          type: 'array',
          items: {
            type: 'object',
            properties: { count: { type: 'number', minimum: 1 } },
            required: ['count'],
          },
        },
        watchers: {
          type: 'array',
          items: { type: 'string', format: 'objectid', 'x-references': 'User' },
        },
      },
      required: ['address'],
    },
  ]);
});

it('observes Sequelize', async () => {
  const { errors } = await observePosts(`import { DataTypes, Sequelize } from 'sequelize';
    const database = new Sequelize({ dialect: 'sqlite', storage: ':memory:', logging: false });
    const User = database.define('User', {});
    const Post = database.define('Post', {
      title: { type: DataTypes.STRING, allowNull: false, validate: { len: [1, 40] } },
      state: { type: DataTypes.ENUM('draft', 'live'), allowNull: false, defaultValue: 'draft' },
    });
    Post.belongsTo(User, { foreignKey: 'author' });
    await database.sync();
    const actions = {
      create: (body) => Post.create(body),
      update: (body) => Post.update(body, { where: { id: 1 } }),
      list: () => Post.findAll(),
    };`);
  expect(errors).toContain('title: Post.title cannot be null');
});
