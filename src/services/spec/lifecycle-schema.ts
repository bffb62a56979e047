import { z } from 'zod';

import { duration } from '../../scenario/spec/schema-values.ts';

const PORT = 'expected a port from 1 to 65535';
const PATH = 'expected a path that starts with /, such as /health';
const LOG = 'expected the text of a log line, such as listening';
const COMMAND = 'expected a command, such as node healthcheck.js';
const RESTART = 'expected no, always, unless-stopped, on-failure or on-failure:3';
const DEPENDENCIES =
  'expected a list of services, such as [db], or a condition for each (started, ready or completed), such as { db: ready }';

const ready = z.strictObject(
  {
    http: z
      .string(PATH)
      .regex(/^\/\S*$/, PATH)
      .describe('a path that must respond to GET with a status below 400')
      .optional(),
    port: z
      .int(PORT)
      .min(1, PORT)
      .max(65_535, PORT)
      .describe('the port that must be open, or the port of `http`')
      .optional(),
    log: z.string(LOG).min(1, LOG).describe('text that a log line must contain').optional(),
    command: z
      .union([z.string().min(1, COMMAND), z.array(z.string()).min(1, COMMAND)], COMMAND)
      .describe('a Node.js command that must exit with code 0')
      .optional(),
    interval: duration
      .describe('time between two attempts of `http` or `command`; default 250ms')
      .optional(),
    timeout: duration
      .describe('time in which the program must be ready, or a job done; default 2m')
      .optional(),
  },
  'expected a health check, such as { http: /health }, { port: 3000 } or { log: listening }',
);

/** The schemas of `LifecycleOptions`, for scenario files and for JavaScript options. */
export const lifecycleShape = {
  dependsOn: z
    .union(
      [z.array(z.string()), z.record(z.string(), z.enum(['started', 'ready', 'completed']))],
      DEPENDENCIES,
    )
    .describe('services that must be ready, and jobs that must have completed, before this starts')
    .optional(),
  ready: ready
    .describe('the health check; default: the program listens on a port, or has become idle')
    .optional(),
  job: z
    .boolean('expected true or false')
    .describe('the program runs once during set-up and exits with code 0, such as a migration')
    .optional(),
  restart: z
    .string(RESTART)
    .regex(/^(no|always|unless-stopped|on-failure(:\d+)?)$/, RESTART)
    .describe('when the program restarts: no (default), always, unless-stopped, on-failure[:3]')
    .optional(),
};
