import { describe, expect, it } from 'vitest';

import { createExpressService, observeRequests } from './observe-requests.ts';

const USER = {
  type: 'object',
  properties: {
    email: { type: 'string', format: 'email' },
    name: { type: 'string', minLength: 2, maxLength: 20, pattern: '^[a-z]+$' },
    age: { type: 'integer', minimum: 18 },
    role: { enum: ['admin', 'user'] },
    tags: {
      type: 'array',
      items: { type: 'object', properties: { id: { format: 'uuid' } }, required: ['id'] },
    },
  },
  required: ['email', 'name'],
};
const VALID = { email: 'ann@example.com', name: 'ann' };
const INVALID = { ...VALID, tags: [{ id: 'x' }] };
const startsWith = (prefix: string) => expect.toSatisfy((text: string) => text.startsWith(prefix));

/** Checks a service whose route `/` validates the body against its version of `USER`. */
async function expectUserSchema(service: Record<string, string>): Promise<void> {
  const [empty, invalid, valid] = await observeRequests(service, [
    ['/'],
    ['/', INVALID],
    ['/', VALID],
  ]);
  expect(Object.keys(empty.schemas)).toEqual(['body']);
  expect(empty.schemas['body']).toMatchObject(USER);
  expect(empty.errors).toContainEqual(startsWith('email: '));
  expect(invalid.errors).toContainEqual(startsWith('tags.0.id: '));
  expect([empty.status, invalid.status, valid.status]).toEqual([400, 400, 200]);
  expect(valid.errors).toEqual([]);
}

const route = (validate: string, path = '/') =>
  `app.post('${path}', async (req, res) => { ${validate}; res.json('ok'); });`;

describe.each(['zod'])('%s', (name) => {
  const createService = (code: string) =>
    createExpressService(`import { z } from '${name}'; ${code}`);

  it.each([
    'User.parse(req.body)',
    'await User.parseAsync(req.body)',
    "if ((await User['~standard'].validate(req.body)).issues) throw 1",
  ])('observes %s', async (validate) => {
    await expectUserSchema(
      createService(`const User = z.object({
        email: z.string().email().transform((text) => text.toLowerCase()),
        name: z.string().min(2).max(20).regex(/^[a-z]+$/).pipe(z.string()),
        age: z.coerce.number().int().min(18).optional(),
        role: z.enum(['admin', 'user']).default('user'),
        tags: z.array(z.object({ id: z.string().uuid() })).optional(),
      }).refine(() => true); ${route(validate)}`),
    );
  });

  it('converts dates, unions and recursive schemas', async () => {
    const service = createService(`const Node = z.object({
        at: z.coerce.date(),
        size: z.union([z.number(), z.boolean()]),
        children: z.lazy(() => z.array(Node)),
      }); ${route('Node.parse(req.body)')}`);
    const [{ schemas }] = await observeRequests(service, [['/']]);
    expect(schemas['body']).toMatchObject({
      properties: { at: { format: 'date-time' }, children: { type: 'array' } },
    });
    expect(JSON.stringify(schemas)).toMatch(/"number".*"boolean"/);
    expect(JSON.stringify(schemas)).not.toContain('$ref');
  });

  it('attributes wrappers, copies and single fields, and no other value', async () => {
    const service = createService(`const text = z.string();
      const Note = z.object({ text, owner: text });
      const Parts = z.object({ body: Note, query: z.object({ q: text }), params: z.object({ id: text }) });
      ${route('Parts.parse({ body: req.body, query: req.query, params: req.params })', '/a/:id')}
      ${route('Note.parse({ ...req.body, ...req.params })', '/b/:owner')}
      ${route("Note.parse({ text: req.body.note.text, owner: 'ann' })", '/c')}
      ${route('text.parse(req.query.q)', '/d')}
      ${route("req.body.text; z.object({ port: text }).parse({ port: '1' })", '/e')}`);
    const [wrapper, spread, picked, field, other] = await observeRequests(service, [
      ['/a/1'],
      ['/b/ann'],
      ['/c', { note: {} }],
      ['/d'],
      ['/e'],
    ]);
    expect(wrapper.schemas).toMatchObject({
      body: { required: ['text', 'owner'] },
      query: { required: ['q'] },
      path: { required: ['id'] },
    });
    expect(wrapper.errors).toContainEqual(startsWith('text: '));
    expect(spread.schemas).toMatchObject({ body: { required: ['text'] } });
    expect(picked.schemas).toMatchObject({ 'body.note': { required: ['text'] } });
    expect(picked.errors).toContainEqual(startsWith('note.text: '));
    expect(field.schemas).toEqual({ 'query.q': { type: 'string' } });
    expect(other.schemas).toEqual({});
  });
});

it('lets a request succeed although its schema cannot be described', async () => {
  const service = createExpressService(`import Joi from 'joi';
    const schema = Object.assign(Joi.object(), { describe() { throw new Error('no'); } });
    ${route('Joi.assert(req.body, schema)')}`);
  expect(await observeRequests(service, [['/']])).toMatchObject([{ status: 200, errors: [] }]);
});

it.each(['await User.validateAsync(req.body)'])('observes Joi: %s', async (validate) => {
  await expectUserSchema(
    createExpressService(`import Joi from 'joi';
      const User = Joi.object({
        email: Joi.string().email().required(),
        name: Joi.string().min(2).max(20).regex(/^[a-z]+$/).required(),
        age: Joi.number().integer().min(18),
        role: Joi.string().valid('admin', 'user'),
        tags: Joi.array().items(Joi.object({ id: Joi.string().guid().required() })),
      }); ${route(validate)}`),
  );
});

