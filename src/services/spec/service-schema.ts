import { z } from 'zod';

import { CONSISTENCIES, LEVEL_TABLE, MODEL_TABLE } from '../../checker/index.ts';
import {
  PORT_OPTION,
  SERVERS,
  type OptionType,
  type ServerOption,
} from '../../services/servers/index.ts';
import { composeSchema, MAX_SERVERS } from '../project/index.ts';
import { lifecycleShape } from './lifecycle-schema.ts';
import { scenarioSchema } from '../../scenario/spec/schema.ts';
import { count, nodeName } from '../../scenario/spec/schema-values.ts';
import { specSchema } from '../../scenario/spec/spec-schema.ts';
import { VOLUME_PATTERN, VOLUME_SOURCE } from './service-options.ts';
import { MAX_CLIENTS } from '../../scenario/model/node-source.ts';

const FRACTION = 'expected a fraction from 0 to 1, such as 0.1';
const share = z.number(FRACTION).min(0, FRACTION).max(1, FRACTION);
const MILLISECONDS = 'expected milliseconds, or a range: [5, 50]';
const milliseconds = z.number(MILLISECONDS).nonnegative(MILLISECONDS);
const TEXT = 'expected text';
const AMOUNT = 'expected a whole number of 0 or more';

function countUpTo(max: number, what: string): z.ZodInt {
  const expected = `expected a number of ${what} from 1 to ${max}`;
  return z.int(expected).min(1, expected).max(max, expected);
}

const WRITTEN = {
  text: z.string(TEXT),
  count,
  amount: z.int(AMOUNT).nonnegative(AMOUNT),
  share,
  flag: z.boolean('expected true or false'),
  names: z.array(z.string(TEXT), 'expected a list of names, such as [orders, payments]'),
  sql: z.string(TEXT),
  installed: z.union(
    [z.boolean(), z.string()],
    "expected true, or the folder that contains the server's executables",
  ),
  times: z.union([milliseconds, z.tuple([milliseconds, milliseconds])], MILLISECONDS),
  routes: z.array(z.string(TEXT), "expected a list of routes, such as ['POST /search']"),
} satisfies Readonly<Record<Exclude<OptionType, readonly string[]>, z.ZodType>>;

const response = z
  .strictObject({
    status: count.describe('HTTP status code; default 200').optional(),
    headers: z.record(z.string(), z.string(TEXT)).describe('response headers, by name').optional(),
    body: z
      .unknown()
      .describe('a string is sent as plain text, and any other value as JSON')
      .optional(),
  })
  .describe('the response to this route; default: status 200 and no body');

function createOptionSchema(option: ServerOption, defaultPort: number): z.ZodType {
  const [type, description] = option;
  const schema = typeof type === 'string' ? WRITTEN[type] : z.enum(type);
  return schema.describe(
    option === PORT_OPTION ? `${description}; default ${defaultPort}` : description,
  );
}

const names = Object.keys(SERVERS);
const SERVER = `expected { entry: ./server.js }, { command: npm start }, or a server: ${names.join(', ')}`;
const servers = Object.entries(SERVERS).map(([name, { description, options, port, hasRoutes }]) => {
  const shape = Object.fromEntries(
    Object.entries(options).map(
      ([key, option]) => [key, createOptionSchema(option, port).optional()] as const,
    ),
  );
  const settings = hasRoutes === true ? z.object(shape).catchall(response) : z.strictObject(shape);
  return z.strictObject({ [name]: settings.describe(description) });
});