it.each(['await User.validate(req.body'])('observes Yup: %s)', async (validate) => {
  await expectUserSchema(
    createExpressService(`import * as yup from 'yup';
        const User = yup.object({
          email: yup.string().email().required(),
          name: yup.string().min(2).max(20).matches(/^[a-z]+$/).required(),
          age: yup.number().integer().min(18),
          role: yup.string().oneOf(['admin', 'user']),
          tags: yup.array(yup.object({ id: yup.string().uuid().required() })),
        }); ${route(`${validate}, { abortEarly: false })`)}`),
  );
});

it('observes Ajv, and inlines references to other schemas', async () => {
  const tags = { type: 'array', items: { $ref: 'tag' } };
  await expectUserSchema(
    createExpressService(`import Ajv from 'ajv';
      const ajv = new Ajv({ strict: false, formats: { email: /@/, uuid: /-/ } });
      ajv.addSchema(${JSON.stringify(USER.properties.tags.items)}, 'tag');
      const check = ajv.compile(${JSON.stringify({ ...USER, properties: { ...USER.properties, tags } })});
      ${route('if (!check(req.body)) throw check.errors[0].message')}`),
  );
});

it('reports the keys of a Valibot schema as reads', async () => {
  const service = createExpressService(`import * as v from 'valibot';
    ${route('v.parse(v.object({ name: v.string() }), req.body)')}`);
  expect(await observeRequests(service, [['/']])).toMatchObject([{ reads: ['body.name'] }]);
});

it("observes TypeBox's compiler", async () => {
  const service = createExpressService(`import { Type } from '@sinclair/typebox';
    import { TypeCompiler } from '@sinclair/typebox/compiler';
    const check = TypeCompiler.Compile(Type.Object({ name: Type.String() }));
    ${route('if (!check.Check(req.body)) throw 1')}`);
  const [{ schemas, errors }] = await observeRequests(service, [['/']]);
  expect(schemas).toMatchObject({ body: { required: ['name'] } });
  expect(errors).toContainEqual(startsWith('name: '));
});

it.each(['express-validator-6', 'express-validator-5/check/index.js'])(
  'observes %s',
  async (name) => {
    const service = createExpressService(`import validator from '${name}';
      const { body, check, validationResult } = validator;
      app.post('/', [
        check('email').isEmail(),
        body('name').isString().isLength({ min: 2, max: 20 }).matches(/^[a-z]+$/),
        body('age').optional().isInt({ min: 18 }),
        body('role').optional().isIn(['admin', 'user']),
        body('tags.*.id').isUUID(),
        body('isAdmin').not().exists(),
      ], (req, res) => res.sendStatus(validationResult(req).isEmpty() ? 200 : 400));`);
    await expectUserSchema(service);
  },
);

const DTOS = `import 'reflect-metadata';
  import * as v from 'class-validator';
  import { plainToInstance, Type } from 'class-transformer';
  const field = (Dto, name, type, ...decorators) =>
    Reflect.decorate([...decorators, Reflect.metadata('design:type', type)], Dto.prototype, name);
  class Tag {}
  field(Tag, 'id', String, v.IsUUID());
  class User {}
  field(User, 'email', String, v.IsEmail());
  field(User, 'name', String, v.Length(2, 20), v.Matches(/^[a-z]+$/));
  field(User, 'age', Number, v.IsOptional(), v.IsInt(), v.Min(18));
  field(User, 'role', String, v.IsOptional(), v.IsEnum({ Admin: 'admin', User: 'user' }));
  field(User, 'tags', Array, v.IsOptional(), v.ValidateNested({ each: true }), Type(() => Tag));`;

describe('NestJS', () => {
  const createService = (parameter: string, type: string, setup = '') => ({
    'server.mjs': `${DTOS}
      import * as nest from '@nestjs/common';
      import { NestFactory } from '@nestjs/core';
      import { PartialType } from '@nestjs/mapped-types';
      ${setup}
      class Users { create() { return 'ok'; } }
      Reflect.defineMetadata('design:paramtypes', [${type}], Users.prototype, 'create');
      nest.${parameter}(Users.prototype, 'create', 0);
      const method = Object.getOwnPropertyDescriptor(Users.prototype, 'create');
      Reflect.decorate([nest.Post(), nest.HttpCode(200)], Users.prototype, 'create', method);
      nest.Controller()(Users);
      class App {}
      nest.Module({ controllers: [Users] })(App);
      await (await NestFactory.create(App, { logger: false })).listen(3000);`,
  });
  const VALIDATED = 'Body(new nest.ValidationPipe({ disableErrorMessages: true }))';

  it('observes the ValidationPipe', async () => {
    await expectUserSchema(createService(VALIDATED, 'User'));
  });

  it('requires no field of a PartialType', async () => {
    const [{ schemas }] = await observeRequests(createService(VALIDATED, 'PartialType(User)'), [
      ['/'],
    ]);
    expect(schemas['body']).toMatchObject({ properties: USER.properties });
    expect(schemas['body']).not.toHaveProperty('required');
  });

  it('describes a DTO without validation from the metadata of @ApiProperty', async () => {
    const service = createService(
      "Body('note')",
      'Note',
      `class Note {}
      Reflect.defineMetadata('swagger/apiModelPropertiesArray', [':text', ':size'], Note.prototype);
      field(Note, 'text', String, Reflect.metadata('swagger/apiModelProperties', { example: 'hi' }));
      field(Note, 'size', Number, Reflect.metadata('swagger/apiModelProperties', { required: false }));`,
    );
    const [{ schemas }] = await observeRequests(service, [['/']]);
    expect(schemas).toEqual({
      'body.note': {
        type: 'object',
        properties: { text: { type: 'string', examples: ['hi'] }, size: { type: 'number' } },
        required: ['text'],
      },
    });
  });
});