const ENTRY = 'expected the path of a file, relative to this one';
const entry = z.string(ENTRY).min(1, ENTRY);
const environment = z.record(
  z.string(),
  z.union([z.string(), z.number(), z.boolean(), z.null()], 'expected text'),
);
const volumeSource = z.union(
  [
    z.string().regex(VOLUME_PATTERN, VOLUME_SOURCE),
    z.strictObject({ content: z.string(TEXT).describe('the text of a read-only file') }),
    z.strictObject({
      directory: z.literal(true).describe("true: a directory on the node's own disk"),
    }),
    z.strictObject({
      link: entry.describe('the target of a symbolic link, relative to this file'),
    }),
  ],
  VOLUME_SOURCE,
);
const COMMAND = 'expected a command, such as npm start, or a list of its words';
const RULE = 'expected a function such as (response) => response.body.code === 0';
const program = z.strictObject({
  entry: entry.describe('the Node.js entry file, relative to this file').optional(),
  command: z
    .union([z.string(COMMAND), z.array(z.string(TEXT))], COMMAND)
    .describe('the command that starts the service, in place of `entry`: npm start')
    .optional(),
  cwd: entry
    .describe(
      'the directory in which the service starts, relative to this file; default for `command`: that of this file',
    )
    .optional(),
  replicas: countUpTo(MAX_SERVERS, 'replicas')
    .describe('number of replicas; those of `api` are api1, api2, ...')
    .optional(),
  env: environment
    .describe("environment variables; the host's are not inherited; null removes a default")
    .optional(),
  envFile: z
    .union([entry, z.array(entry)], ENTRY)
    .describe('files of environment variables, relative to this file; `env` wins over them')
    .optional(),
  argv: z.array(z.string(TEXT)).describe('command-line arguments').optional(),
  volumes: z
    .record(z.string(), volumeSource)
    .describe(
      'what is mounted at each path: a shared volume (uploads), a project path (./config:ro), or `{ content }`, `{ directory: true }` or `{ link }`',
    )
    .optional(),
  succeeded: z
    .string(RULE)
    .regex(/^\s*(?:\([^)]*\)|[\w$]+)\s*=>/, RULE)
    .describe(
      'a JavaScript function that says whether a response below 400 is a success: `(response) => response.body.code === 0`',
    )
    .optional(),
  ...lifecycleShape,
});

const service = z
  .union([program, z.enum(names), ...servers, z.null()], SERVER)
  .describe(
    [
      'your own Node.js program, or a simulated server',
      ...Object.entries(SERVERS).map(([name, { description }]) => `${name}: ${description}`),
    ].join('\n'),
  );

const LEVELS = `expected a list of consistency levels, such as [sequential], of: ${CONSISTENCIES.join(', ')}`;

const levels = z.array(
  z.enum(
    CONSISTENCIES.flatMap((level) => [level, ...LEVEL_TABLE[level].aliases]),
    LEVELS,
  ),
  LEVELS,
);

const STATUSES = 'expected a list of statuses from 400 to 599, such as [409]';
const { name, title, claim, source, tags, require, properties } = scenarioSchema.shape;

/**
 * The schema of a services file: the keys of `simulation()`, and the descriptive keys of a scenario
 * file.
 */
export const serviceSchema = z
  .strictObject({
    name,
    title: title.optional(),
    claim,
    source,
    tags,
    compose: composeSchema.optional(),
    services: z
      .record(nodeName, service)
      .describe('the services and servers, by host name; with `compose`, null removes a service')
      .optional(),
    hosts: z
      .record(z.string(), z.string('expected a service, such as db or db:5432'))
      .describe(
        'extra host names, and ports on localhost, with the service that each leads to: { api.stripe.com: payments, localhost:5433: db:5432 }',
      )
      .optional(),
    clients: z
      .strictObject({
        entry: entry.describe('the file that exports `client`, relative to this file'),
        count: countUpTo(MAX_CLIENTS, 'clients')
          .describe('number of clients; default 1')
          .optional(),
      })
      .describe('the test clients that send requests to the services')
      .optional(),
    model: z
      .enum([...MODEL_TABLE.map(({ name }) => name), 'none'])
      .describe('the model that checks the recorded operations; default: inferred from them')
      .optional(),
    expectedStatuses: z
      .array(z.int(STATUSES).min(400, STATUSES).max(599, STATUSES), STATUSES)
      .describe('HTTP statuses of 400 and above that count as success')
      .optional(),
    expectedFailures: z
      .array(z.string())
      .describe(
        'routes that may fail, and services that may exit with an error, even without faults',
      )
      .optional(),
    consistency: levels
      .describe('consistency levels that the history must satisfy; default: [linearizable]')
      .optional(),
    ...specSchema.omit({ capacity: true }).shape,
    require,
    properties,
  })
  .describe('A splitbrain scenario with services');

export type ServiceFile = z.infer<typeof serviceSchema>;
export type ProgramEntry = z.infer<typeof program>;
export type ServiceEntry = z.infer<typeof service>;
